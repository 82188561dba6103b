import type { BrokerStats } from "@chronik/broker";
import type { Overview } from "../../api.ts";
import type { TimelineSeries } from "../../timeline/timeline.ts";
import type { Latencies } from "./request-latencies.ts";

export const SAMPLE_MS = 5000;
/** 12 hours. */
export const SAMPLES_MAX = (12 * 60 * 60 * 1000) / SAMPLE_MS;
/** More points would not be visible on a screen. */
const POINTS_MAX = 600;

export type Counts = Pick<BrokerStats, "recordsIn" | "bytesIn" | "bytesOut">;

/** A node's throughput. */
export type Rates = Overview["rates"];

/** The measurements since the previous sample. */
interface Measured extends Latencies {
  /** The maximum event loop delay. */
  readonly delayMs: number;
  /** The maximum disk sync latency. */
  readonly syncMs: number;
}

export const NOTHING: Counts = { recordsIn: 0, bytesIn: 0, bytesOut: 0 };
export const NO_RATES: Rates = { recordsInPerS: 0, bytesInPerS: 0, bytesOutPerS: 0 };

/** A snapshot of the broker's counters. */
interface CounterSnapshot {
  readonly counts: Counts;
  /** Monotonic time. */
  readonly ms: number;
}

interface Row {
  readonly atMs: number;
  /** One value per column, or NaN if missing. An array of numbers takes a quarter of the memory of an object. */
  readonly values: readonly number[];
}

interface Column extends Pick<TimelineSeries, "name" | "unit" | "curve"> {
  readonly of: keyof (Rates & Measured);
  /** Downsample by maximum instead of mean. */
  readonly isHighest?: true;
}

const COLUMNS: readonly Column[] = [
  { name: "Records in", unit: "records/s", of: "recordsInPerS" },
  { name: "Bytes in", unit: "bytes/s", of: "bytesInPerS" },
  { name: "Bytes out", unit: "bytes/s", of: "bytesOutPerS" },
  { name: "Produce latency", curve: "p50", unit: "ms", of: "produceP50Ms" },
  { name: "Produce latency", curve: "p99", unit: "ms", of: "produceP99Ms", isHighest: true },
  { name: "Fetch latency", curve: "p50", unit: "ms", of: "fetchP50Ms" },
  { name: "Fetch latency", curve: "p99", unit: "ms", of: "fetchP99Ms", isHighest: true },
  { name: "Slowest sync", unit: "ms", of: "syncMs", isHighest: true },
  { name: "Event loop delay", unit: "ms", of: "delayMs", isHighest: true },
];

/** Keeps a node's throughput and latency samples of the last 12 hours, and computes its current rates. */
export class CounterMemory {
  readonly #rows: Row[] = [];
  /** The last two snapshots. */
  #snapshots: readonly [CounterSnapshot, CounterSnapshot];

  /** @param nowMs Monotonic time, as in {@link add} and {@link ratesAt}. */
  constructor(nowMs: number) {
    const start = { counts: NOTHING, ms: nowMs };
    this.#snapshots = [start, start];
  }

  /** @param counts Null while there is no broker. */
  add(counts: Counts | null, { atMs, nowMs, ...measured }: Partial<Measured> & { atMs: number; nowMs: number }): void {
    const before = this.#snapshots[1];
    const { recordsIn, bytesIn, bytesOut } = counts ?? NOTHING;
    this.#snapshots = [before, { counts: { recordsIn, bytesIn, bytesOut }, ms: nowMs }];
    if (counts === null || nowMs <= before.ms) return;
    const all: Rates & Partial<Measured> = { ...ratesSince(before, counts, nowMs), ...measured };
    this.#rows.push({ atMs, values: COLUMNS.map(({ of }) => all[of] ?? Number.NaN) });
    if (this.#rows.length >= SAMPLES_MAX * 1.1) this.#rows.splice(0, this.#rows.length - SAMPLES_MAX);
  }

  /** Returns the rates over the last 5 to 10 seconds. */
  ratesAt(nowMs: number, counts: Counts): Rates {
    const rates = ratesSince(this.#snapshots[0], counts, nowMs);
    return {
      recordsInPerS: Math.round(rates.recordsInPerS),
      bytesInPerS: Math.round(rates.bytesInPerS),
      bytesOutPerS: Math.round(rates.bytesOutPerS),
    };
  }

  /** Returns the series for a time range, downsampled if it is long. */
  between(fromMs: number, toMs: number, node: number | null): TimelineSeries[] {
    const rows = this.#rows.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
    const size = Math.ceil(rows.length / POINTS_MAX);
    const groups = Array.from({ length: size === 0 ? 0 : Math.ceil(rows.length / size) }, (_, index) =>
      rows.slice(index * size, (index + 1) * size),
    );
    return COLUMNS.map(({ of: _, isHighest, ...column }, index) => {
      const points = groups.flatMap((group) => {
        const values = group.map((row) => row.values[index]!).filter((value) => !Number.isNaN(value));
        // There were no requests, so the latency is missing, not 0.
        if (values.length === 0) return [];
        const value = isHighest ? Math.max(...values) : values.reduce((sum, each) => sum + each, 0) / values.length;
        return [[group[0]!.atMs, Math.round(value * 100) / 100] as const];
      });
      return { ...column, node, points };
    });
  }
}

/** Handles a counter reset, which happens when a new broker starts in the same process. */
function ratesSince({ counts: before, ms }: CounterSnapshot, counts: Counts, nowMs: number): Rates {
  if (nowMs <= ms) return NO_RATES;
  const isOther = counts.bytesIn < before.bytesIn || counts.bytesOut < before.bytesOut;
  const perS = (name: keyof Counts) => ((counts[name] - (isOther ? 0 : before[name])) * 1000) / (nowMs - ms);
  return { recordsInPerS: perS("recordsIn"), bytesInPerS: perS("bytesIn"), bytesOutPerS: perS("bytesOut") };
}

import { median } from "../../shared/statistics.ts";
import type { Case, Unit } from "./cases.ts";
import { CHRONIK } from "./ceilings.ts";
import type { Latency } from "./open-loop.ts";
import { STOLEN_MAX, type WarmUpTurn } from "./rules.ts";

/** One contender's result in one round. */
export interface Turn {
  readonly case: string;
  readonly contender: string;
  readonly value: number;
  /** CPU seconds per gigabyte. */
  readonly cpuSPerGb: number;
  readonly cpuUsPerRecord?: number;
  /** The fraction of Chronik's CPU time that went to garbage collection. */
  readonly collectorShare?: number;
  /** Average number of cores that the load generator used. */
  readonly generatorCores?: number;
  /** Fraction of CPU time stolen by the hypervisor. */
  readonly stolen: number;
  /** Average number of cores that each other contender used during the turn, by name. */
  readonly idleCores?: Readonly<Record<string, number>>;
  readonly latency?: Latency;
  /** The fraction of a JVM's CPU time that its JIT compiler threads used. */
  readonly compilerShare?: number;
  /** The rate of the backup's uploads, in MB/s. */
  readonly uploadRate?: number;
}

/** One contender's warm-up for one case. */
export interface WarmUp {
  readonly case: string;
  readonly contender: string;
  readonly results: readonly WarmUpTurn[];
  readonly isSettled: boolean;
}

/** A cluster that was started for the cases. */
export interface Started {
  readonly name: string;
  readonly nodes: number;
  /** Partition count of its largest topic. */
  readonly partitions: number;
  /** Time from starting the first process until the topics existed. */
  readonly readyMs: number;
  /** Sum of the nodes' peak memory. */
  readonly memoryBytes: number;
}

export interface Row {
  readonly case: string;
  readonly unit: Unit;
  readonly contenders: readonly {
    readonly name: string;
    readonly median: number;
    readonly least: number;
    readonly most: number;
    readonly cpuSPerGb: number;
    /** Median of the rounds. */
    readonly stolen: number;
    /** The first contender's median divided by this one's, or NaN if Chronik did not settle. */
    readonly ratio: number;
  }[];
  /** The contenders that have no figures because they did not settle. */
  readonly unsettled: readonly string[];
}

export const NOT_SETTLED = "not settled";

/** Returns the names of the contenders that did not settle in a case. */
export function unsettledIn(name: string, warmUps: readonly WarmUp[]): string[] {
  return warmUps.filter((each) => each.case === name && !each.isSettled).map(({ contender }) => contender);
}

export function summarize(cases: readonly Case[], turns: readonly Turn[], warmUps: readonly WarmUp[] = []): Row[] {
  return cases.flatMap(({ name, unit }) => {
    const own = turns.filter((turn) => turn.case === name);
    const names = [...new Set(own.map(({ contender }) => contender))];
    const unsettled = unsettledIn(name, warmUps);
    if (names.length + unsettled.length === 0) return [];
    const of = (contender: string) => own.filter((turn) => turn.contender === contender);
    const first = unsettled.includes(CHRONIK) ? Number.NaN : median(of(names[0]!).map(({ value }) => value));
    const contenders = names.map((contender) => {
      const values = of(contender).map(({ value }) => value);
      const middle = median(values);
      return {
        name: contender,
        median: middle,
        least: Math.min(...values),
        most: Math.max(...values),
        cpuSPerGb: median(of(contender).map(({ cpuSPerGb }) => cpuSPerGb)),
        stolen: median(of(contender).map(({ stolen }) => stolen)),
        ratio: first / middle,
      };
    });
    return [{ case: name, unit, contenders, unsettled }];
  });
}

export function formatTable(rows: readonly Row[]): string {
  return rows
    .flatMap((row) => [
      `${row.case}, ${row.unit}`,
      ...row.contenders.map(({ name, median: middle, least, most, cpuSPerGb, stolen, ratio }, index) => {
        const range = `${rounded(least)}–${rounded(most)}`;
        const cost = Number.isNaN(cpuSPerGb) ? "" : `${cpuSPerGb.toFixed(1)} s CPU/GB`;
        const compared = index === 0 || Number.isNaN(ratio) ? "" : `x ${ratio.toFixed(2)}`;
        const doubt = stolen > STOLEN_MAX ? `  (${(stolen * 100).toFixed(0)} % CPU steal)` : "";
        const figures = `${rounded(middle).padStart(8)}${range.padStart(16)}${cost.padStart(18)}`;
        return `  ${name.padEnd(30)}${figures}${compared.padStart(10)}${doubt}`;
      }),
      ...row.unsettled.map((name) => `  ${name.padEnd(30)}${NOT_SETTLED}`),
    ])
    .join("\n");
}

function rounded(value: number): string {
  return value.toFixed(value < 10 ? 1 : 0);
}

/** Keeps about three significant digits. */
export function formatFigure(value: number): string {
  return value.toFixed(value < 10 ? 2 : value < 20 ? 1 : 0);
}

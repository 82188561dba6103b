/**
 * Finds the newest matching records of a topic. Kafka can only fetch forward, so each partition is read in spans that
 * move backward from its end. The span size adapts to the measured read rate, so that a page fits the time limit.
 * A page ends where the slowest partition has been read, and leaves older matches of the others for the next page.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";
import { countOffsets, type OffsetGap, offsetBefore } from "@chronik/kafka-protocol/internal";
import type { RecordView } from "../../../api.ts";
import type { OffsetRange } from "./fetching.ts";
import { type ByPartition, byPartition, pick, pickComplete } from "./merge.ts";
import type { ReadOptions, ReadRecords } from "./read-forward.ts";
import { viewOf } from "./record-view.ts";
import { Scan, type ScanOptions } from "./scan.ts";
import type { Gap } from "./unreadable.ts";

/** A partition that is read backward, one span at a time. */
interface Tail {
  readonly partition: number;
  readonly start: number;
  /** The offsets that restores have skipped. They do not count toward a span. */
  readonly skipped: readonly OffsetGap[] | undefined;
  /** Everything from this offset on has been read. */
  low: number;
  /** The timestamp of the lowest record read. Infinity if the spans so far were empty, and null before the first. */
  lowMs: number | null;
  /** The matches found so far, in offset order. */
  kept: readonly RecordView[];
  /** Nothing below `low` can be among the newest. */
  isDone: boolean;
}

/** The result of reading one span. */
interface Found {
  records: RecordView[];
  /** If earlier matches were dropped to stay within the limit, the offset after the last dropped one. */
  truncatedAt: number | null;
  /** The timestamp of the first record, whether or not it matches. */
  firstMs: number | null;
}

export type CreateScan = (ranges: readonly OffsetRange[], options: ScanOptions) => Pick<Scan, keyof Scan>;

/** The share of the page's time limit for the first span, which measures the read rate. */
const FIRST_TIME_SHARE = 0.3;
/** A single large record may take longer than the time limit of a normal page. */
const LARGE_RECORD_MS_MAX = 10_000;
const GROWTH = 16;
/** Plan for half the remaining time, because a span that does not finish is wasted. */
const TIME_SHARE = 0.5;
const RETRY_MS = 50;

/** Returns the newest records below the given offsets. */
export async function readBackward(
  ranges: readonly {
    readonly partition: number;
    readonly start: number;
    readonly offset: number;
    readonly skipped?: Tail["skipped"];
  }[],
  options: ReadOptions,
  createScan: CreateScan = (...args) => new Scan(...args),
): Promise<ReadRecords> {
  const reader = new BackwardReader(ranges, options, createScan);
  await reader.run();
  return reader.result;
}

class BackwardReader {
  readonly #options: ReadOptions;
  readonly #createScan: CreateScan;
  readonly #tails: readonly Tail[];
  /** Number of offsets per partition in the next span. */
  #span: number;
  #scanned = 0;
  readonly #gaps: Gap[] = [];
  readonly #leaderless: number[] = [];

  constructor(ranges: Parameters<typeof readBackward>[0], options: ReadOptions, createScan: CreateScan) {
    this.#createScan = createScan;
    this.#options = options;
    this.#tails = ranges.map(({ partition, start, offset, skipped }) => {
      return { partition, start, skipped, low: offset, lowMs: null, kept: [], isDone: offset <= start };
    });
    this.#span = Math.ceil(options.limit / Math.max(1, ranges.length));
  }

  get result(): ReadRecords {
    const records = this.#complete;
    const shown = byPartition(records);
    return {
      records,
      scanned: this.#scanned,
      gaps: this.#gaps,
      leaderless: this.#leaderless,
      offsets: new Map(this.#tails.map((tail) => [tail.partition, offsetAfter(tail, shown)])),
    };
  }

  get #kept(): ByPartition {
    return new Map(this.#tails.map(({ partition, kept }) => [partition, kept]));
  }

  /** A partition that has made no progress holds nothing back, or no page might ever advance. */
  get #complete(): RecordView[] {
    const limits = this.#tails.flatMap(({ partition, lowMs, isDone }) =>
      isDone || lowMs === null ? [] : [[partition, lowMs] as const],
    );
    return pickComplete(this.#kept, this.#options.limit, new Map(limits));
  }

  async run(): Promise<void> {
    const { untilMs } = this.#options;
    let hasProgress = false;
    const startMs = nodeClock.monotonicMs();
    let limitMs = startMs + (untilMs - startMs) * FIRST_TIME_SHARE;
    for (let open = this.#open; open.length > 0; open = this.#open) {
      const beganMs = nodeClock.monotonicMs();
      if (beganMs >= untilMs) {
        // Always advance by at least one record, however large, so that paging makes progress.
        if (!hasProgress) await this.#readSpan(open.slice(0, 1), { span: 1, untilMs: beganMs + LARGE_RECORD_MS_MAX });
        return;
      }
      const { isWhole, passed } = await this.#readSpan(open, { span: this.#span, untilMs: limitMs });
      const endedMs = nodeClock.monotonicMs();
      // A partition lost its leader and may have a new one shortly.
      if (!isWhole && endedMs < limitMs) await sleep(RETRY_MS);
      hasProgress ||= isWhole;
      limitMs = untilMs;
      const inTime = (passed / Math.max(1, endedMs - beganMs)) * (untilMs - endedMs) * TIME_SHARE;
      const spanMax = isWhole ? this.#span * GROWTH : this.#span / 2;
      this.#span = Math.max(1, Math.floor(Math.min(spanMax, inTime / open.length)));
    }
  }

  get #open(): readonly Tail[] {
    const open = this.#tails.filter(({ isDone }) => !isDone);
    if (this.#span <= this.#options.limit) return open;
    // In a long search, the time goes to the partitions that hold back the matches of others.
    const shown = byPartition(this.#complete);
    return open.filter((tail) => newestLeftOut(tail, shown) === undefined);
  }

  /**
   * Reads one span of each partition. A span that does not finish in time is read again later.
   *
   * @returns Whether all spans finished, and how many offsets were covered.
   */
  async #readSpan(
    tails: readonly Tail[],
    { span, untilMs }: { readonly span: number; readonly untilMs: number },
  ): Promise<{ readonly isWhole: boolean; readonly passed: number }> {
    const { cluster, topic, limit, decode, matches, history } = this.#options;
    const found = new Map<number, Found>();
    const scanRanges = tails.map(({ partition, start, low, skipped }) => {
      found.set(partition, { records: [], truncatedAt: null, firstMs: null });
      return { partition, offset: Math.max(start, offsetBefore(skipped, low, span)), end: low };
    });
    const begins = scanRanges.map(({ offset }) => offset);
    const scan = this.#createScan(scanRanges, {
      cluster,
      topic,
      untilMs,
      decode,
      history,
      visit({ partition }, record) {
        const own = found.get(partition)!;
        own.firstMs ??= record.timestamp;
        if (matches(record, partition)) own.records.push(viewOf(partition, record));
        if (own.records.length > limit) own.truncatedAt = Number(own.records.shift()!.offset) + 1;
        return true;
      },
    });
    await scan.run();
    this.#scanned += scan.count;
    this.#gaps.push(...scan.gaps);
    this.#leaderless.push(...scan.leaderless);
    for (const [at, tail] of tails.entries()) {
      const { offset, end } = scanRanges[at]!;
      if (offset >= end) keep(tail, begins[at]!, found.get(tail.partition)!);
    }
    this.#leaveOutOldest();
    return {
      isWhole: scanRanges.every(({ offset, end }) => offset >= end),
      passed: scanRanges.reduce(
        (sum, { offset }, at) => sum + countOffsets(tails[at]!.skipped, begins[at]!, offset),
        0,
      ),
    };
  }

  /** Once the page is full, finishes the partitions that have been read back past its oldest record. */
  #leaveOutOldest(): void {
    const records = pick(this.#kept, this.#options.limit, "newest");
    if (records.length < this.#options.limit) return;
    const oldestMs = Math.min(...records.map(({ timestampMs }) => timestampMs ?? 0));
    const shown = byPartition(records);
    for (const tail of this.#tails) {
      if (newestLeftOut(tail, shown) !== undefined || (tail.lowMs ?? Infinity) <= oldestMs) tail.isDone = true;
      tail.low = offsetAfter(tail, shown);
      tail.kept = shown.get(tail.partition) ?? [];
    }
  }
}

function newestLeftOut({ partition, kept }: Tail, shown: ByPartition): RecordView | undefined {
  return kept[kept.length - (shown.get(partition)?.length ?? 0) - 1];
}

/** Returns the offset below which the next page reads. */
function offsetAfter(tail: Tail, shown: ByPartition): number {
  const leftOut = newestLeftOut(tail, shown);
  return leftOut === undefined ? tail.low : Number(leftOut.offset) + 1;
}

function keep(tail: Tail, begin: number, { records, truncatedAt, firstMs }: Found): void {
  tail.lowMs = firstMs ?? tail.lowMs ?? Infinity;
  tail.kept = [...records, ...tail.kept];
  tail.low = truncatedAt ?? begin;
  tail.isDone = truncatedAt !== null || tail.low <= tail.start;
}

import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, type Cluster, EARLIEST, keyOf } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes, fetch } from "@chronik/kafka-protocol";
import { describeTopic, leadersOf } from "../described-topic.ts";
import { lookUpOffsets } from "../offsets.ts";
import type { Decode, ReadableRecord } from "./decoder.ts";
import type { OffsetRange } from "./fetching.ts";
import type { ReadEnd } from "./history.ts";
import { batchesIn, fetchMarked, type MarkedPartition, type MarkedRecord } from "./marked-batches.ts";
import { TimeBudget } from "./time-budget.ts";
import { findGap, type Gap, isUnreadable } from "./unreadable.ts";

export interface ScanOptions {
  readonly cluster: Cluster;
  readonly topic: string;
  /** The deadline, on the monotonic clock. The scan can end inside a batch. */
  readonly untilMs: number;
  readonly decode: Decode;
  /** By partition. The scan advances the entries. */
  readonly history: Map<number, ReadEnd>;
  /** Selects records to pass over without decoding or visiting them. */
  readonly skips?: ((partition: number, record: MarkedRecord) => boolean) | undefined;
  /** Called for each record. Returning false stops reading that partition. */
  readonly visit: (range: OffsetRange, record: ReadableRecord) => boolean;
}

/** The pause after an empty response. A fetch that waits would also wait at every open transaction. */
const WAIT_MS = 200;
const RETRY_MS = 50;
/** After this many empty responses, the rest of the range is assumed to be compacted away. */
const EMPTY_RESPONSES_MAX = 3;

/** Errors that indicate a leader change. */
const LEADER_CHANGED: ReadonlySet<number> = new Set([
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.UNKNOWN_LEADER_EPOCH,
  errorCodes.FENCED_LEADER_EPOCH,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
]);

/**
 * Reads offset ranges of a topic forward until all are done or the deadline passes. Updates each range's `offset` to
 * record its progress.
 */
export class Scan {
  readonly #options: ScanOptions;
  /** The ranges that are not finished. */
  readonly #open: Set<OffsetRange>;
  #emptyResponses = 0;
  /** How many records were read. */
  count = 0;
  /** The offsets that were skipped because the leader cannot read them. */
  readonly gaps: Gap[] = [];
  /** The partitions that were not finished because they have no leader. */
  readonly leaderless: number[] = [];

  constructor(ranges: readonly OffsetRange[], options: ScanOptions) {
    this.#options = options;
    this.#open = new Set(ranges.filter(({ offset, end }) => offset < end));
  }

  async run(): Promise<void> {
    const { cluster, topic } = this.#options;
    while (this.#open.size > 0 && !this.#isLate) {
      const leaders = leadersOf(await describeTopic(cluster, topic));
      for (let areLeadersValid = true; areLeadersValid && this.#open.size > 0 && !this.#isLate;) {
        const led = Map.groupBy(this.#open, ({ partition }) => leaders.get(partition) ?? -1);
        const results = await Promise.all([...led].map(([leader, ranges]) => this.#readFrom(leader, ranges)));
        areLeadersValid = results.every((isLeaderValid) => isLeaderValid);
      }
      if (this.#open.size > 0 && !this.#isLate) await sleep(RETRY_MS);
    }
  }

  get #isLate(): boolean {
    return nodeClock.monotonicMs() >= this.#options.untilMs;
  }

  /** Returns false if the leaders must be looked up again. */
  async #readFrom(leader: number, ranges: readonly OffsetRange[]): Promise<boolean> {
    const { cluster, topic } = this.#options;
    if (leader < 0) {
      // The partition may be offline for long, so show the others without it.
      for (const range of ranges) this.#open.delete(range);
      this.leaderless.push(...ranges.map(({ partition }) => partition));
      return true;
    }
    const { partitions, isThrottled } = await fetchMarked(cluster, leader, ranges, { topic, waitMs: 0 });
    const isEmpty = partitions.every(({ records }) => !records?.length);
    this.#emptyResponses = isEmpty && !isThrottled ? this.#emptyResponses + 1 : 0;
    if (isEmpty && partitions.every(({ errorCode }) => errorCode === errorCodes.NONE)) await sleep(WAIT_MS);
    const budget = new TimeBudget(this.#options.untilMs);
    let isLeaderValid = true;
    for (const found of partitions) {
      const range = ranges.find(({ partition }) => partition === found.partitionIndex);
      if (range === undefined) continue;
      if (LEADER_CHANGED.has(found.errorCode)) isLeaderValid = false;
      else if (found.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) await this.#skipDeleted(range, leader);
      else if (isUnreadable(found.errorCode)) await this.#skipUnreadable(range, leader);
      else if (found.errorCode !== errorCodes.NONE) {
        throw cluster.responseError(fetch, { topic, partition: range.partition }, found.errorCode);
      } else if (!budget.isSpent) await this.#take(range, found, budget);
    }
    return isLeaderValid;
  }

  async #take(range: OffsetRange, found: MarkedPartition, budget: TimeBudget): Promise<void> {
    const { history, skips } = this.#options;
    if (this.#emptyResponses >= EMPTY_RESPONSES_MAX && found.highWatermark >= range.end) range.offset = range.end;
    for (const { records, nextOffset, unreadableCount, leaderEpoch: epoch } of batchesIn(found, range.offset)) {
      const offset = Math.min(nextOffset, range.end);
      if (epoch >= 0 && offset > (history.get(range.partition)?.offset ?? 0))
        history.set(range.partition, { offset, epoch });
      const from = nextOffset - unreadableCount;
      if (from < offset) this.gaps.push({ partition: range.partition, from, to: offset });
      for (const record of records) {
        if (record.offset >= range.end) break;
        if (!(await budget.allowsMore())) return;
        this.count++;
        range.offset = record.offset + 1;
        if (skips?.(range.partition, record)) continue;
        if (this.#options.visit(range, await this.#options.decode(record))) continue;
        this.#open.delete(range);
        return;
      }
      range.offset = Math.max(range.offset, offset);
      if (range.offset >= range.end || !(await budget.allowsMore())) break;
    }
    if (range.offset >= range.end) this.#open.delete(range);
  }

  async #skipUnreadable(range: OffsetRange, leader: number): Promise<void> {
    const gap = await findGap(this.#options.cluster, leader, this.#options.topic, range);
    this.gaps.push(gap);
    // An error is no sign that the rest of the range was compacted away.
    this.#emptyResponses = 0;
    range.offset = gap.to;
    if (range.offset >= range.end) this.#open.delete(range);
  }

  /** Handles records that retention deleted during the scan, or a recreated topic. */
  async #skipDeleted(range: OffsetRange, leaderId: number): Promise<void> {
    const { cluster, topic } = this.#options;
    const target = { topic, partition: range.partition, leaderId };
    const start = (await lookUpOffsets(cluster, [target], { timestamp: EARLIEST })).get(keyOf(target));
    if (start === undefined)
      throw new ClientError("NOT_NOW", `cannot find the start offset of ${keyOf(target)}; try again`);
    range.offset = start.offset > range.offset ? start.offset : range.end;
    if (range.offset >= range.end) this.#open.delete(range);
  }
}

import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, type Cluster, isRetriableError, keyOf, LATEST } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes, fetch } from "@chronik/kafka-protocol";
import type { RecordView } from "../../../api.ts";
import { RequestError } from "../api-request.ts";
import { type DescribedTopic, describeTopic, leadersOf } from "../described-topic.ts";
import { lookUpOffsets } from "../offsets.ts";
import { cursorText } from "./cursor.ts";
import type { Decode } from "./decoder.ts";
import type { FetchedPartition, FetchPosition } from "./fetching.ts";
import { PARTITIONS_MAX } from "./log-range.ts";
import { batchesIn, fetchMarked, type MarkedPartition } from "./marked-batches.ts";
import { viewOf } from "./record-view.ts";
import type { Matches } from "./search.ts";
import { TimeBudget } from "./time-budget.ts";
import { findGap, isUnreadable } from "./unreadable.ts";

export interface FollowerOptions {
  readonly cluster: Cluster;
  readonly topic: DescribedTopic;
  /** Whether the viewer expects the records of all partitions. */
  readonly isWholeTopic: boolean;
  readonly positions: readonly FetchPosition[];
  readonly decode: Decode;
  readonly matches: Matches;
}

export interface FollowUpdate {
  readonly records: readonly RecordView[];
  /** The number of new records that were omitted before `records`, and after them. */
  readonly skipped: number;
  readonly skippedAfter: number;
}

const NOTHING: FollowUpdate = { records: [], skipped: 0, skippedAfter: 0 };

const WAIT_MS = 1000;
/** A shorter wait for several leaders, because each round waits for all of them. */
const SHARED_WAIT_MS = 250;
/** The pause between updates, which limits them to a readable rate. */
const PAUSE_MS = 250;
const RECORDS_MAX = 50;
/** Time limit for decoding and filtering the records of one update. */
const READING_MS_MAX = 1000;
/** A follower that lags this far jumps to just before the end. */
const BEHIND_MAX = 10_000;
/** How long to wait for a transaction to end, so that the records of short ones are sent with their result. */
const TRANSACTION_WAIT_MS = 1000;
/** How long to wait for the repair that a failed read has started. */
const REPAIR_WAIT_MS = 1000;
const RETRY_MS = 250;
/** How often to look for partitions that were added or have come back. */
const REFRESH_MS = 2000;
/** A topic that is unknown for this long was deleted. A node that just started may briefly not know it. */
const MISSING_MS_MAX = 1000;

/** Tails a topic at a rate that a person can read. A failure of one leader does not block the others. */
export class Follower {
  readonly #options: FollowerOptions;
  readonly #positions: FetchPosition[];
  /** By partition: the last stable offset that blocked it most recently, and since when. */
  readonly #blocked = new Map<number, { readonly offset: number; readonly sinceMs: number }>();
  /** By partition: the offset that could not be read most recently, and since when. */
  readonly #unreadable = new Map<number, { readonly offset: number; readonly sinceMs: number }>();
  #leaders: ReadonlyMap<number, number>;
  /** The error that kept a partition from being read in the last round. */
  #failure: unknown = null;
  #refreshedAtMs = nodeClock.monotonicMs();
  #missingSinceMs: number | null = null;
  #hadUpdate = false;

  constructor(options: FollowerOptions) {
    this.#options = options;
    this.#positions = options.positions.map((position) => ({ ...position }));
    this.#leaders = leadersOf(options.topic);
  }

  /** The partitions that the viewer expects records of, but that have no leader. */
  get offline(): number[] {
    const isWanted = (number: number) =>
      this.#options.isWholeTopic || this.#positions.some(({ partition }) => partition === number);
    return [...this.#leaders].filter(([number, leader]) => leader < 0 && isWanted(number)).map(([number]) => number);
  }

  /** The cursor that continues after the last update. */
  get cursor(): string {
    const offsets = new Map(this.#positions.map(({ partition, offset }) => [partition, offset]));
    const ends = this.#positions.flatMap(({ partition, offset, epoch = -1 }) =>
      epoch < 0 ? [] : [[partition, { offset, epoch }] as const],
    );
    return cursorText("newer", offsets, new Map(ends), {});
  }

  /**
   * Returns new records, or none if the fetch timed out.
   *
   * @throws RequestError or ClientError if the topic can no longer be followed.
   */
  async next(): Promise<FollowUpdate> {
    if (this.#failure !== null) await this.#recoverFrom(this.#failure);
    else if (this.#hadUpdate) await sleep(PAUSE_MS);
    if (nodeClock.monotonicMs() - this.#refreshedAtMs >= REFRESH_MS) await this.#refreshLeaders();
    this.#failure = null;
    const update = await this.#read();
    this.#hadUpdate = update.records.length > 0 || update.skipped + update.skippedAfter > 0;
    return update;
  }

  async #read(): Promise<FollowUpdate> {
    const { cluster, topic } = this.#options;
    const led = Map.groupBy(this.#positions, ({ partition }) => this.#leaders.get(partition) ?? -1);
    const waitMs = led.size > 1 ? SHARED_WAIT_MS : WAIT_MS;
    const options = { topic: topic.name!, waitMs, mayReadUnstable: (found: FetchedPartition) => this.#isStuck(found) };
    const results = await Promise.allSettled(
      [...led].map(([leader, positions]) => {
        if (leader >= 0) return fetchMarked(cluster, leader, positions, options);
        return Promise.reject(new ClientError("NOT_NOW", `a partition of ${topic.name} currently has no leader`));
      }),
    );
    const found: FollowUpdate[] = [];
    const budget = new TimeBudget(nodeClock.monotonicMs() + READING_MS_MAX);
    for (const result of results) {
      if (result.status === "rejected") this.#failure = result.reason;
      else for (const partition of result.value.partitions) found.push(await this.#take(partition, budget));
    }
    const records = found.flatMap((each) => each.records);
    records.sort((a, b) => (a.timestampMs ?? 0) - (b.timestampMs ?? 0));
    const shown = records.slice(-RECORDS_MAX);
    const skipped = found.reduce((sum, each) => sum + each.skipped, records.length - shown.length);
    return { records: shown, skipped, skippedAfter: found.reduce((sum, each) => sum + each.skippedAfter, 0) };
  }

  /** Returns whether the same open transaction has blocked the partition for too long. */
  #isStuck({ partitionIndex, lastStableOffset: offset }: FetchedPartition): boolean {
    const nowMs = nodeClock.monotonicMs();
    const known = this.#blocked.get(partitionIndex);
    if (known?.offset === offset) return nowMs - known.sinceMs >= TRANSACTION_WAIT_MS;
    this.#blocked.set(partitionIndex, { offset, sinceMs: nowMs });
    return false;
  }

  async #take(found: MarkedPartition, budget: TimeBudget): Promise<FollowUpdate> {
    const position = this.#positions.find(({ partition }) => partition === found.partitionIndex)!;
    const { cluster, topic, decode, matches } = this.#options;
    const unreadable = isUnreadable(found.errorCode) ? await this.#skipUnreadable(position) : 0;
    if (unreadable > 0) return { ...NOTHING, skipped: unreadable };
    if (found.errorCode !== errorCodes.NONE) {
      const target = { topic: topic.name!, partition: position.partition };
      this.#failure = cluster.responseError(fetch, target, found.errorCode);
      return NOTHING;
    }
    if (found.divergingEpoch.endOffset >= 0) {
      await this.#refreshLeaders();
      const what = `partition ${position.partition} of ${topic.name}`;
      throw new RequestError(410, `${what} has lost records that were shown; follow the topic again`);
    }
    if (budget.isSpent) return NOTHING;
    const records: RecordView[] = [];
    let [skipped, skippedAfter] = [0, 0];
    for (const batch of batchesIn(found, position.offset)) {
      for (const stored of batch.records) {
        if (!(await budget.allowsMore())) break;
        position.offset = stored.offset + 1;
        position.epoch = batch.leaderEpoch;
        const record = await decode(stored);
        if (matches(record)) records.push(viewOf(position.partition, record));
      }
      if (records.length > RECORDS_MAX) skipped += records.splice(0, records.length - RECORDS_MAX).length;
      if (budget.isSpent) break;
      position.offset = Math.max(position.offset, batch.nextOffset);
      position.epoch = batch.leaderEpoch;
      // The update ends here, so that the gap is reported at its place.
      skippedAfter = batch.unreadableCount;
      if (skippedAfter > 0 || !(await budget.allowsMore())) break;
    }
    // The partition that used up the time is read last in the next round, so that it cannot starve the others.
    if (budget.isSpent) this.#positions.push(...this.#positions.splice(this.#positions.indexOf(position), 1));
    const end = found.marks === undefined ? found.lastStableOffset : found.highWatermark;
    if (end - position.offset > BEHIND_MAX) {
      skippedAfter += end - RECORDS_MAX - position.offset;
      position.offset = end - RECORDS_MAX;
      position.epoch = undefined;
    }
    return { records, skipped, skippedAfter };
  }

  /** Moves the position past a corrupt batch, and returns the number of offsets that it skipped. */
  async #skipUnreadable(position: FetchPosition): Promise<number> {
    const { cluster, topic } = this.#options;
    const { partition, offset } = position;
    const nowMs = nodeClock.monotonicMs();
    if (this.#unreadable.get(partition)?.offset !== offset) {
      this.#unreadable.set(partition, { offset, sinceMs: nowMs });
    }
    if (nowMs - this.#unreadable.get(partition)!.sinceMs < REPAIR_WAIT_MS) return 0;
    const target = { topic: topic.name!, partition, leaderId: this.#leaders.get(partition)! };
    try {
      const end = (await lookUpOffsets(cluster, [target], { timestamp: LATEST })).get(keyOf(target))?.offset ?? offset;
      if (end <= offset) return 0;
      position.offset = (await findGap(cluster, target.leaderId, target.topic, { partition, offset, end })).to;
      position.epoch = undefined;
    } catch (error) {
      // The failed fetch is retried, with the current leader.
      if (!isRetriableError(error)) throw error;
    }
    return position.offset - offset;
  }

  /**
   * Backs off and refreshes the leaders.
   *
   * @throws The failure, if it is not retriable. An outage of any length is waited out.
   */
  async #recoverFrom(failure: unknown): Promise<void> {
    const isOutOfRange = failure instanceof ClientError && failure.kafkaCode === errorCodes.OFFSET_OUT_OF_RANGE;
    if (!isOutOfRange && !isRetriableError(failure)) throw failure;
    await sleep(RETRY_MS);
    await this.#refreshLeaders();
    if (isOutOfRange)
      throw new RequestError(410, `records of ${this.#options.topic.name} were deleted; follow the topic again`);
  }

  async #refreshLeaders(): Promise<void> {
    const { cluster, topic } = this.#options;
    this.#refreshedAtMs = nodeClock.monotonicMs();
    try {
      const found = await describeTopic(cluster, topic.name!);
      if (found.topicId !== topic.topicId) {
        throw new RequestError(410, `topic ${topic.name} was deleted and recreated; follow it again`);
      }
      this.#leaders = leadersOf(found);
      this.#missingSinceMs = null;
      this.#checkComplete();
    } catch (error) {
      const isMissing = error instanceof RequestError && error.status === 404;
      if (!isMissing && !isRetriableError(error)) throw error;
      if (!isMissing) return;
      this.#missingSinceMs ??= nodeClock.monotonicMs();
      const missingMs = nodeClock.monotonicMs() - this.#missingSinceMs;
      if (missingMs > MISSING_MS_MAX) throw new RequestError(410, `topic ${topic.name} was deleted`);
    }
  }

  /** @throws RequestError if a partition can be read that the viewer has no position for. */
  #checkComplete(): void {
    const { topic, isWholeTopic } = this.#options;
    if (!isWholeTopic || this.#leaders.size > PARTITIONS_MAX) return;
    for (const [partition, leader] of this.#leaders) {
      if (leader < 0 || this.#positions.some((position) => position.partition === partition)) continue;
      throw new RequestError(
        410,
        `partition ${partition} of ${topic.name} is now available too; follow the topic again`,
      );
    }
  }
}

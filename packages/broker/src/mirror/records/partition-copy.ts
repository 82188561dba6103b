import { type BatchHeader, errorCodes, type FetchResponse, readBatchHeader } from "@chronik/kafka-protocol";
import type { MirrorPosition, TopicMirror } from "../../metadata/index.ts";
import {
  appendCopies,
  type Batch,
  endOffsetOf,
  inRuns,
  type Partition,
  type PartitionConfig,
} from "../../partitions/index.ts";
import { errorName } from "../error.ts";
import type { SourcePartition } from "../source/offsets.ts";
import { convertBatches, placeholders } from "./convert-batches.ts";
import { differs } from "./last-batch.ts";

const RETRY_MS_MIN = 100;
const RETRY_MS_MAX = 5000;
/**
 * The time of a compacted partition is recorded this many times per `delete.retention.ms`, but at most once a minute.
 */
const RECORDS_PER_RETENTION = 4;
const RECORD_INTERVAL_MS_MIN = 60_000;
/** Appends that may await their commit while the next fetch is in flight. */
const UNCOMMITTED_MAX = 2;

export type FetchedPartition = FetchResponse["responses"][number]["partitions"][number];

export interface CopyHost {
  /** The cluster's time. */
  nowMs(): number;
  /** Returns undefined if the topic is no longer a mirror. */
  mirrorOf(partition: Partition): TopicMirror | undefined;
  /** Whether the records that the source deletes stay here. */
  keepsRecords(partition: Partition): boolean;
  /** Reports offsets that the source has deleted before they were copied. */
  onSkipped(copy: PartitionCopy, from: number, to: number): void;
}

/** What a fetch has asked for. */
export interface FetchPosition {
  readonly source: SourcePartition;
  /** The first offset to copy. */
  readonly fetchOffset: number;
  /** The last copied batch, if it has yet to be compared with the source's. */
  readonly lastBatch: BatchHeader | null;
  /** The offset to request. For that comparison, it is one lower. */
  readonly requestedOffset: number;
  readonly lastFetchedEpoch: number;
  readonly logEndOffset: number;
  readonly atMs: number;
}

/** What a fetch has returned, ready to be appended once its position, if any, is in the metadata. */
export interface PendingAppend {
  readonly batches: readonly Batch[];
  readonly position: MirrorPosition | null;
}

/**
 * The copying of one partition in one local leader epoch. It continues at the log end, so a change of leaders on either
 * side repeats and skips nothing.
 *
 * Invariant: the log is a prefix of the source's committed log. The batches lose the source's leader epochs, so the
 * highest one is committed to the metadata before its first batch is appended, and is sent with every fetch. The source
 * then reports if it has lost any of the copied records (KIP-595).
 */
export class PartitionCopy {
  readonly partition: Partition;
  readonly leaderEpoch: number;
  /** Null while the source's leader must be looked up. */
  source: SourcePartition | null = null;
  /** Set while the source's first offset must be looked up: after it has rejected the position, or at the beginning. */
  lookup: "rejected" | "initial" | null;
  /** Why the topic must stop. */
  stopReason: string | null = null;
  /** The last failure, and when the series of failures began. */
  problem: { readonly message: string; readonly sinceMs: number } | null = null;
  /** The source's high watermark at the last contact; −1 before the first. */
  sourceEndOffset = -1;
  /** Everything that the source had at this time is committed here. Null until that is known for some time. */
  currentAtMs: number | null = null;
  /** The last batch of the log, from a reconnection until it has been compared with the source's. */
  unconfirmedBatch: BatchHeader | null = null;
  readonly #host: CopyHost;
  readonly #previousSourceEpoch: number;
  #sourceEpoch: number;
  /** No record before this offset is copied. */
  #startOffset = 0;
  /** The offset to which the log's start is raised, as soon as it is committed. */
  #deletedOffset = 0;
  /** The next value of {@link currentAtMs}, which applies once the offset is committed. */
  #milestone: { readonly atMs: number; readonly offset: number } | null = null;
  /** The source's `delete.retention.ms` at the last reconnection. It counts until the local configuration changes. */
  #sourceDeleteRetention: { readonly ms: number; readonly config: PartitionConfig } | null = null;
  #retryAtMs = 0;
  #uncommitted = 0;
  #isDeleting = false;
  #isSourceBehind = false;

  /** @param startsLate Whether the copy begins at a timestamp instead of the source's first offset. */
  constructor(partition: Partition, host: CopyHost, startsLate: boolean) {
    this.partition = partition;
    this.leaderEpoch = partition.leadingEpoch!;
    this.#host = host;
    this.lookup = startsLate && partition.replica.logEndOffset === 0 ? "initial" : null;
    const recorded = this.#recorded();
    // The leader that recorded the position may have had a shorter log, and may have failed before this replica
    // followed it. The source has then confirmed only the previous epoch for the records in this log.
    const hasFollowed = recorded !== undefined && partition.replica.lastEpoch >= recorded.leaderEpoch;
    this.#sourceEpoch = (hasFollowed ? recorded.sourceEpoch : recorded?.previousSourceEpoch) ?? -1;
    this.#previousSourceEpoch = this.#sourceEpoch;
  }

  /** Whether this node still leads in the same epoch, and the topic still follows its source. */
  get isActive(): boolean {
    const mirror = this.#host.mirrorOf(this.partition);
    const isFollowing = mirror !== undefined && mirror.stopReason === undefined && this.stopReason === null;
    return isFollowing && this.partition.leadingEpoch === this.leaderEpoch;
  }

  get isRetryDue(): boolean {
    // The upper bound covers a clock that was set back.
    const waitMs = this.#retryAtMs - this.#host.nowMs();
    return waitMs <= 0 || waitMs > RETRY_MS_MAX;
  }

  get awaitsCommit(): boolean {
    return this.#uncommitted >= UNCOMMITTED_MAX;
  }

  /** The offsets that the source had at the last contact and that are not committed here; −1 if that is unknown. */
  get lagOffsets(): number {
    const copied = Math.max(this.partition.highWatermark, this.#startOffset);
    return this.sourceEndOffset < 0 ? -1 : Math.max(0, this.sourceEndOffset - copied);
  }

  setSource(source: SourcePartition | undefined): void {
    if (source === undefined) this.fail("the source has no such partition, or the mirror may not describe its topic");
    else if (source.leader < 0) this.fail("it has no leader at the source");
    // A deposed leader would not know the later epoch, and would report a truncation.
    else if (source.leaderEpoch < this.#sourceEpoch)
      this.fail("the source names a leader from before the copied records");
    else if (source.leaderEpoch !== this.source?.leaderEpoch || source.leader !== this.source.leader)
      this.source = source;
  }

  setSourceDeleteRetention(ms: number): void {
    this.#sourceDeleteRetention = { ms, config: this.partition.config };
  }

  /** Continues with the first offset that the source has, or from which the copy was asked to begin. */
  setStart(offset: number): void {
    const { logEndOffset } = this.partition.replica;
    const wasRejected = this.lookup === "rejected";
    this.lookup = null;
    if (wasRejected && offset < logEndOffset) {
      this.stopReason = describeLoss(logEndOffset);
    } else if (wasRejected && offset === this.#startOffset)
      this.fail(`the source rejects its own first offset, ${offset}`);
    else if (offset > Math.max(logEndOffset, this.#startOffset) && logEndOffset > 0 && !isRepartition(this.partition)) {
      if (!this.#host.keepsRecords(this.partition)) this.#host.onSkipped(this, logEndOffset, offset);
      else this.stopReason = `the source deleted offsets ${logEndOffset} to ${offset - 1} before they were copied`;
    }
    this.#startOffset = offset;
  }

  /** Delays the next attempt, which begins by looking up the leader. */
  fail(message: string): void {
    const nowMs = this.#host.nowMs();
    const { sinceMs = nowMs } = this.problem ?? {};
    this.problem = { message, sinceMs };
    this.source = null;
    this.#retryAtMs = nowMs + Math.min(Math.max(RETRY_MS_MIN, (nowMs - sinceMs) / 4), RETRY_MS_MAX);
  }

  nextFetch(): FetchPosition {
    const { logEndOffset } = this.partition.replica;
    // If either side has no record below the position, there is nothing to compare, and the epoch may be forgotten.
    const hasCommonRecords = logEndOffset > Math.max(this.#startOffset, this.partition.startOffset);
    const last = this.unconfirmedBatch;
    const lastBatch = hasCommonRecords && last !== null && endOffsetOf(last) === logEndOffset ? last : null;
    const fetchOffset = Math.max(logEndOffset, this.#startOffset);
    return {
      source: this.source!,
      fetchOffset,
      lastBatch,
      // A source that seems to lack the last batch reports its loss only at the log end.
      requestedOffset: lastBatch === null || this.#isSourceBehind ? fetchOffset : fetchOffset - 1,
      lastFetchedEpoch: hasCommonRecords ? this.#sourceEpoch : -1,
      logEndOffset,
      atMs: this.#host.nowMs(),
    };
  }

  /** Checks the response to a fetch. Returns null if nothing is to be appended or recorded. */
  receive(asked: FetchPosition, fetched: FetchedPartition): PendingAppend | null {
    const { errorCode, highWatermark, divergingEpoch } = fetched;
    if (errorCode === errorCodes.OFFSET_OUT_OF_RANGE || divergingEpoch.endOffset >= 0) this.lookup = "rejected";
    else if (errorCode !== errorCodes.NONE) this.fail(describeFetchError(errorCode));
    if (this.lookup !== null || this.source === null) return null;
    const { fetchOffset, logEndOffset } = asked;
    // A new leader of the source may not know its high watermark yet.
    this.#isSourceBehind = highWatermark < fetchOffset;
    if (this.#isSourceBehind || (asked.lastBatch !== null && asked.requestedOffset === fetchOffset)) return null;
    const records = fetched.records ?? new Uint8Array();
    const abortedTransactions = fetched.abortedTransactions ?? [];
    const limits = { highWatermark, leaderEpoch: asked.source.leaderEpoch };
    const converted = convertBatches({ records, abortedTransactions, fetchOffset, logEndOffset, ...limits });
    const first = readBatchHeader(records);
    if (first.ok && (converted.obstacle?.isFinal !== false || converted.batches.length > 0)) {
      this.unconfirmedBatch = null;
      if (asked.lastBatch !== null && differs(asked.lastBatch, first.header)) {
        this.stopReason = describeLoss(logEndOffset);
        return null;
      }
    }
    if (converted.hasHoles && this.#mayHaveMissedTombstones()) {
      this.stopReason =
        `the copy of this compacted topic fell behind by more than delete.retention.ms, so the source may have removed ` +
        `tombstones after offset ${fetchOffset}, and deleted keys would stay here; raise that setting at the source`;
      return null;
    }
    // The batches before an obstacle are appended first, so it is the first of the next response.
    const obstacle = converted.batches.length === 0 ? converted.obstacle : null;
    if (obstacle?.isFinal) this.stopReason = obstacle.message;
    else if (obstacle !== null) this.fail(obstacle.message);
    if (obstacle !== null) return null;
    this.sourceEndOffset = highWatermark;
    // With `keepsRecords`, only the placeholders before the first record are deleted.
    const deletedOffset = this.#host.keepsRecords(this.partition) ? 0 : fetched.logStartOffset;
    this.#deletedOffset = Math.max(this.#deletedOffset, deletedOffset, fetchOffset > logEndOffset ? fetchOffset : 0);
    this.#startOffset = Math.max(this.#startOffset, Math.min(fetched.logStartOffset, fetchOffset));
    this.#milestone ??= { atMs: asked.atMs, offset: highWatermark };
    // A log that is not empty may begin inside a batch, which must then be appended whole.
    const isEmpty = converted.batches.length === 0 && fetchOffset === highWatermark;
    const batches = isEmpty ? placeholders(logEndOffset, fetchOffset) : converted.batches;
    this.#advance();
    const position = this.#positionToRecord(asked, converted.sourceEpoch);
    if (batches.length > 0 || position !== null) return { batches, position };
    this.problem = null;
    if (this.partition.highWatermark >= highWatermark) [this.currentAtMs, this.#milestone] = [asked.atMs, null];
    return null;
  }

  /** Appends the batches. Calls `onDurable` once they no longer take memory, possibly synchronously. */
  append({ batches, position }: PendingAppend, onDurable: () => void): void {
    const { partition } = this;
    const recorded = this.#recorded();
    if (position !== null && recorded?.leaderEpoch === this.leaderEpoch) this.#sourceEpoch = recorded.sourceEpoch;
    let error: number = errorCodes.NONE;
    if (position !== null && this.#sourceEpoch < position.sourceEpoch) error = errorCodes.FENCED_LEADER_EPOCH;
    for (const run of inRuns(batches)) error ||= appendCopies(partition, run);
    if (error === errorCodes.NONE) this.problem = null;
    else this.fail(`this cluster cannot store the records (${errorName(error)})`);
    if (partition.leadingEpoch !== this.leaderEpoch) return onDurable();
    this.#uncommitted++;
    const committed = () => {
      this.#uncommitted--;
      if (partition.leadingEpoch === this.leaderEpoch) this.#advance();
    };
    partition.watch(partition.replica.logEndOffset, Number.POSITIVE_INFINITY, { durable: onDurable, committed });
  }

  #recorded(): MirrorPosition | undefined {
    return this.#host.mirrorOf(this.partition)?.positions.get(this.partition.key.partition);
  }

  #reachMilestone(): void {
    if (this.#milestone === null || this.partition.highWatermark < this.#milestone.offset) return;
    [this.currentAtMs, this.#milestone] = [this.#milestone.atMs, null];
  }

  /** Takes note of what was committed, and deletes what the source has deleted. */
  #advance(): void {
    const { partition } = this;
    this.#reachMilestone();
    const offset = Math.min(this.#deletedOffset, partition.highWatermark);
    if (offset <= partition.startOffset || this.#isDeleting) return;
    this.#isDeleting = true;
    // A failure needs no handling, because the next response repeats this.
    partition.logStart.deleteRecords({
      offset,
      deadlineMs: Number.POSITIVE_INFINITY,
      done: () => (this.#isDeleting = false),
    });
  }

  /**
   * A compacted source removes a tombstone `delete.retention.ms` after it could first have been read, and leaves no
   * trace. The log may still have the value that it deleted. The first copy has the same deadline.
   */
  #mayHaveMissedTombstones(): boolean {
    const recorded = this.#recorded();
    const { compaction } = this.partition.config;
    // With `keepsRecords`, a topic that is not compacted here is meant to keep deleted keys.
    const keepsKeys = compaction === null && this.#host.keepsRecords(this.partition);
    if (recorded === undefined || keepsKeys || this.partition.replica.logEndOffset === 0) return false;
    // The controller may not yet have copied settings that were changed during an outage.
    const { deleteRetentionMs = Number.POSITIVE_INFINITY } = compaction ?? {};
    const behindMs = this.#host.nowMs() - Math.max(recorded.currentAtMs, this.currentAtMs ?? 0);
    const source = this.#sourceDeleteRetention;
    return (
      behindMs > Math.min(deleteRetentionMs, source?.config === this.partition.config ? source.ms : deleteRetentionMs)
    );
  }

  #positionToRecord(asked: FetchPosition, fetchedEpoch: number): MirrorPosition | null {
    const recorded = this.#recorded();
    const isFirst = recorded === undefined || asked.logEndOffset === 0;
    const currentAtMs = Math.floor(isFirst ? asked.atMs : Math.max(recorded.currentAtMs, this.currentAtMs ?? 0));
    const retentionMs = this.partition.config.compaction?.deleteRetentionMs ?? Number.POSITIVE_INFINITY;
    const intervalMs = Math.max(RECORD_INTERVAL_MS_MIN, retentionMs / RECORDS_PER_RETENTION);
    const isOld = recorded !== undefined && currentAtMs - recorded.currentAtMs > intervalMs;
    if (fetchedEpoch <= this.#sourceEpoch && !isOld) return null;
    const sourceEpoch = Math.max(fetchedEpoch, this.#sourceEpoch);
    return { leaderEpoch: this.leaderEpoch, sourceEpoch, previousSourceEpoch: this.#previousSourceEpoch, currentAtMs };
  }
}

/** Kafka Streams deletes the records of these topics as soon as it has processed them. */
function isRepartition({ topic }: Partition): boolean {
  return topic.endsWith("-repartition");
}

function describeLoss(endOffset: number): string {
  return `the source has lost or replaced records before offset ${endOffset}, which were already copied`;
}

function describeFetchError(code: number): string {
  if (code === errorCodes.TOPIC_AUTHORIZATION_FAILED) return "the mirror's user lacks Read on the topic at the source";
  return `the source responds with ${errorName(code)}`;
}

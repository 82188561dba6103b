import { errorCodes, type fetch, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { BufferOwner, LoadedPart, ReadRange } from "@chronik/wal";
import type { PartitionImage, RestoreGap } from "../../metadata/index.ts";
import type { ElementOf } from "../../requests/index.ts";
import type { PartitionLookup } from "../partition-lookup.ts";
import { neutralMarker } from "../replica/log/batch-framing.ts";
import type { Partition } from "../replica/partition.ts";
import { abortedAmong, readForConsumer } from "../replica/read/consumer-read.ts";
import { ONLY_EMPTY, type RemoteBatches, type RemoteFetch } from "../replica/read/remote-tier.ts";
import type { AbortedTransaction } from "../replica/transactions/log-transactions.ts";
import { withoutPlaceholders } from "./consumer-batches.ts";
import { epochEnd } from "./epoch-end.ts";

type TopicRequest = ElementOf<RequestOf<typeof fetch>["topics"]>;
type PartitionResponse = ElementOf<ElementOf<ResponseInputOf<typeof fetch>["responses"]>["partitions"]>;

export const READ_COMMITTED = 1;
const EMPTY = new Uint8Array(0);
const NO_TRANSACTIONS: readonly AbortedTransaction[] = [];

/** What one partition may read. */
export interface ReadAllowance {
  readonly bytesLeft: number;
  /** Holds the memory of the read. Default: it is not reused. */
  readonly owner?: BufferOwner | undefined;
}

/** Parameters that apply to all partitions of a fetch. */
export interface FetchRules extends RemoteFetch {
  /** Null for a share fetch, which keeps a log's placeholders, because it names the offsets to deliver. */
  readonly fetchVersion: number | null;
  readonly isolationLevel: number;
  /** Number of bytes that the client waits for. */
  readonly minBytes: number;
}

/**
 * One partition of a fetch: the request parameters, the available data, and the partition's part of the response. The
 * object is encoded directly. A fetch may have ten thousand idle partitions, so all instances have the same shape and
 * need no further allocations.
 */
export class FetchedPartition implements PartitionResponse {
  readonly partitionIndex: number;
  errorCode: number = errorCodes.NONE;
  highWatermark = -1;
  lastStableOffset = -1;
  logStartOffset = -1;
  divergingEpoch?: { epoch: number; endOffset: number };
  currentLeader?: { leaderId: number; leaderEpoch: number };
  /** Null for read_uncommitted. Otherwise the aborted transactions that overlap {@link records}. */
  abortedTransactions: readonly AbortedTransaction[] | null = null;
  preferredReadReplica = -1;
  records: Uint8Array = EMPTY;

  readonly topic: Pick<TopicRequest, "topic" | "topicId">;
  readonly wanted: ElementOf<TopicRequest["partitions"]>;
  /** Null if this node cannot serve the partition. */
  partition: Partition | null = null;
  /** The partition's metadata after a failed lookup, for the leader hint. */
  rejectedImage: PartitionImage | null = null;
  /** The leader epoch; undefined if this node is a follower. */
  #leaderEpoch: number | undefined;
  #loaded: LoadedPart | null = null;
  /** Set while the requested records precede the log and are cached. */
  #remote: RemoteBatches | null = null;
  /** Exclusive limit of what the client may read. */
  #endOffset = 0;
  #fetchVersion: number | null = null;
  /** Bytes available to the client; `Infinity` if waiting cannot increase what it gets. */
  availableBytes = 0;

  constructor(topic: Pick<TopicRequest, "topic" | "topicId">, wanted: ElementOf<TopicRequest["partitions"]>) {
    this.topic = topic;
    this.wanted = wanted;
    this.partitionIndex = wanted.partition;
  }

  /** Whether there is an error or a divergence, which waiting would not resolve. */
  get isUrgent(): boolean {
    return this.errorCode !== errorCodes.NONE || this.divergingEpoch !== undefined;
  }

  /** Whether the requested records are being loaded from the remote tier. The partition wakes its fetches then. */
  get awaitsTier(): boolean {
    const isRemote = this.wanted.fetchOffset < (this.partition?.replica.logStartOffset ?? 0);
    return isRemote && this.availableBytes === 0 && !this.isUrgent;
  }

  /** Whether the requested records are probably in memory. */
  get isRecent(): boolean {
    return this.#remote !== null || this.partition?.replica.log.isRecent(this.wanted.fetchOffset) !== false;
  }

  /**
   * Refreshes the partition's state without reading records. Drops records already read if the leadership has changed
   * since.
   */
  update(found: PartitionLookup, rules: FetchRules): void {
    this.availableBytes = 0;
    this.#remote = null;
    this.#fetchVersion = rules.fetchVersion;
    if ("error" in found) {
      this.rejectedImage = found.image;
      return this.#fail(found.error);
    }
    const { partition } = found;
    const { replica, highWatermark } = partition;
    const { fetchOffset, lastFetchedEpoch } = this.wanted;
    if (partition !== this.partition || partition.leadingEpoch !== this.#leaderEpoch) this.drop();
    this.partition = partition;
    this.#leaderEpoch = partition.leadingEpoch;
    this.highWatermark = highWatermark;
    this.logStartOffset = partition.startOffset;
    const lastRead = lastFetchedEpoch < 0 ? null : epochEnd(partition, lastFetchedEpoch);
    // As in Kafka, a leader tells a client that sent its last epoch where to resume, even beyond the end of the log.
    const isPastEnd = fetchOffset > replica.logEndOffset && (lastRead === null || this.#leaderEpoch === undefined);
    const isDeleted = fetchOffset < this.logStartOffset;
    const deletedGap = isDeleted ? gapAround(partition.image, fetchOffset) : undefined;
    // If the log never had such an early epoch, it has none of the records that the client read, so the client must
    // reset.
    if ((isDeleted && deletedGap === undefined) || isPastEnd || lastRead === undefined) {
      SIMULATION: globalThis.chronikSometimes?.("a fetch is out of range");
      this.errorCode = errorCodes.OFFSET_OUT_OF_RANGE;
      return this.drop();
    }
    this.lastStableOffset = Math.min(partition.lastStableOffset, highWatermark);
    const isCommittedOnly = rules.isolationLevel === READ_COMMITTED;
    this.#endOffset = isCommittedOnly ? this.lastStableOffset : highWatermark;
    // Keep the aborted transactions of records that were already read.
    if (isCommittedOnly) this.abortedTransactions ??= NO_TRANSACTIONS;
    // The log that the client read has diverged from this one (KIP-595).
    if (lastRead !== null && (lastRead.epoch < lastFetchedEpoch || lastRead.endOffset < fetchOffset)) {
      SIMULATION: globalThis.chronikSometimes?.("a consumer receives a diverging epoch");
      this.divergingEpoch = lastRead;
      return;
    }
    if (deletedGap !== undefined) {
      this.#remote = endOfGap(deletedGap);
      this.availableBytes = Math.max(1, rules.minBytes);
    } else if (fetchOffset < replica.logStartOffset) this.#findRemote(partition, rules);
    else if (fetchOffset < this.#endOffset) this.#measure(partition, rules.minBytes);
  }

  /** Redirects the client to a closer replica; -1 keeps it on this node. */
  redirect(node: number): void {
    this.preferredReadReplica = node;
    if (node < 0) return;
    this.availableBytes = 0;
    this.records = EMPTY;
  }

  /** Prefetches on another thread, so that {@link read} does not block. */
  load(allowance: ReadAllowance, done: () => void): void {
    this.partition!.replica.log.readAhead(this.#rangeOf(allowance), (loaded) => {
      this.#loaded = loaded;
      done();
    });
  }

  /** Like {@link load} for recent records. Returns false without calling `done` if they should be read at once. */
  loadRecent(allowance: ReadAllowance, done: () => void): boolean {
    if (this.#remote !== null || this.availableBytes === 0) return false;
    const isStarted = this.partition!.replica.log.loadRecent?.(this.#rangeOf(allowance), (loaded) => {
      this.#loaded = loaded;
      done();
    });
    return isStarted === true;
  }

  #rangeOf({ bytesLeft, owner }: ReadAllowance): ReadRange & { readonly endOffset: number } {
    const { fetchOffset: offset, partitionMaxBytes } = this.wanted;
    const bytesMax = Math.max(1, Math.min(partitionMaxBytes, bytesLeft));
    return { offset, bytesMax, endOffset: this.#endOffset, isShared: true, owner };
  }

  /** Reads up to `bytesLeft` bytes and returns the size. With `isFirst`, reads at least one batch of any size. */
  read(allowance: ReadAllowance & { readonly isFirst: boolean }): number {
    const { bytesLeft, isFirst } = allowance;
    const { partition, wanted } = this;
    const loaded = this.#loaded;
    const remote = this.#remote;
    this.#loaded = null;
    this.#remote = null;
    const bytesMax = Math.min(wanted.partitionMaxBytes, bytesLeft);
    if (partition === null || this.availableBytes === 0 || (bytesMax <= 0 && !isFirst)) return 0;
    try {
      const range = this.#rangeOf(allowance);
      const stored =
        remote === null
          ? readForConsumer(partition.replica, loaded === null ? range : { ...range, loaded })
          : remote.read(range.bytesMax, range.endOffset);
      if (stored === null) {
        this.availableBytes = 0;
        return 0;
      }
      const { fetchOffset } = wanted;
      const apiVersion = this.#fetchVersion;
      const mayHavePlaceholders = remote !== null || fetchOffset < partition.replica.placeholdersEndOffset;
      const records =
        mayHavePlaceholders && apiVersion !== null
          ? withoutPlaceholders(stored, { fetchOffset, apiVersion, owner: allowance.owner })
          : stored;
      // The log returns at least one batch, but only the first partition may exceed the limits.
      if (records.byteLength > bytesMax && !isFirst) return 0;
      if (this.abortedTransactions !== null) this.abortedTransactions = abortedAmong(remote ?? partition, records);
      this.records = records;
      return records.byteLength;
    } catch (error) {
      this.#failLog(partition, error);
      return 0;
    }
  }

  /**
   * Whole batches rarely fill a limit exactly. As in Kafka, `minBytes` is therefore compared with the bytes in the log,
   * not with the bytes that would be sent.
   */
  #measure(partition: Partition, minBytes: number): void {
    const { log } = partition.replica;
    const endOffset = Math.min(this.#endOffset, log.readableEndOffset);
    if (this.wanted.fetchOffset >= endOffset) return;
    if (minBytes <= 1 || !this.isRecent) {
      // A reader of old records either has plenty to read or will soon catch up, so skip the disk access for the size.
      this.availableBytes = Math.max(1, minBytes);
      return;
    }
    try {
      const sizeBytes = log.sizeBetween(this.wanted.fetchOffset, endOffset);
      this.availableBytes = sizeBytes >= this.wanted.partitionMaxBytes ? Number.POSITIVE_INFINITY : sizeBytes;
    } catch (error) {
      this.#failLog(partition, error);
    }
  }

  #findRemote(partition: Partition, rules: FetchRules): void {
    SIMULATION: globalThis.chronikSometimes?.("a fetch reads from the remote tier");
    const remote = partition.tier.read(partition, this.wanted.fetchOffset, rules);
    if (remote instanceof Error) return this.#fail(errorCodes.KAFKA_STORAGE_ERROR);
    this.#remote = remote === ONLY_EMPTY ? fromLogStart(partition) : remote;
    if (remote !== null) this.availableBytes = Math.max(1, rules.minBytes);
  }

  #failLog(partition: Partition, error: unknown): void {
    partition.fail(error as Error);
    this.#fail(errorCodes.KAFKA_STORAGE_ERROR);
  }

  #fail(errorCode: number): void {
    this.errorCode = errorCode;
    this.highWatermark = -1;
    this.lastStableOffset = -1;
    this.logStartOffset = -1;
    this.availableBytes = 0;
    this.drop();
  }

  /** Discards the records that were read. */
  drop(): void {
    this.records = EMPTY;
    this.abortedTransactions = null;
  }
}

function gapAround({ restoreGaps }: PartitionImage, offset: number): RestoreGap | undefined {
  return restoreGaps?.find(({ firstOffset, endOffset }) => firstOffset <= offset && offset < endOffset);
}

/**
 * Moves a consumer past a gap that retention has deleted. The consumer has missed no record, but if its offset were out
 * of range, it could reset to the end of the log and skip those that follow the gap.
 */
function endOfGap({ endOffset, leaderEpoch }: RestoreGap): RemoteBatches {
  const range = { baseOffset: endOffset - 1, lastOffset: endOffset - 1, leaderEpoch: leaderEpoch - 1 };
  return { read: () => neutralMarker(range, 0), abortedTransactions: () => NO_TRANSACTIONS };
}

function fromLogStart(partition: Partition): RemoteBatches {
  const { replica } = partition;
  const offset = replica.logStartOffset;
  return {
    // The log may start later by the time of the read.
    read: (bytesMax, endOffset) =>
      offset < replica.logStartOffset ? new Uint8Array() : readForConsumer(replica, { offset, bytesMax, endOffset }),
    abortedTransactions: (fromOffset, endOffset) => partition.abortedTransactions(fromOffset, endOffset),
  };
}

import type { IsExpired, RetentionLimit } from "../retention/retention.ts";
import type { AbortedTransaction } from "../transactions/log-transactions.ts";

/** Cached batches of a tiered partition, from a requested offset on. */
export interface RemoteBatches {
  /**
   * Returns a copy of the batches that fit, or of the first one. None reaches `endOffset`. Returns null if they have
   * left the cache meanwhile.
   */
  read(bytesMax: number, endOffset: number): Uint8Array | null;
  /** See `Partition.abortedTransactions`. */
  abortedTransactions(fromOffset: number, endOffset: number): readonly AbortedTransaction[];
}

/** The request for which records are read. All its partitions pass the same object. */
export interface RemoteFetch {
  /** Identifies the consumer across its requests. If it is a connection, `isOver` shows that it has closed. */
  readonly consumer: object;
  /** The most that the response can hold. */
  readonly bytesMax: number;
}

/** The tier has only empty batches from the requested offset on, and the log has readable ones. */
export const ONLY_EMPTY = "onlyEmpty";

export interface BatchSearch {
  readonly fromOffset: number;
  readonly endOffset: number;
  /** The batch's maximum timestamp is at least this. */
  readonly timestampMs: number;
  /** Whether to find the first batch with the largest timestamp, instead of the first of all that match. */
  readonly isLatest?: boolean;
}

/**
 * The records of tiered partitions that precede their local logs. The backup service implements it. Its errors concern
 * the object store, so they must not take a replica offline. It logs and reports them itself.
 */
export interface RemoteTier<Partition> {
  /**
   * Skips leading empty batches, like `readForConsumer`. Returns null until the batches are loaded, and then wakes the
   * partition's fetches. An error means damage.
   */
  read(partition: Partition, offset: number, fetch: RemoteFetch): RemoteBatches | typeof ONLY_EMPTY | Error | null;
  /** Calls `done` once, possibly synchronously, with a batch or with null if none matches. */
  findBatch(partition: Partition, search: BatchSearch, done: (batch: Uint8Array | null | Error) => void): void;
  /** Calls `done` once, possibly synchronously, with the first offset that is not in remote storage. */
  uploadedEndOffset(partition: Partition, done: (offset: number | Error) => void): void;
  /** As leader: applies the total and the local retention in the background. */
  applyRetention(partition: Partition, expiry: (ageMs: number) => IsExpired, limit?: RetentionLimit): void;
}

/** A lookup has failed in the remote tier. */
export class RemoteTierError extends Error {
  override readonly name = "RemoteTierError";
}

const NO_TIER = new RemoteTierError("remote.storage.url is not set");

/** The tier of a node without a backup service. */
export const UNREACHABLE_TIER: RemoteTier<unknown> = {
  read: () => NO_TIER,
  findBatch: (_partition, _search, done) => done(NO_TIER),
  uploadedEndOffset: (_partition, done) => done(NO_TIER),
  applyRetention: () => {},
};

/**
 * Divides a node's memory among its caches, pools and threads.
 *
 * Each part has a full size, which it gets from {@link FULL_BYTES} of memory up. Below that, all parts shrink in
 * proportion to the memory that remains after {@link RUNTIME_BYTES}, some of them only to a minimum.
 */
import { getHeapStatistics } from "node:v8";
import { DECOMPRESSED_BYTES_MAX } from "@chronik/kafka-protocol";
import { hardMemoryLimit } from "./hard-memory-limit.ts";

export const MIB = 1024 * 1024;
/** The least memory that a node is designed for. With less, it has the same sizes and logs a warning. */
export const MEMORY_BYTES_MIN = 256 * MIB;
/** With less, a node spends CPU time to save memory. */
const TIGHT_BYTES = 512 * MIB;
const FULL_BYTES = 2048 * MIB;
/** What Node.js, the heaps of the threads and uncollected garbage take on a small, busy node. */
export const RUNTIME_BYTES = 128 * MIB;
const POOL_SHARE = 1 / 8;

/** The memory that one node can use. */
export interface MemoryLimits {
  /** The memory of the container or the machine, divided by the number of nodes on it, or less if that is set. */
  readonly limitBytes: number;
  /** The V8 heap limit. */
  readonly heapBytes: number;
}

/** How much garbage V8 may leave uncollected, which saves CPU time. `usual` is V8's default. */
export type GarbageAllowance = "much" | "usual" | "little";

/** The sizes of a node's parts. Those that have a setting are its default. */
export interface MemoryShares {
  readonly limitBytes: number;
  readonly garbage: GarbageAllowance;
  /** `queued.max.request.bytes`, and also `queued.max.response.bytes`. */
  readonly queuedBytes: number;
  /** `remote.fetch.cache.bytes`, which includes the downloads in flight. */
  readonly remoteCacheBytes: number;
  /** `log.cleaner.dedupe.buffer.size` */
  readonly dedupeBytes: number;
  /** Large buffers that wait for reuse. */
  readonly freeBufferBytes: number;
  /** The size to which a produced batch may expand. */
  readonly decompressedBytesMax: number;
  /** The limit of `num.network.threads`. Each thread has a heap, and the garbage of its decoders. */
  readonly networkThreadsMax: number;
  /** Whether validating a huge batch, recompression and compaction take turns, instead of holding a batch each. */
  readonly hasSerialBatchJobs: boolean;
  /** Whether clients' sockets are read in small steps. A connection that waits for memory holds one read. */
  readonly hasSmallReads: boolean;
  /** See `WalOptions`. `recentBytes` is in the page cache, which other programs share. */
  readonly wal: {
    readonly writeBehindBytes: number;
    readonly tailBytes: number;
    readonly awaitingFilesBytes: number;
    readonly recentBytes: number;
  };
  /** What a leader may have in flight to each follower. See `SourceLimits`. */
  readonly replication: { readonly windowBytesMax: number; readonly catchUpWindowBytesMax: number };
  /** The backup holds an object in memory until it is uploaded, so a small node writes smaller ones. */
  readonly backup: {
    readonly segmentBytes: number;
    readonly objectBytes: number;
    readonly spanBytes: number;
    readonly sweepPagesMax: number;
  };
  /** Upload buffers that wait for reuse. */
  readonly freeUploadBytes: number;
  /** Aborted uploads that a blocked store still holds. It exceeds the objects in flight, which may all time out. */
  readonly abortedUploadBytes: number;
  /** Numbers of entries. See `BrokerOptions`. */
  readonly caches: { readonly fetchSessionPartitionsMax: number; readonly aclDecisionsMax: number };
}

/**
 * @param nodeCount How many nodes share the machine's memory.
 * @param givenBytes `chronik.memory.bytes`
 */
export function memoryLimits(nodeCount: number, givenBytes: number | null): MemoryLimits {
  const limitBytes = Math.min(Math.floor(hardMemoryLimit() / nodeCount), givenBytes ?? Number.POSITIVE_INFINITY);
  return { limitBytes, heapBytes: getHeapStatistics().heap_size_limit };
}

export function memoryShares({ limitBytes, heapBytes }: MemoryLimits): MemoryShares {
  const budgetBytes = Math.max(limitBytes, MEMORY_BYTES_MIN) - RUNTIME_BYTES;
  const scale = budgetBytes / (FULL_BYTES - RUNTIME_BYTES);
  const scaled = (full: number, least = 1) => Math.max(least, Math.floor(full * Math.min(1, scale)));
  const mib = (full: number, least?: number) => scaled(full, least) * MIB;
  // Buffers are outside the V8 heap, but the heap limit indicates how large the operator wants the process to be.
  const poolBytes = Math.floor(Math.min(limitBytes, heapBytes) * POOL_SHARE);
  const isTight = limitBytes < TIGHT_BYTES;
  return {
    limitBytes,
    garbage: isTight ? "little" : scale < 1 ? "usual" : "much",
    queuedBytes: scale < 1 ? Math.min(poolBytes, mib(192)) : poolBytes,
    remoteCacheBytes: mib(128, 16),
    dedupeBytes: mib(128),
    freeBufferBytes: mib(64, 8),
    // Only one batch at a time is this large, and only briefly.
    decompressedBytesMax: Math.min(DECOMPRESSED_BYTES_MAX, Math.floor(budgetBytes / 4)),
    networkThreadsMax: isTight ? 0 : Math.floor(8 * scale),
    hasSerialBatchJobs: scale < 1,
    hasSmallReads: isTight,
    wal: {
      writeBehindBytes: mib(32, 4),
      tailBytes: mib(8),
      awaitingFilesBytes: mib(64, 8),
      recentBytes: Math.floor(limitBytes * POOL_SHARE),
    },
    replication: { windowBytesMax: mib(8, 2), catchUpWindowBytesMax: mib(16, 4) },
    backup: { segmentBytes: mib(32, 4), objectBytes: mib(16, 2), spanBytes: mib(4), sweepPagesMax: scaled(20_000) },
    freeUploadBytes: mib(112),
    abortedUploadBytes: mib(256, 40),
    caches: { fetchSessionPartitionsMax: scaled(400_000), aclDecisionsMax: scaled(100_000) },
  };
}

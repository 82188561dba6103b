import type { BatchFraming, Buffers, Defer, Disk, VerifyingReader, WallClock } from "../ports.ts";
import type { BatchWalk } from "./batch-walk.ts";
import type { TailMemory } from "./cached-tail.ts";
import type { FilePool } from "./file-pool.ts";
import type { PageCacheUse } from "./recent-writes.ts";

/** Resources shared by all segments of a node. */
export interface SegmentContext {
  readonly disk: Disk;
  readonly framing: BatchFraming;
  readonly pool: FilePool;
  /** Shared, so only one operation may use it at a time. */
  readonly walk: BatchWalk;
  readonly pageCache: PageCacheUse;
  readonly tailMemory: TailMemory;
  readonly verifyingReader: VerifyingReader | undefined;
  readonly wallClock: WallClock;
  /** Bytes of a large batch that are verified or written per event loop turn. */
  readonly sliceBytes: number;
  readonly defer: Defer;
  /** Allocates an exclusive, possibly uninitialized buffer. */
  readonly allocate: (sizeBytes: number) => Uint8Array;
  readonly buffers: Buffers | undefined;
}

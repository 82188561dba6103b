/**
 * An open file. Reads and writes are synchronous and use the page cache. `datasync` waits for the device
 * asynchronously. All sizes and positions are in bytes.
 */
export interface DiskFile {
  /** Fills `target` and returns the number of bytes read, which is smaller only at the end of the file. */
  read(target: Uint8Array, position: number): number;
  /**
   * Reads on another thread, for data that may not be cached. `done` is called once, asynchronously, and `target` must
   * not be used until then. If the file is closed meanwhile, the read must still complete on the same file. Optional:
   * without it, reading old records with {@link read} blocks the event loop.
   */
  readLater?(target: Uint8Array, position: number, done: (error: Error | null, sizeBytes: number) => void): void;
  /**
   * Like {@link readLater}, but reads from the device if possible, and leaves the page cache as it is. Optional:
   * without it, the scrubber reads through the cache.
   */
  readUncached?(target: Uint8Array, position: number, done: (error: Error | null, sizeBytes: number) => void): void;
  /**
   * Lends the operating system's descriptor to a {@link VerifyingReader}. Returns null if part of the range has not
   * been written to it yet. Optional.
   */
  lend?(position: number, sizeBytes: number): DescriptorLoan | null;
  /** Writes all buffers consecutively at `position`, or throws. Keeps no reference to them. */
  write(buffers: readonly Uint8Array[], position: number): void;
  /**
   * Like {@link write}, but on another thread. `done` is called once, asynchronously, and the buffers and the range in
   * the file must not change until then. If the file is closed meanwhile, the write must still complete on the same
   * file. Optional, and used only together with {@link readLater}: without it, segments are written synchronously.
   */
  writeLater?(buffers: readonly Uint8Array[], position: number, done: (error: Error | null) => void): void;
  /**
   * Like {@link writeLater}, but the bytes are durable when `done` is called. Earlier writes need not be. Optional:
   * without it, the journal calls {@link write} and {@link datasync}.
   */
  writeDurably?(buffers: readonly Uint8Array[], position: number, done: (error: Error | null) => void): void;
  /** Makes all earlier writes durable. `done` is called once, asynchronously. */
  datasync(done: (error: Error | null) => void): void;
  /** Synchronous `datasync`, for startup and shutdown. Avoid it while serving requests. */
  datasyncNow(): void;
  /** Sets the size of the file. The change is durable only after a later `datasync`. */
  truncate(sizeBytes: number): void;
  /** Returns the size of the file in bytes. */
  size(): number;
  /** Closes the file without syncing it. */
  close(): void;
}

/**
 * A file system. Paths are absolute: the directory that the caller gave, in the platform's form, followed by names that
 * are joined with `/`. Failed calls throw the system's error, with its `code`.
 */
export interface Disk {
  /**
   * Mode `create` fails if the file exists, and `open` if it does not. A new file survives a crash only after
   * `syncFolder` on its directory.
   */
  open(path: string, mode: "create" | "open" | "read"): DiskFile;
  /** Returns whether a file or a directory exists. */
  exists(path: string): boolean;
  /** Returns the sorted entry names of a directory, or an empty array if it does not exist. */
  list(directory: string): string[];
  /** Creates a directory and its parents. Succeeds if it already exists. */
  makeFolder(path: string): void;
  /**
   * Renames a file or directory within its parent, or moves a file to another directory. Replaces an existing file
   * atomically. Durable after `syncFolder`. May fail with `EXDEV` across mounts, for directories from a container
   * image, or on Windows for directories with open files.
   */
  rename(from: string, to: string): void;
  /** Removes a file, or a directory recursively. Succeeds if the path does not exist. */
  remove(path: string): void;
  /**
   * Fsyncs a directory, making earlier creations, renames and removals in it durable. `done` is called once,
   * asynchronously.
   */
  syncFolder(path: string, done: (error: Error | null) => void): void;
  /** Synchronous `syncFolder`, for startup and shutdown. Avoid it while serving requests. */
  syncFolderNow(path: string): void;
  /** Returns the size of the file system that holds a directory. Omit it if that is unknown. */
  volume?(directory: string): DiskVolume;
  /**
   * Whether asynchronous calls currently wait for a thread that is busy with computation, and not for the device. It is
   * polled while a write is late. Optional: without it, every late write counts against the device.
   */
  isBacklogged?(): boolean;
  /**
   * Locks an existing directory against every other caller, in this process or another, until the lock is released or
   * the process ends. Returns null if the file system cannot lock it. Optional: without it, you must ensure that a
   * directory is open only once.
   *
   * @throws WalError `folderInUse` if the directory is already locked.
   */
  lock?(directory: string): DiskLock | null;
}

/** The lock on a directory, as {@link Disk.lock} returns it. */
export interface DiskLock {
  /** Unlocks the directory. Further calls have no effect. */
  release(): void;
}

/** Total and usable size of a file system. */
export interface DiskVolume {
  readonly totalBytes: number;
  readonly usableBytes: number;
}

/** A batch's size and header fields. The log treats the rest of a batch as opaque. */
export interface BatchFrame {
  readonly sizeBytes: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  /** Milliseconds since the Unix epoch, or −1 if the batch has no timestamp. */
  readonly maxTimestamp: number;
}

/** A descriptor that stays open until {@link end} is called, even if its file is closed. */
export interface DescriptorLoan {
  readonly descriptor: number;
  /** Returns the descriptor, which the borrower must not use afterward. */
  end(): void;
}

/** Reusable memory. A buffer is overwritten once its owner and all of its borrowers have released it. */
export interface Buffers {
  /** Smaller buffers are never reused. */
  readonly bytesMin: number;
  /** Returns a new owner, which holds nothing yet. */
  owner(): BufferOwner;
  /** Whether the bytes lie in a buffer that will be reused. */
  isReused(bytes: Uint8Array): boolean;
}

/** Holds the buffers of one task, such as a request. Buffers that it never releases are left to the collector. */
export interface BufferOwner {
  /** Returns exactly this many bytes, which may hold earlier data. */
  allocate(sizeBytes: number): Uint8Array;
  /** Holds the buffer of another owner too. Returns false, and does nothing, if the bytes are not from this pool. */
  borrow(bytes: Uint8Array): boolean;
  /**
   * Holds a buffer from {@link allocate} that was transferred from another thread.
   *
   * @param giveBack Gets the buffer once all its holders have released it. Default: this pool reuses it.
   */
  adopt(bytes: Uint8Array, giveBack?: (buffer: ArrayBufferLike) => void): void;
  /** Whether it is the only holder of the buffer of these bytes, and holds it once. It may then transfer the buffer. */
  holdsAlone(bytes: Uint8Array): boolean;
  /** Releases all that it holds. No view of it may be used afterward. The owner itself can be used again. */
  release(): void;
}

/** The bytes that a {@link VerifyingReader} has read, and how many of them it has verified. */
export interface VerifiedRead {
  readonly bytes: Uint8Array;
  /** Size of the whole batches with a valid checksum at the start of the bytes. */
  readonly verifiedBytes: number;
}

/** Reads batches from the page cache and verifies them, both on another thread. */
export interface VerifyingReader {
  /** Smaller reads are cheaper on the event loop. */
  readonly bytesMin: number;
  /**
   * Reads a range that starts with a batch. Returns false if it declines. Otherwise `done` is called once,
   * asynchronously, with null unless the whole range was read.
   *
   * @param owner Provides the memory of the result, if the reader can use it.
   */
  read(
    file: DiskFile,
    position: number,
    sizeBytes: number,
    done: (result: VerifiedRead | null) => void,
    owner?: BufferOwner,
  ): boolean;
  /** Whether another thread has verified exactly these replicated batches, so that a follower need not. Optional. */
  hasVerified?(batches: Uint8Array): boolean;
}

/** Defines the batch format of the logs. */
export interface BatchFraming {
  /** Number of bytes that {@link frame} needs. */
  readonly headerBytes: number;
  /**
   * Parses the batch header at `position`. Returns null if it is incomplete or invalid. The batch itself may extend
   * past the end of `bytes`. Never throws.
   */
  frame(bytes: Uint8Array, position: number): BatchFrame | null;
  /** Whether a whole batch has a valid checksum. Never throws. */
  verify(batch: Uint8Array): boolean;
  /**
   * Derives the CRC-32C of all bytes of an intact batch from its header, so that the journal need not checksum a large
   * batch again. Optional.
   */
  checksum?(batch: Uint8Array): number;
  /**
   * Overwrites a header, so that it has these offsets and this epoch and spans all of `batch`, but keeps the stored
   * checksum. Optional: it lets a repair establish that corrupt bytes were exactly one batch.
   */
  stamp?(batch: Uint8Array, frame: Pick<BatchFrame, "baseOffset" | "lastOffset" | "leaderEpoch">): void;
  /**
   * Whether an intact batch from another replica is the one that was corrupted, given that it has the same offsets,
   * leader epoch and size. Default: true. Throws only what `corrupt` throws.
   *
   * @param corrupt Reads the corrupt bytes. Those that cannot be read are zero.
   */
  isCopyOf?(batch: Uint8Array, corrupt: () => Uint8Array): boolean;
  /**
   * Splits an empty batch: returns an empty batch for its offsets from `offset` on, or null if it has records.
   * Compaction leaves empty batches for removed records, and their boundaries can differ between replicas. Never
   * throws.
   */
  remainder(batch: Uint8Array, offset: number): Uint8Array | null;
}

/** Wall clock, used for segment ages and to space early checkpoints. Consistency does not depend on it. */
export interface WallClock {
  /** Milliseconds since the Unix epoch. */
  nowMs(): number;
}

/** Timers of the owner's event loop. */
export interface Timers {
  /** Calls back once after `delayMs`; 0 means on a later turn. */
  set(delayMs: number, callback: () => void): TimerHandle;
}

/** A pending timer, as {@link Timers.set} returns it. */
export interface TimerHandle {
  /** Keeps the timer from calling back. */
  cancel(): void;
}

/**
 * Calls back once, asynchronously, after all work that is ready in this event loop turn (like `setImmediate`). This
 * lets all appends of one turn form one group.
 */
export type Defer = (callback: () => void) => void;

/** Receives log messages for the operator: a human-readable `message` and structured `fields`. */
export type EventLog = (
  level: "info" | "warn" | "error",
  message: string,
  fields?: Readonly<Record<string, string | number>>,
) => void;

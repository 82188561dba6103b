/**
 * Reuses the memory into which snapshots are read. V8 counts buffers toward its heap limit, so with a new one for each
 * chunk it would mark the whole heap, which holds the application's state, after every few dozen megabytes.
 */

/** Fits a chunk of 1 MiB with the checksums of its blocks. */
const BUFFER_BYTES = 1024 * 1024 + 64;
const FREE_COUNT_MAX = 4;

/** Shared by all nodes in the process. */
const free: ArrayBuffer[] = [];
const lent = new WeakSet<ArrayBufferLike>();

/** Returns uninitialized memory. If it is never recycled, it is collected like any other buffer. */
export function allocateReadBuffer(sizeBytes: number): Buffer {
  if (sizeBytes > BUFFER_BYTES || sizeBytes < BUFFER_BYTES / 2) return Buffer.allocUnsafe(sizeBytes);
  const memory = free.pop() ?? new ArrayBuffer(BUFFER_BYTES);
  lent.add(memory);
  return Buffer.from(memory, 0, sizeBytes);
}

/**
 * Takes back the memory of which `bytes` is a view, if it is from {@link allocateReadBuffer}. All its views become
 * empty, so a mistaken later use cannot see the bytes of another read.
 */
export function recycleReadBuffer({ buffer }: Uint8Array): void {
  if (lent.delete(buffer) && free.length < FREE_COUNT_MAX) free.push((buffer as ArrayBuffer).transferToFixedLength());
}

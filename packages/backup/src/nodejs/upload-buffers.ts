/*
 * Memory for the bytes of an object, from their read until the end of its upload.
 *
 * A buffer has one owner at a time: this pool, the reader that fills it, or the store's thread, to which it is
 * transferred and which transfers it back. A buffer that is never released is simply garbage. Shared memory would avoid
 * the transfers, but V8 copies from it several times more slowly, which the checksums do, and it cannot be freed on
 * demand. By default, V8 counts a transferred buffer like a new one, and starts a full collection whenever those of a
 * thread have grown by 64 MiB. That still happens when several uploads end together.
 */
import { MessageChannel } from "node:worker_threads";

/** The sizes of reused buffers are the powers of two in this range. */
export const BUFFER_BYTES = { min: 16 * 1024, max: 16 * 1024 * 1024 };
/** Enough for three segments. */
export const FREE_BYTES_MAX = 112 * 1024 * 1024;
/** A buffer is freed after one to two such intervals without use. It exceeds the default interval between rounds. */
export const TRIM_INTERVAL_MS = 30_000;
const POISON = 0xdb;

export class UploadBuffers {
  /** By size. The last one is used next, so that a small load leaves the others to be freed. */
  readonly #free = new Map<number, { readonly buffer: ArrayBuffer; readonly trims: number }[]>();
  #freeBytes = 0;
  #trims = 0;
  #timer: NodeJS.Timeout | null = null;

  /** See `ObjectStore.allocate`. */
  allocate(sizeBytes: number): Uint8Array {
    const capacity = 2 ** Math.ceil(Math.log2(sizeBytes));
    if (!isReusable(capacity)) return new Uint8Array(sizeBytes);
    const buffer = this.#free.get(capacity)?.pop()?.buffer;
    if (buffer !== undefined) this.#freeBytes -= capacity;
    return new Uint8Array(buffer ?? new ArrayBuffer(capacity), 0, sizeBytes);
  }

  /** Takes ownership of a buffer. */
  release(buffer: ArrayBuffer): void {
    const { byteLength } = buffer;
    if (!isReusable(byteLength)) return;
    const bytes = new Uint8Array(buffer);
    SIMULATION: bytes.fill(POISON);
    if (this.#freeBytes + byteLength > FREE_BYTES_MAX) return free([buffer]);
    if (!this.#free.has(byteLength)) this.#free.set(byteLength, []);
    this.#free.get(byteLength)!.push({ buffer, trims: this.#trims });
    this.#freeBytes += byteLength;
    this.#timer ??= setInterval(() => this.#freeReleasedBefore(this.#trims++), TRIM_INTERVAL_MS).unref();
  }

  /** Frees all buffers that are not in use. */
  clear(): void {
    this.#freeReleasedBefore(Number.POSITIVE_INFINITY);
  }

  #freeReleasedBefore(trims: number): void {
    for (const [sizeBytes, entries] of this.#free) {
      const unused = entries.splice(0, entries.findLastIndex((entry) => entry.trims < trims) + 1);
      this.#freeBytes -= unused.length * sizeBytes;
      if (unused.length > 0) free(unused.map(({ buffer }) => buffer));
    }
    if (this.#freeBytes > 0 || this.#timer === null) return;
    clearInterval(this.#timer);
    this.#timer = null;
  }
}

export function isReusable(sizeBytes: number): boolean {
  return sizeBytes >= BUFFER_BYTES.min && sizeBytes <= BUFFER_BYTES.max && (sizeBytes & (sizeBytes - 1)) === 0;
}

/** Frees buffers by discarding a message that owns them. An idle node may not collect garbage for a long time. */
function free(buffers: ArrayBuffer[]): void {
  const { port1, port2 } = new MessageChannel();
  port1.postMessage(null, buffers);
  port2.close();
}

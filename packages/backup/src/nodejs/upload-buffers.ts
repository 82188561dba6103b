/*
 * Memory for the bytes of an object, from their read until the end of its upload.
 *
 * V8 starts a full collection whenever the array buffers of a thread have grown by 64 MiB. A busy node assembles one
 * object of 32 MiB and uploads two, which would cause about one collection per object on each of the two threads.
 * V8 does not count shared memory, but then frees it late, so there is one buffer whose blocks are reused.
 */

export const BLOCK_BYTES = 512 * 1024;
/** Enough for three segments. The operating system provides the pages only when they are first used. */
export const BLOCKS_MAX = 224;

export class UploadBuffers {
  #memory: SharedArrayBuffer | null = null;
  /** The last one is used next, so that a small load touches few pages. */
  readonly #free = Array.from({ length: BLOCKS_MAX }, (_, index) => BLOCKS_MAX - 1 - index);
  /** Reclaims the chunks that are never uploaded, for example because their round has failed. */
  readonly #held = new FinalizationRegistry<number>((block) => this.#free.push(block));

  /** See `ObjectStore.hold`. Returns null if the bytes would fill less than half a block, or too few are free. */
  hold(bytes: Uint8Array): Uint8Array[] | null {
    const count = Math.ceil(bytes.length / BLOCK_BYTES);
    if (bytes.length < BLOCK_BYTES / 2 || count > this.#free.length) return null;
    this.#memory ??= new SharedArrayBuffer(BLOCKS_MAX * BLOCK_BYTES);
    const memory = this.#memory;
    return Array.from({ length: count }, (_, index) => {
      const part = bytes.subarray(index * BLOCK_BYTES, (index + 1) * BLOCK_BYTES);
      const block = this.#free.pop()!;
      const chunk = new Uint8Array(memory, block * BLOCK_BYTES, part.length);
      chunk.set(part);
      this.#held.register(chunk, block, chunk);
      return chunk;
    });
  }

  /** Reuses the blocks of the chunks that came from {@link hold}. No thread may read them afterward. */
  release(chunks: readonly Uint8Array[]): void {
    for (const chunk of chunks) if (this.#held.unregister(chunk)) this.#free.push(chunk.byteOffset / BLOCK_BYTES);
  }
}

import type { BatchFrame, BatchFraming } from "../ports.ts";
import type { PooledFile } from "./file-pool.ts";

const CHUNK_BYTES = 8192;

/**
 * Reads batch headers at arbitrary positions of a segment, in chunks. {@link start} discards the cached chunk, because
 * the segment may have changed.
 */
export class BatchWalk {
  readonly #framing: BatchFraming;
  readonly #chunk: Uint8Array;
  #file: PooledFile | null = null;
  #sizeBytes = 0;
  #from = 0;
  #to = 0;

  constructor(framing: BatchFraming) {
    this.#framing = framing;
    this.#chunk = new Uint8Array(Math.max(CHUNK_BYTES, framing.headerBytes));
  }

  /** @param sizeBytes Length of the valid part of the file. */
  start(file: PooledFile, sizeBytes: number): void {
    this.#file = file;
    this.#sizeBytes = sizeBytes;
    this.#from = 0;
    this.#to = 0;
  }

  /** Returns the batch header at `position`, or null if it is invalid or the batch extends past the end. */
  frameAt(position: number): BatchFrame | null {
    const end = position + this.#framing.headerBytes;
    if (position < 0 || end > this.#sizeBytes) return null;
    if (position < this.#from || end > this.#to) {
      const wanted = Math.min(this.#chunk.length, this.#sizeBytes - position);
      this.#from = position;
      this.#to = position + this.#file!.handle.read(this.#chunk.subarray(0, wanted), position);
      if (end > this.#to) return null;
    }
    const frame = this.#framing.frame(this.#chunk, position - this.#from);
    return frame && position + frame.sizeBytes <= this.#sizeBytes ? frame : null;
  }
}

import type { WindowReader } from "../journal/window-reader.ts";
import type { BatchFrame, BatchFraming } from "../ports.ts";

/** Reads batches from a segment file that may be corrupt. */
export class BatchSearch {
  readonly #reader: WindowReader;
  readonly #framing: BatchFraming;

  constructor(reader: WindowReader, framing: BatchFraming) {
    this.#reader = reader;
    this.#framing = framing;
  }

  get sizeBytes(): number {
    return this.#reader.sizeBytes;
  }

  /** Returns the header at `position`, or null if it is invalid or its batch extends past the end of the file. */
  frameAt(position: number): BatchFrame | null {
    const header = this.#reader.peek(position, this.#framing.headerBytes);
    const frame = header && this.#framing.frame(header, 0);
    return frame && position + frame.sizeBytes <= this.sizeBytes ? frame : null;
  }

  /** Returns the bytes of a batch found by {@link frameAt}. They are valid until the next call of any method. */
  bytesAt(position: number, frame: BatchFrame): Uint8Array | null {
    return this.#reader.peek(position, frame.sizeBytes);
  }

  /**
   * Finds the first intact batch after `position` with a base offset in `[offsets.from, offsets.to)`. Tries every byte
   * position, because the preceding size fields cannot be trusted.
   */
  next(position: number, offsets: { readonly from: number; readonly to: number }): number | null {
    const last = this.sizeBytes - this.#framing.headerBytes;
    for (let at = position + 1; at <= last; at++) {
      const frame = this.frameAt(at);
      if (!frame || frame.baseOffset < offsets.from || frame.baseOffset >= offsets.to) continue;
      const bytes = this.bytesAt(at, frame);
      if (bytes && this.#framing.verify(bytes)) return at;
    }
    return null;
  }
}

const LENGTH_BYTES = 4;

/** No broker sends a response this large. A larger length indicates another protocol, such as TLS or HTTP. */
const FRAME_BYTES_MAX = 1024 * 1024 * 1024;

/**
 * Splits a byte stream into length-prefixed frames. Chunks of a large frame are concatenated only once it is complete.
 */
export class FrameReader {
  #chunks: Uint8Array[] = [];
  #bytes = 0;

  /**
   * Returns the completed frames without their length prefixes.
   *
   * @throws RangeError if a length is invalid.
   */
  push(chunk: Uint8Array): Uint8Array[] {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    const frames: Uint8Array[] = [];
    for (
      let length = this.#length();
      length !== null && this.#bytes >= LENGTH_BYTES + length;
      length = this.#length()
    ) {
      const all = this.#joined();
      frames.push(all.subarray(LENGTH_BYTES, LENGTH_BYTES + length));
      const rest = all.subarray(LENGTH_BYTES + length);
      this.#chunks = [rest];
      this.#bytes = rest.length;
    }
    return frames;
  }

  /** Returns the length of the next frame, or null if it has not arrived yet. */
  #length(): number | null {
    if (this.#bytes < LENGTH_BYTES) return null;
    const first = this.#chunks[0]!.length >= LENGTH_BYTES ? this.#chunks[0]! : this.#joined();
    const length = new DataView(first.buffer, first.byteOffset).getUint32(0);
    if (length > FRAME_BYTES_MAX) throw new RangeError(`response size of ${length} bytes`);
    return length;
  }

  #joined(): Uint8Array {
    if (this.#chunks.length > 1) this.#chunks = [Buffer.concat(this.#chunks)];
    return this.#chunks[0]!;
  }
}

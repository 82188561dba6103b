const LENGTH_BYTES = 4;
const FRAME_BYTES_MAX = 128 * 1024 * 1024;

/** Reassembles response frames from arbitrarily fragmented bytes. */
export class ResponseFrames {
  readonly #onFrame: (frame: Uint8Array) => void;
  #chunks: Uint8Array[] = [];
  /** Number of bytes that must still arrive to complete the next length prefix or frame. */
  #missingBytes = LENGTH_BYTES;

  /** `onFrame` receives the bytes after the length prefix and may retain them. */
  constructor(onFrame: (frame: Uint8Array) => void) {
    this.#onFrame = onFrame;
  }

  /**
   * Takes ownership of `bytes`, which the caller must not modify afterwards.
   *
   * @throws RangeError if a length is invalid, after which the stream cannot be parsed.
   */
  push(bytes: Uint8Array): void {
    this.#chunks.push(bytes);
    this.#missingBytes -= bytes.length;
    while (this.#missingBytes <= 0) {
      const all = this.#chunks.length === 1 ? this.#chunks[0]! : Buffer.concat(this.#chunks);
      const end = LENGTH_BYTES + lengthAt(all);
      const isComplete = end <= all.length;
      this.#chunks = end === all.length ? [] : [all.subarray(isComplete ? end : 0)];
      this.#missingBytes = end - all.length + (isComplete ? LENGTH_BYTES : 0);
      if (isComplete) this.#onFrame(all.subarray(LENGTH_BYTES, end));
    }
  }
}

function lengthAt(bytes: Uint8Array): number {
  const length = (bytes[0]! << 24) | (bytes[1]! << 16) | (bytes[2]! << 8) | bytes[3]!;
  if (length < LENGTH_BYTES || length > FRAME_BYTES_MAX)
    throw new RangeError(`invalid response length: ${length} bytes`);
  return length;
}

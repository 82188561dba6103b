import { LENGTH_FIELD_BYTES } from "@chronik/transport-tcp/internal";

/** Copying and verifying a smaller frame costs the event loop less than the transfer of a buffer. */
export const COLLECTED_BYTES_MIN: number = 32 * 1024;
/** Bounds what a length field can make the thread allocate. The event loop knows the real limit of the connection. */
export const COLLECTED_BYTES_MAX: number = 4 * 1024 * 1024;

export interface FrameCollectorOptions {
  readonly allocate: (sizeBytes: number) => Uint8Array;
  /** Receives a whole frame, including its length field, in the memory from `allocate`. */
  readonly onFrame: (frame: Uint8Array) => void;
  /** Receives all other bytes. They are valid only during the call. */
  readonly onBytes: (bytes: Uint8Array) => void;
}

/**
 * Collects each large frame of a peer connection in a buffer of its own, and passes all other bytes through. The output
 * is the same stream of bytes, so the event loop still checks every frame, and it is always safe not to collect one.
 */
export class FrameCollector {
  readonly #options: FrameCollectorOptions;
  #frame: Uint8Array | null = null;
  /** Bytes that remain of the current frame. */
  #leftBytes = 0;
  /** The part of a length field that has been passed through. */
  #length = 0;
  #lengthBytes = 0;
  /** The first frame is the handshake. The event loop must see its start at once to reject a foreign protocol. */
  #isFirst = true;

  constructor(options: FrameCollectorOptions) {
    this.#options = options;
  }

  /** The unfilled part of the collected frame. Bytes that are read into its start are not copied. */
  get receiveBuffer(): Uint8Array | null {
    return this.#frame?.subarray(this.#frame.length - this.#leftBytes) ?? null;
  }

  push(bytes: Uint8Array): void {
    let passedFrom = 0;
    for (let at = 0; at < bytes.length;) {
      if (this.#leftBytes > 0) {
        const part = bytes.subarray(at, at + this.#leftBytes);
        at += part.length;
        if (this.#frame !== null) passedFrom = at;
        this.#consume(part);
        continue;
      }
      const sizeBytes = this.#collectedSizeAt(bytes, at);
      if (sizeBytes === null) {
        this.#passLength(bytes[at++]!);
        continue;
      }
      if (at > passedFrom) this.#options.onBytes(bytes.subarray(passedFrom, at));
      this.#frame = this.#options.allocate(sizeBytes);
      this.#leftBytes = sizeBytes;
    }
    if (bytes.length > passedFrom) this.#options.onBytes(bytes.subarray(passedFrom));
  }

  /** Passes on the part of a frame that has arrived, and stops collecting that frame. */
  flush(): void {
    const frame = this.#frame;
    this.#frame = null;
    if (frame !== null) this.#options.onBytes(frame.subarray(0, frame.length - this.#leftBytes));
  }

  /** Returns the size of the frame that starts here, or null if no frame that should be collected does. */
  #collectedSizeAt(bytes: Uint8Array, at: number): number | null {
    if (this.#isFirst || this.#lengthBytes > 0 || bytes.length - at < LENGTH_FIELD_BYTES) return null;
    let length = 0;
    for (let index = 0; index < LENGTH_FIELD_BYTES; index++) length = length * 256 + bytes[at + index]!;
    const sizeBytes = LENGTH_FIELD_BYTES + length;
    return sizeBytes >= COLLECTED_BYTES_MIN && sizeBytes <= COLLECTED_BYTES_MAX ? sizeBytes : null;
  }

  #passLength(byte: number): void {
    this.#length = this.#length * 256 + byte;
    if (++this.#lengthBytes < LENGTH_FIELD_BYTES) return;
    this.#leftBytes = this.#length;
    this.#length = 0;
    this.#lengthBytes = 0;
    this.#isFirst = false;
  }

  #consume(part: Uint8Array): void {
    const frame = this.#frame;
    if (frame !== null) {
      const filledBytes = frame.length - this.#leftBytes;
      const isInPlace = part.buffer === frame.buffer && part.byteOffset === frame.byteOffset + filledBytes;
      if (!isInPlace) frame.set(part, filledBytes);
    }
    this.#leftBytes -= part.length;
    if (frame === null || this.#leftBytes > 0) return;
    this.#frame = null;
    this.#options.onFrame(frame);
  }
}

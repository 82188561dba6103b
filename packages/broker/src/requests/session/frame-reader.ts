import { foreignProtocol } from "./foreign-protocol.ts";

/** Size of the length prefix of a frame. */
export const LENGTH_BYTES = 4;
/**
 * The first bytes of TLS and HTTP decode to at least this length. If the size limit allows such requests, only the
 * first frame is checked against it.
 */
const FOREIGN_BYTES_MIN = 0x1603_0000;
/** Frames of this size need more than one socket read and get their buffer before they are complete. */
const LARGE_FRAME_BYTES = 64 * 1024;
/** That buffer is at most this many times the size of the bytes received. */
const AHEAD_MAX = 16;

/** The connection's byte stream is invalid. */
export class FrameError extends Error {
  override readonly name = "FrameError";
  readonly code = "INVALID_FRAME";
  readonly retriable = false;
}

/**
 * Splits a byte stream into Kafka frames: a four-byte length, then that many bytes.
 *
 * A frame that arrives in one read is a view of that read. Otherwise it is copied once: a small frame when it is
 * complete, a large one incrementally, because copying 100 MB at once takes 80 ms. Allocation is proportional to the
 * bytes received, not to the announced length.
 */
export class FrameReader {
  readonly #frameBytesMax: number;
  readonly #allocate: (sizeBytes: number) => Uint8Array;
  #pieces: Uint8Array[] = [];
  /** The buffer of a large frame, including its length. If set, it holds all buffered bytes. */
  #large: Uint8Array | null = null;
  #buffered = 0;
  /** Whether a frame has been read, which shows that the client speaks the Kafka protocol. */
  #hasRead = false;
  /** The frame size limit until the client has authenticated. */
  unauthenticatedBytesMax = Number.POSITIVE_INFINITY;

  /** @param allocate Returns a buffer of the given size, which may be uninitialized. */
  constructor(frameBytesMax: number, allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes)) {
    this.#frameBytesMax = frameBytesMax;
    this.#allocate = allocate;
  }

  /** Bytes received of an incomplete frame. */
  get bufferedBytes(): number {
    return this.#buffered;
  }

  /** The unfilled part of a large frame. Data read directly into its start is not copied. */
  get receiveBuffer(): Uint8Array | null {
    return this.#large?.subarray(this.#buffered) ?? null;
  }

  /**
   * Consumes received bytes and calls `onFrame` for each frame, without its length. Throws {@link FrameError} if a
   * length is out of range.
   */
  push(bytes: Uint8Array, onFrame: (frame: Uint8Array) => void): void {
    let rest = bytes;
    if (this.#buffered > 0) {
      const wanted = this.#missingBytes();
      if (rest.byteLength < wanted) return this.#keep(rest);
      this.#keep(rest.subarray(0, wanted));
      rest = rest.subarray(wanted);
      if (this.#buffered > LENGTH_BYTES || this.#missingBytes() === 0) onFrame(this.#take());
      // Only the length is complete; continue with the frame.
      else return this.push(rest, onFrame);
    }
    while (rest.byteLength >= LENGTH_BYTES) {
      const end = LENGTH_BYTES + this.#lengthAt(rest);
      if (rest.byteLength < end) break;
      onFrame(rest.subarray(LENGTH_BYTES, end));
      this.#hasRead = true;
      if (end === rest.byteLength) return;
      rest = rest.subarray(end);
    }
    if (rest.byteLength > 0) this.#keep(rest);
  }

  /** Bytes needed to complete the length or, after that, the frame. */
  #missingBytes(): number {
    if (this.#buffered < LENGTH_BYTES) return LENGTH_BYTES - this.#buffered;
    return LENGTH_BYTES + this.#lengthAt(this.#head()) - this.#buffered;
  }

  /** Returns the first piece, merged if necessary to contain the whole length. */
  #head(): Uint8Array {
    if (this.#large !== null) return this.#large;
    if (this.#pieces[0]!.byteLength < LENGTH_BYTES) this.#pieces = [this.#join(this.#buffered)];
    return this.#pieces[0]!;
  }

  #keep(piece: Uint8Array): void {
    if (piece.byteLength === 0) return;
    if (this.#large === null) this.#pieces.push(piece);
    else if (!liesAt(piece, this.#large, this.#buffered)) this.#large.set(piece, this.#buffered);
    this.#buffered += piece.byteLength;
    if (this.#large !== null || this.#buffered < LENGTH_BYTES) return;
    const frameBytes = LENGTH_BYTES + this.#lengthAt(this.#head());
    if (frameBytes < LARGE_FRAME_BYTES || frameBytes > this.#buffered * AHEAD_MAX) return;
    this.#large = this.#join(frameBytes);
    this.#pieces = [];
  }

  #take(): Uint8Array {
    const whole = this.#large ?? (this.#pieces.length === 1 ? this.#pieces[0]! : this.#join(this.#buffered));
    this.#large = null;
    this.#pieces = [];
    this.#buffered = 0;
    this.#hasRead = true;
    return whole.subarray(LENGTH_BYTES);
  }

  #lengthAt(bytes: Uint8Array): number {
    const length = this.#announcedAt(bytes);
    if (length <= this.unauthenticatedBytesMax) return length;
    const limit = `sasl.server.max.receive.size is ${this.unauthenticatedBytesMax}`;
    throw new FrameError(`the request has ${length} bytes, and the client has not authenticated; ${limit}`);
  }

  #announcedAt(bytes: Uint8Array): number {
    const length = (bytes[0]! << 24) | (bytes[1]! << 16) | (bytes[2]! << 8) | bytes[3]!;
    if (length >= 0 && length <= this.#frameBytesMax && (length < FOREIGN_BYTES_MIN || this.#hasRead)) return length;
    const foreign = this.#hasRead ? null : foreignProtocol(bytes);
    if (foreign !== null) throw new FrameError(foreign);
    if (length < 0 || length > this.#frameBytesMax) {
      throw new FrameError(`the request has ${length} bytes; socket.request.max.bytes is ${this.#frameBytesMax}`);
    }
    return length;
  }

  /** Concatenates the pieces into a buffer of `totalBytes`. */
  #join(totalBytes: number): Uint8Array {
    const whole = this.#allocate(totalBytes);
    let position = 0;
    for (const piece of this.#pieces) {
      whole.set(piece, position);
      position += piece.byteLength;
    }
    return whole;
  }
}

function liesAt(piece: Uint8Array, whole: Uint8Array, position: number): boolean {
  return piece.buffer === whole.buffer && piece.byteOffset === whole.byteOffset + position;
}

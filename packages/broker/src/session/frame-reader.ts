import { foreignProtocol } from "./foreign-protocol.ts";

/** Of the length before each frame. */
export const LENGTH_BYTES = 4;
/** What the first bytes of other protocols would be the length of is never less. Where requests may be so large, only the first one is judged by it. */
const FOREIGN_BYTES_MIN = 0x1603_0000;
/** From this size on a frame gets its buffer before it is whole: it is more than one read of a socket brings. */
const LARGE_FRAME_BYTES = 64 * 1024;
/** That is so many times as much as has arrived by then. */
const AHEAD_MAX = 16;

/** Why a connection's bytes cannot be understood any more. */
export class FrameError extends Error {
  override readonly name = "FrameError";
  readonly code = "INVALID_FRAME";
  readonly retriable = false;
}

/**
 * Cuts a byte stream into Kafka's frames: a four-byte length, then that many bytes.
 *
 * A frame that arrives in one piece is a view into that piece; one that arrives in several is copied together once: a small one when it
 * is complete, a large one as it comes, since to copy 100 MB at once takes 80 ms. What is allocated is in proportion to what has arrived, and not to
 * what has been announced.
 */
export class FrameReader {
  readonly #frameBytesMax: number;
  readonly #allocate: (sizeBytes: number) => Uint8Array;
  #pieces: Uint8Array[] = [];
  /** Of a large frame, its length included: what is buffered lies at its start, and in no piece. */
  #large: Uint8Array | null = null;
  #buffered = 0;
  /** The client has sent a frame, so it speaks Kafka's protocol. */
  #hasRead = false;
  /** The limit for clients that have to sign in, until they have. */
  strangerBytesMax = Number.POSITIVE_INFINITY;

  /** @param allocate A buffer of so many bytes, whose contents may be anything. */
  constructor(frameBytesMax: number, allocate = (sizeBytes: number): Uint8Array => new Uint8Array(sizeBytes)) {
    this.#frameBytesMax = frameBytesMax;
    this.#allocate = allocate;
  }

  /** What has arrived of a frame that is not whole. */
  get bufferedBytes(): number {
    return this.#buffered;
  }

  /** What is missing of a large frame: a piece that is read into its start is not copied. */
  get receiveBuffer(): Uint8Array | null {
    return this.#large?.subarray(this.#buffered) ?? null;
  }

  /** Takes bytes as they come. Calls `onFrame` for each frame, without its length. Throws {@link FrameError} on a length out of range. */
  push(bytes: Uint8Array, onFrame: (frame: Uint8Array) => void): void {
    let rest = bytes;
    if (this.#buffered > 0) {
      const wanted = this.#missingBytes();
      if (rest.byteLength < wanted) return this.#keep(rest);
      this.#keep(rest.subarray(0, wanted));
      rest = rest.subarray(wanted);
      if (this.#buffered > LENGTH_BYTES || this.#missingBytes() === 0) onFrame(this.#take());
      // Only the length was complete: go on with the frame itself.
      else return this.push(rest, onFrame);
    }
    while (rest.byteLength >= LENGTH_BYTES) {
      const end = LENGTH_BYTES + this.#lengthAt(rest);
      if (rest.byteLength < end) break;
      onFrame(rest.subarray(LENGTH_BYTES, end));
      rest = rest.subarray(end);
      this.#hasRead = true;
    }
    if (rest.byteLength > 0) this.#keep(rest);
  }

  /** Bytes until the length, or after that the frame, is complete. */
  #missingBytes(): number {
    if (this.#buffered < LENGTH_BYTES) return LENGTH_BYTES - this.#buffered;
    return LENGTH_BYTES + this.#lengthAt(this.#head()) - this.#buffered;
  }

  /** The first piece, made to hold the whole length. */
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
    if (length <= this.strangerBytesMax) return length;
    const limit = `sasl.server.max.receive.size is ${this.strangerBytesMax}`;
    throw new FrameError(`the request has ${length} bytes, and the client has not signed in; ${limit}`);
  }

  #announcedAt(bytes: Uint8Array): number {
    const length = new DataView(bytes.buffer, bytes.byteOffset, LENGTH_BYTES).getInt32(0);
    if (length >= 0 && length <= this.#frameBytesMax && (length < FOREIGN_BYTES_MIN || this.#hasRead)) return length;
    const foreign = this.#hasRead ? null : foreignProtocol(bytes);
    if (foreign !== null) throw new FrameError(foreign);
    if (length < 0 || length > this.#frameBytesMax) {
      throw new FrameError(`the request has ${length} bytes; socket.request.max.bytes is ${this.#frameBytesMax}`);
    }
    return length;
  }

  /** The pieces one after the other, in a buffer of so many bytes. */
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

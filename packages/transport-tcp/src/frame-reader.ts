/**
 * Splits a byte stream into frames.
 *
 * Invariants:
 * - A frame that lies within one chunk is delivered as views of that chunk, without copying.
 * - A frame that spans chunks gets its own buffer, allocated after its length has been checked against the limit.
 * - Neither is written to again, so the receiver owns the views. A view retains its whole chunk (one socket read, at
 *   most 64 KiB), so a receiver should copy a small one that it keeps for long.
 * - With {@link FrameReader.buffers}, a large frame gets a buffer from the pool, which the receiver may release. If its
 *   chunk is from the pool, it borrows that instead.
 * - Nothing is delivered after a violation or {@link FrameReader.stop}.
 */
import type { BufferOwner, Buffers } from "@chronik/wal";
import { TransportError } from "./errors.ts";
import { foreignProtocol } from "./foreign-protocol.ts";
import { HEADER_BYTES_MAX, LENGTH_FIELD_BYTES, PREAMBLE_BYTES } from "./frame.ts";

/** @param release Lets the memory of the frame be reused. Absent unless it is from the pool. */
export type OnFrame = (type: number, header: Uint8Array, payload: Uint8Array, release?: () => void) => void;

const NO_BYTES = Buffer.alloc(0);

function viewOf(bytes: Uint8Array, start: number, end: number): Uint8Array {
  return start === end ? NO_BYTES : bytes.subarray(start, end);
}

export class FrameReader {
  /** The largest frame accepted, preamble included. May be changed from within `onFrame`. */
  frameBytesMax: number;
  /** The memory for large frames. May be set from within `onFrame`. */
  buffers: Buffers | undefined;
  /** Holds `#body` if that is from the pool. */
  #owner: BufferOwner | undefined;
  readonly #onFrame: OnFrame;
  readonly #preamble = new Uint8Array(PREAMBLE_BYTES);
  #preambleFilled = 0;
  /** Header and payload of a frame that spans chunks. */
  #body: Uint8Array | null = null;
  #bodyFilled = 0;
  #stopped = false;
  /** Whether a valid frame has arrived, which proves that the other side speaks this protocol. */
  #hasRead = false;

  constructor(options: { frameBytesMax: number; onFrame: OnFrame }) {
    this.frameBytesMax = options.frameBytesMax;
    this.#onFrame = options.onFrame;
  }

  /** The unfilled part of a frame that spans chunks. A chunk read directly into its start is not copied. */
  get receiveBuffer(): Uint8Array | null {
    return this.#body?.subarray(this.#bodyFilled) ?? null;
  }

  /**
   * Takes ownership of `chunk`, unless it is transient. Returns an error if the stream is invalid; the connection must
   * then be closed.
   */
  push(chunk: Uint8Array, isTransient = false): TransportError | null {
    let offset = 0;
    while (offset < chunk.byteLength && !this.#stopped) {
      if (this.#body !== null) {
        offset += this.#fillBody(this.#body, chunk, offset);
        continue;
      }
      offset += this.#fillPreamble(chunk, offset);
      const violation = this.#violation();
      if (violation !== null) {
        this.stop();
        return violation;
      }
      if (this.#preambleFilled === PREAMBLE_BYTES) offset += this.#startBody(chunk, offset, isTransient);
    }
    return null;
  }

  stop(): void {
    this.#stopped = true;
    this.#body = null;
  }

  #fillPreamble(chunk: Uint8Array, offset: number): number {
    const count = Math.min(PREAMBLE_BYTES - this.#preambleFilled, chunk.byteLength - offset);
    for (let i = 0; i < count; i++) this.#preamble[this.#preambleFilled + i] = chunk[offset + i]!;
    this.#preambleFilled += count;
    return count;
  }

  /** Checks as soon as the length is known, so that a foreign protocol is rejected on its first bytes. */
  #violation(): TransportError | null {
    if (this.#preambleFilled < LENGTH_FIELD_BYTES) return null;
    const byteCount = PREAMBLE_BYTES + this.#bodyByteCount();
    if (byteCount < PREAMBLE_BYTES || byteCount > this.frameBytesMax) {
      return this.#invalidFrame(`frame of ${byteCount} bytes; the limit is ${this.frameBytesMax}`);
    }
    if (this.#preambleFilled < PREAMBLE_BYTES) return null;
    const headerByteCount = this.#headerByteCount();
    if (headerByteCount > this.#bodyByteCount() || headerByteCount > HEADER_BYTES_MAX) {
      return this.#invalidFrame(`header of ${headerByteCount} bytes in a frame of ${byteCount}`);
    }
    return null;
  }

  #invalidFrame(why: string): TransportError {
    const bytes = this.#preamble.subarray(0, this.#preambleFilled);
    return new TransportError("protocolViolation", (this.#hasRead ? null : foreignProtocol(bytes)) ?? why);
  }

  /**
   * Called when the preamble is complete. Delivers the body if it can stay in the chunk, and otherwise allocates it.
   */
  #startBody(chunk: Uint8Array, offset: number, isTransient: boolean): number {
    const byteCount = this.#bodyByteCount();
    const pool = this.buffers !== undefined && byteCount >= this.buffers.bytesMin ? this.buffers : undefined;
    if (byteCount === 0 || (chunk.byteLength - offset >= byteCount && !isTransient && pool === undefined)) {
      this.#deliver(chunk, offset);
      return byteCount;
    }
    const owner = pool?.owner();
    if (chunk.byteLength - offset >= byteCount && owner?.borrow(chunk) === true) {
      this.#deliver(chunk, offset, () => owner.release());
      return byteCount;
    }
    this.#owner = owner;
    this.#body = owner?.allocate(byteCount) ?? Buffer.allocUnsafe(byteCount);
    this.#bodyFilled = 0;
    return 0;
  }

  #fillBody(body: Uint8Array, chunk: Uint8Array, offset: number): number {
    const count = Math.min(body.byteLength - this.#bodyFilled, chunk.byteLength - offset);
    const part = offset === 0 && count === chunk.byteLength ? chunk : chunk.subarray(offset, offset + count);
    const isInPlace = part.buffer === body.buffer && part.byteOffset === body.byteOffset + this.#bodyFilled;
    if (!isInPlace) body.set(part, this.#bodyFilled);
    this.#bodyFilled += count;
    if (this.#bodyFilled === body.byteLength) {
      this.#body = null;
      const owner = this.#owner;
      this.#owner = undefined;
      this.#deliver(body, 0, owner && (() => owner.release()));
    }
    return count;
  }

  /** Must be the last step for a frame, because the callback may stop the reader or change its limit. */
  #deliver(bytes: Uint8Array, start: number, release?: () => void): void {
    const split = start + this.#headerByteCount();
    const end = start + this.#bodyByteCount();
    this.#preambleFilled = 0;
    this.#hasRead = true;
    this.#onFrame(this.#preamble[4]!, viewOf(bytes, start, split), viewOf(bytes, split, end), release);
  }

  #headerByteCount(): number {
    const p = this.#preamble;
    return (p[5]! << 16) | (p[6]! << 8) | p[7]!;
  }

  /** Size of header plus payload. Negative if the length field is too small. */
  #bodyByteCount(): number {
    const p = this.#preamble;
    const length = ((p[0]! << 24) | (p[1]! << 16) | (p[2]! << 8) | p[3]!) >>> 0;
    return length - (PREAMBLE_BYTES - LENGTH_FIELD_BYTES);
  }
}

import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { crc32 } from "node:zlib";
import { type BatchHeader, readBatchHeader, verifyBatchCrc } from "@chronik/kafka-protocol";

/** A complete, verified batch. */
export interface ReadBatch {
  readonly header: BatchHeader;
  /** Valid until the next one is read. */
  readonly bytes: Uint8Array;
}

/** Why reading stopped before the end of the file. */
export type BadEnd = "damaged" | "oldFormat";

const CHUNK_BYTES = 4 * 1024 * 1024;
/** Position of the magic byte, which is the same in all message formats. */
const MAGIC_AT = 16;
const LENGTH_AT = 8;
/** Position of the checksum in the old formats. */
const CHECKSUM_AT = 12;
const NOT_COUNTED_BYTES = 12;

/**
 * Iterates once over the batches of a segment file and verifies each. Closes the file when iteration ends for any
 * reason.
 */
export class SegmentReader implements Iterable<ReadBatch> {
  readonly sizeBytes: number;
  readonly #fd: number;
  #buffer: Buffer;
  /** File position of the buffer's start. `#filled` is the number of valid bytes in it. */
  #bufferAt = 0;
  #filled = 0;
  #position = 0;
  #badEnd: BadEnd | null = null;

  constructor(path: string) {
    this.#fd = openSync(path, "r");
    this.sizeBytes = fstatSync(this.#fd).size;
    this.#buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, this.sizeBytes));
  }

  /** File position at which the next batch is expected. */
  get position(): number {
    return this.#position;
  }

  /** Set when iteration ends. Null if the whole file was valid. */
  get badEnd(): BadEnd | null {
    return this.#badEnd;
  }

  *[Symbol.iterator](): Generator<ReadBatch, void> {
    try {
      for (let batch = this.#next(); batch !== null; batch = this.#next()) yield batch;
    } finally {
      closeSync(this.#fd);
    }
  }

  #next(): ReadBatch | null {
    if (this.#position >= this.sizeBytes) return null;
    const start = this.#peek(MAGIC_AT + 1);
    if (start === null) return this.#end("damaged");
    const batchBytes = start.readInt32BE(LENGTH_AT) + NOT_COUNTED_BYTES;
    const bytes = batchBytes > MAGIC_AT ? this.#peek(batchBytes) : null;
    if (bytes !== null && isOldFormat(bytes)) return this.#end("oldFormat");
    const read = bytes && readBatchHeader(bytes);
    if (!bytes || !read?.ok || !isPlausible(read.header) || !verifyBatchCrc(bytes)) return this.#end("damaged");
    this.#position += batchBytes;
    return { header: read.header, bytes };
  }

  #end(why: BadEnd): null {
    this.#badEnd = why;
    return null;
  }

  /** Returns the next `sizeBytes` bytes without consuming them, or null if the file is too short. */
  #peek(sizeBytes: number): Buffer | null {
    if (this.#position + sizeBytes > this.sizeBytes) return null;
    let at = this.#position - this.#bufferAt;
    if (at + sizeBytes > this.#filled) {
      this.#fill(sizeBytes);
      at = 0;
    }
    return at + sizeBytes > this.#filled ? null : this.#buffer.subarray(at, at + sizeBytes);
  }

  #fill(bytesMin: number): void {
    if (bytesMin > this.#buffer.length) this.#buffer = Buffer.allocUnsafe(bytesMin);
    this.#bufferAt = this.#position;
    this.#filled = 0;
    while (this.#filled < this.#buffer.length) {
      const space = this.#buffer.length - this.#filled;
      const count = readSync(this.#fd, this.#buffer, this.#filled, space, this.#bufferAt + this.#filled);
      if (count === 0) return;
      this.#filled += count;
    }
  }
}

/** Messages with magic 0 or 1 have their size at the same position as batches, but a CRC-32 before the magic byte. */
function isOldFormat(message: Buffer): boolean {
  const magic = message[MAGIC_AT]!;
  return (magic === 0 || magic === 1) && message.readUInt32BE(CHECKSUM_AT) === crc32(message.subarray(MAGIC_AT));
}

function isPlausible({ baseOffset, lastOffsetDelta }: BatchHeader): boolean {
  return baseOffset >= 0 && lastOffsetDelta >= 0;
}

/**
 * The format of a snapshot file. Its content is a sequence of framed values (see `values.ts`), cut into blocks of
 * 256 KiB. Each block, including the shorter last one, is followed by its CRC-32C. Offsets and sizes count only the
 * content, and no byte is restored or sent before its block has been verified.
 */
import { crc32c } from "@chronik/crc32c";
import type { StoredSnapshot } from "@chronik/raft-core";
import { RaftNodeError } from "../errors.ts";
import type { Files, FileWriter } from "../ports.ts";
import { decodeValue, type Encoded, framedBytes, framedEnd, PREFIX_BYTES, readFramed, writeFramed } from "../values.ts";

const BLOCK_BYTES = 256 * 1024;
const CHECKSUM_BYTES = 4;

/** Writes a snapshot file through one reused block. */
export class SnapshotWriter {
  readonly #name: string;
  readonly #file: FileWriter;
  readonly #block = Buffer.allocUnsafeSlow(BLOCK_BYTES + CHECKSUM_BYTES);
  #filled = 0;
  #flushedBytes = 0;

  private constructor(name: string, file: FileWriter) {
    this.#name = name;
    this.#file = file;
  }

  static async create(files: Files, name: string): Promise<SnapshotWriter> {
    return new SnapshotWriter(name, await files.create(name));
  }

  /** Adds a record. Returns a promise only if a block has to be written, which the caller must await. */
  addRecord(record: Encoded): Promise<void> | undefined {
    const sizeBytes = framedBytes(record);
    if (this.#filled + sizeBytes < BLOCK_BYTES) {
      this.#filled = writeFramed(this.#block, this.#filled, record);
      return undefined;
    }
    const framed = Buffer.allocUnsafe(sizeBytes);
    writeFramed(framed, 0, record);
    return this.addBytes(framed);
  }

  async addBytes(bytes: Uint8Array): Promise<void> {
    for (let at = 0; at < bytes.length;) {
      const part = bytes.subarray(at, at + BLOCK_BYTES - this.#filled);
      this.#block.set(part, this.#filled);
      this.#filled += part.length;
      at += part.length;
      if (this.#filled === BLOCK_BYTES) await this.#flush();
    }
  }

  /** Makes the snapshot durable. */
  async finish(): Promise<StoredSnapshot> {
    if (this.#filled > 0) await this.#flush();
    await this.#file.finish();
    return { name: this.#name, sizeBytes: this.#flushedBytes };
  }

  discard(): Promise<void> {
    return this.#file.discard();
  }

  async #flush(): Promise<void> {
    this.#block.writeUInt32BE(crc32c(this.#block.subarray(0, this.#filled)), this.#filled);
    await this.#file.write(this.#block.subarray(0, this.#filled + CHECKSUM_BYTES));
    this.#flushedBytes += this.#filled;
    this.#filled = 0;
  }
}

/** Reads and verifies a range of a snapshot's content. */
export async function readContent(
  files: Files,
  snapshot: StoredSnapshot,
  offset: number,
  sizeBytes: number,
): Promise<Buffer> {
  const parts: Buffer[] = [];
  const end = offset + sizeBytes;
  for (let start = offset - (offset % BLOCK_BYTES); start < end; start += BLOCK_BYTES) {
    const length = Math.min(BLOCK_BYTES, snapshot.sizeBytes - start);
    const position = (start / BLOCK_BYTES) * (BLOCK_BYTES + CHECKSUM_BYTES);
    const block = await files.read(snapshot.name, position, length + CHECKSUM_BYTES);
    if (block.length < length + CHECKSUM_BYTES || crc32c(block.subarray(0, length)) !== block.readUInt32BE(length)) {
      const range = `between bytes ${position} and ${position + length + CHECKSUM_BYTES}`;
      throw new RaftNodeError("storageFailed", `the snapshot file ${snapshot.name} is corrupt ${range}`);
    }
    parts.push(block.subarray(Math.max(0, offset - start), Math.min(length, end - start)));
  }
  return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
}

/** Decodes the records of a snapshot, whose content `read` returns. */
export async function* readRecords(
  totalBytes: number,
  read: (offset: number, sizeBytes: number) => Promise<Buffer>,
): AsyncGenerator<unknown> {
  let buffer: Buffer = Buffer.alloc(0);
  let position = 0;
  let offset = 0;
  while (position < buffer.length || offset < totalBytes) {
    const end = buffer.length - position < PREFIX_BYTES ? position + PREFIX_BYTES : framedEnd(buffer, position);
    if (end <= buffer.length) {
      yield decodeValue(readFramed(buffer, position));
      position = end;
      continue;
    }
    const sizeBytes = Math.min(Math.ceil((end - buffer.length) / BLOCK_BYTES) * BLOCK_BYTES, totalBytes - offset);
    if (sizeBytes === 0) throw new RaftNodeError("storageFailed", "a snapshot ends in the middle of a record");
    buffer = Buffer.concat([buffer.subarray(position), await read(offset, sizeBytes)]);
    position = 0;
    offset += sizeBytes;
  }
}

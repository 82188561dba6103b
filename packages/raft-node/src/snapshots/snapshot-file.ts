/**
 * The format of a snapshot file. Its content is a sequence of framed values (see `values.ts`), cut into blocks of
 * 256 KiB. Each block, including the shorter last one, is followed by its CRC-32C. Offsets and sizes count only the
 * content, and no byte is restored or sent before its block has been verified.
 */
import { crc32c } from "@chronik/crc32c";
import type { StoredSnapshot } from "@chronik/raft-core";
import { RaftNodeError } from "../errors.ts";
import type { Files, FileWriter } from "../ports.ts";
import { type Encoded, framedBytes, writeFramed } from "../values.ts";
import { awaitedLater } from "./awaited-later.ts";

export const BLOCK_BYTES = 256 * 1024;
const CHECKSUM_BYTES = 4;
const STORED_BLOCK_BYTES = BLOCK_BYTES + CHECKSUM_BYTES;
/** Number of blocks in one read or write of a long range. They are one chunk of a transfer. */
export const RUN_BLOCKS = 4;

/** Writes a snapshot file through one reused buffer. */
export class SnapshotWriter {
  readonly #name: string;
  readonly #file: FileWriter;
  /** Holds complete blocks with their checksums, and then the current block. */
  readonly #buffer = Buffer.allocUnsafeSlow(RUN_BLOCKS * STORED_BLOCK_BYTES);
  #blockStart = 0;
  #end = 0;
  #sealedBytes = 0;
  /** The write of the last chunk. */
  #writing = Promise.resolve();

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
    if (sizeBytes < this.#bytesLeftInBlock) {
      this.#end = writeFramed(this.#buffer, this.#end, record);
      return undefined;
    }
    const framed = Buffer.allocUnsafe(sizeBytes);
    writeFramed(framed, 0, record);
    return this.addBytes(framed);
  }

  async addBytes(bytes: Uint8Array): Promise<void> {
    for (let at = 0; at < bytes.length;) {
      const part = bytes.subarray(at, at + this.#bytesLeftInBlock);
      this.#buffer.set(part, this.#end);
      this.#end += part.length;
      at += part.length;
      if (this.#bytesLeftInBlock > 0) return;
      this.#seal();
      if (this.#end === this.#buffer.length || bytes.length - at < BLOCK_BYTES) await this.#flush();
    }
  }

  /**
   * Adds a chunk of a transfer in the background, so that the next one can be on its way meanwhile. The bytes must not
   * change. If the write fails, the next chunk or {@link finish} rejects.
   */
  async addChunk(bytes: Uint8Array): Promise<void> {
    await this.#writing;
    this.#writing = awaitedLater(this.addBytes(bytes));
  }

  /** Makes the snapshot durable. */
  async finish(): Promise<StoredSnapshot> {
    await this.#writing;
    if (this.#end > 0) {
      this.#seal();
      await this.#flush();
    }
    await this.#file.finish();
    return { name: this.#name, sizeBytes: this.#sealedBytes };
  }

  async discard(): Promise<void> {
    await Promise.allSettled([this.#writing]);
    await this.#file.discard();
  }

  get #bytesLeftInBlock(): number {
    return this.#blockStart + BLOCK_BYTES - this.#end;
  }

  #seal(): void {
    const block = this.#buffer.subarray(this.#blockStart, this.#end);
    this.#sealedBytes += block.length;
    this.#blockStart = this.#end = this.#buffer.writeUInt32BE(crc32c(block), this.#end);
  }

  async #flush(): Promise<void> {
    await this.#file.write(this.#buffer.subarray(0, this.#end));
    this.#blockStart = this.#end = 0;
  }
}

/** Reads and verifies a range of a snapshot's content. */
export async function readContent(
  files: Files,
  snapshot: StoredSnapshot,
  offset: number,
  sizeBytes: number,
): Promise<Buffer> {
  const skippedBytes = offset % BLOCK_BYTES;
  const start = offset - skippedBytes;
  const blocks = Math.ceil((skippedBytes + sizeBytes) / BLOCK_BYTES);
  const contentBytes = Math.min(blocks * BLOCK_BYTES, snapshot.sizeBytes - start);
  const position = (start / BLOCK_BYTES) * STORED_BLOCK_BYTES;
  const bytes = await files.read(snapshot.name, position, contentBytes + blocks * CHECKSUM_BYTES);
  for (let block = 0; block < blocks; block++) {
    const from = block * STORED_BLOCK_BYTES;
    const to = from + Math.min(BLOCK_BYTES, contentBytes - block * BLOCK_BYTES);
    if (bytes.length < to + CHECKSUM_BYTES || crc32c(bytes.subarray(from, to)) !== bytes.readUInt32BE(to)) {
      const range = `between bytes ${position + from} and ${position + to + CHECKSUM_BYTES}`;
      throw new RaftNodeError("storageFailed", `the snapshot file ${snapshot.name} is corrupt ${range}`);
    }
    // Closes the gaps that the checksums leave.
    if (block > 0) bytes.copyWithin(block * BLOCK_BYTES, from, to);
  }
  return bytes.subarray(skippedBytes, skippedBytes + sizeBytes);
}

/**
 * The format of a backup. Numbers are big-endian, and the checksum covers everything before it.
 *
 *     "chronik-raft-backup 1\n" | 6 size of the content | the content of a snapshot | 4 CRC-32
 */
import { crc32 } from "node:zlib";
import { decodeStoredSnapshot, type RaftLog } from "@chronik/raft-core";
import { RaftNodeError } from "./errors.ts";
import type { FileSnapshotStore } from "./snapshots/file-snapshot-store.ts";

const NAME = "chronik-raft-backup ";
const MAGIC = Buffer.from(`${NAME}1\n`);
const SIZE_BYTES = 6;
const CHECKSUM_BYTES = 4;
const CHUNK_BYTES = 1024 * 1024;

export interface BackupSource {
  readonly store: FileSnapshotStore;
  readonly log: RaftLog;
  /** Resolves once the log's snapshot is recent enough. */
  readonly prepare: () => Promise<unknown>;
}

export async function* streamBackup({ store, log, prepare }: BackupSource): AsyncGenerator<Buffer> {
  await prepare();
  const snapshot = decodeStoredSnapshot(log.snapshot()!);
  await using _pin = store.pin(snapshot);
  const start = Buffer.concat([MAGIC], MAGIC.length + SIZE_BYTES);
  start.writeUIntBE(snapshot.sizeBytes, MAGIC.length, SIZE_BYTES);
  let checksum = crc32(start);
  yield start;
  for (let offset = 0; offset < snapshot.sizeBytes; offset += CHUNK_BYTES) {
    const chunk = await store.read(snapshot, offset, Math.min(CHUNK_BYTES, snapshot.sizeBytes - offset));
    checksum = crc32(chunk, checksum);
    yield chunk;
  }
  const end = Buffer.alloc(CHECKSUM_BYTES);
  end.writeUInt32BE(checksum);
  yield end;
}

/** Reads the content of a backup. Nothing that it has returned is verified until {@link finish} has resolved. */
export class BackupReader {
  /** Bytes of the content that have not been read. */
  remaining = 0;
  readonly #chunks: AsyncIterator<Uint8Array> | Iterator<Uint8Array>;
  #buffered: Uint8Array = new Uint8Array(0);
  #checksum = 0;

  constructor(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>) {
    this.#chunks = Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  }

  async begin(): Promise<void> {
    const magic = await this.#take(MAGIC.length);
    if (!magic.equals(MAGIC)) {
      const isLater = magic.toString("latin1").startsWith(NAME);
      throw invalid(isLater ? "is from a later release" : "was not written by backup(), or is still compressed");
    }
    this.remaining = (await this.#exactly(SIZE_BYTES)).readUIntBE(0, SIZE_BYTES);
  }

  /** Reads this many bytes of the content, or by default a convenient number. */
  read(sizeBytes: number = Math.min(this.remaining, CHUNK_BYTES)): Promise<Buffer> {
    if (sizeBytes > this.remaining) throw invalid("is corrupt");
    this.remaining -= sizeBytes;
    return this.#exactly(sizeBytes);
  }

  async finish(): Promise<void> {
    const expected = this.#checksum;
    if ((await this.#exactly(CHECKSUM_BYTES)).readUInt32BE() !== expected) throw invalid("is corrupt");
    if ((await this.#take(1)).length > 0) throw invalid("is followed by other data");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#chunks.return?.();
  }

  async #exactly(sizeBytes: number): Promise<Buffer> {
    const bytes = await this.#take(sizeBytes);
    if (bytes.length < sizeBytes) throw invalid("is incomplete");
    return bytes;
  }

  /** Returns fewer bytes only at the end. */
  async #take(sizeBytes: number): Promise<Buffer> {
    const parts: Uint8Array[] = [];
    for (let missing = sizeBytes; missing > 0;) {
      if (this.#buffered.length === 0) {
        const { done, value } = await this.#chunks.next();
        if (done) break;
        if (!ArrayBuffer.isView(value)) throw new TypeError("backup must yield bytes; do not set an encoding");
        // The source may reuse its buffer.
        this.#buffered = Buffer.from(value);
      }
      const part = this.#buffered.subarray(0, missing);
      parts.push(part);
      this.#buffered = this.#buffered.subarray(part.length);
      missing -= part.length;
    }
    const bytes = Buffer.concat(parts);
    if (bytes.length > 0) this.#checksum = crc32(bytes, this.#checksum);
    return bytes;
  }
}

export function invalid(problem: string, cause?: unknown): RaftNodeError {
  return new RaftNodeError("backupInvalid", `the backup ${problem}`, { cause });
}

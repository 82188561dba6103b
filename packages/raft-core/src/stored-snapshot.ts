import { isCount } from "./arguments.ts";
import type { Snapshot } from "./entry.ts";
import { RaftError } from "./error.ts";

/** A snapshot whose bytes are in a `SnapshotStore`. The log holds only this reference, as the snapshot's `data`. */
export interface StoredSnapshot {
  /** Chosen by the store, which never uses a name twice: 1 to 255 printable ASCII characters. */
  readonly name: string;
  readonly sizeBytes: number;
}

/** A received part of a stored snapshot. */
export interface SnapshotChunk {
  /** Position of `data` in the snapshot. */
  readonly offset: number;
  readonly data: Uint8Array;
  /** Size of the whole snapshot. */
  readonly totalBytes: number;
}

const REFERENCE = /^stored (\d{1,16}) ([ -~]{1,255})$/;
const REFERENCE_BYTES_MAX = 279;

/**
 * Encodes a reference as the `data` of a {@link Snapshot}.
 *
 * @throws TypeError if the name or the size is invalid.
 */
export function encodeStoredSnapshot(stored: StoredSnapshot): Uint8Array {
  const text = `stored ${stored?.sizeBytes} ${stored?.name}`;
  if (typeof stored?.name !== "string" || !isCount(stored.sizeBytes) || !REFERENCE.test(text)) {
    throw new TypeError("a stored snapshot needs a name of 1 to 255 printable ASCII characters and a sizeBytes");
  }
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}

/**
 * Decodes the reference in a snapshot's `data`.
 *
 * @throws {RaftError} `RAFT_LOG_INVALID` if the snapshot holds its own bytes instead.
 */
export function decodeStoredSnapshot({ index, data }: Snapshot): StoredSnapshot {
  const stored = parseReference(data);
  if (stored !== undefined) return stored;
  throw new RaftError("RAFT_LOG_INVALID", `the snapshot at ${index} is in the log itself, not in a snapshot store`);
}

/** Returns the reference that the bytes encode, if any. */
export function parseReference(data: Uint8Array): StoredSnapshot | undefined {
  const match = data.length <= REFERENCE_BYTES_MAX ? REFERENCE.exec(String.fromCharCode(...data)) : null;
  return match === null ? undefined : { name: match[2]!, sizeBytes: Number(match[1]) };
}

/**
 * Returns a copy of the reference that a store has returned for the last chunk, and undefined for any other chunk.
 *
 * @throws TypeError if the reference is invalid or has another size than the leader's snapshot.
 */
export function completedBy(chunk: SnapshotChunk, result: unknown): StoredSnapshot | undefined {
  if (chunk.offset + chunk.data.length < chunk.totalBytes) return undefined;
  const stored = parseReference(encodeStoredSnapshot(result as StoredSnapshot))!;
  if (stored.sizeBytes === chunk.totalBytes) return stored;
  throw new TypeError(`the stored snapshot has ${stored.sizeBytes} bytes, but the leader's has ${chunk.totalBytes}`);
}

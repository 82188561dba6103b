/**
 * The stored format of a schedule topic. The key names one job, one repeating job or the outbox, so that compaction
 * keeps only its current state. A value starts with its type and the time at which it is due.
 *
 * The fields after a payload, and after the time of a taken id, are optional. Earlier releases do not write them, and
 * ignore them when they read.
 */
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  isControlBatch,
  Reader,
  type RecordHeader,
  Writer,
} from "@chronik/kafka-protocol";
import { concat } from "../peers/index.ts";
import type { RequestOrigin } from "../ports.ts";
import type { Repeat } from "./repeat.ts";

export const TYPES = {
  /** A job that is waiting. */
  job: 1,
  repeating: 2,
  /** The id of a delivered job, or a deduplication id that a job holds. It is due when the id becomes free. */
  takenId: 3,
  /** Batches for the target topic that may not have been appended yet. */
  outbox: 4,
} as const;

export type StoredType = (typeof TYPES)[keyof typeof TYPES];

/** The client that wrote a job. The job is delivered with its permissions. */
export interface Author extends RequestOrigin {
  readonly clientId: string;
  /** How often a SCRAM user of this name had been deleted when the job was written. */
  readonly deletionCount: number;
}

/** What the target topic receives. */
export interface Payload {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

export interface OutboxBatch {
  readonly partition: number;
  /** Complete, with its producer id and sequence number. */
  readonly bytes: Uint8Array;
}

export interface StoredJob {
  readonly type: typeof TYPES.job;
  readonly dueMs: number;
  /** How long the id stays taken after the delivery, or `UNTIL_FINISHED_MS`. */
  readonly dedupMs: number;
  readonly payload: Payload;
  /** Null for a job of an earlier release, or of the node itself. */
  readonly author: Author | null;
  /** Until when the job holds the deduplication id in its key; 0 if it holds none. */
  readonly dedupUntilMs: number;
}

export interface StoredRepeating {
  readonly type: typeof TYPES.repeating;
  readonly dueMs: number;
  readonly id: string;
  readonly repeat: Repeat;
  readonly payload: Payload;
  readonly author: Author | null;
  /** The time at which `dueMs` was computed, without time skipped by a test; 0 if unknown. */
  readonly computedAtMs: number;
}

export interface StoredOutbox {
  readonly type: typeof TYPES.outbox;
  /** The earliest due time of its records. */
  readonly dueMs: number;
  readonly batches: readonly OutboxBatch[];
}

export interface StoredTakenId {
  readonly type: typeof TYPES.takenId;
  readonly dueMs: number;
  /** For a job id that is held until its job has finished: how long it stays taken afterward if no worker frees it. */
  readonly keepMs?: number;
}

export type Stored = StoredJob | StoredRepeating | StoredOutbox | StoredTakenId;

export interface StoredRecord {
  readonly key: Uint8Array;
  /** Null for a tombstone. */
  readonly value: Uint8Array | null;
}

const SHARED_BYTES_MAX = 1024;

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const writer = new Writer();

export const KEYS = {
  job: (id: string): string => `job:${id}`,
  /** A job without an id. */
  anonymous: (offset: number): string => `offset:${offset}`,
  repeating: (id: string): string => `schedule:${id}`,
  /** How long a job holds its deduplication id. Such a job's id starts with `dedup:`, which no other key does. */
  holder: (jobId: string): string => jobId,
  outbox: "outbox",
  /** A tombstone that takes the offset and sequence number of a record that had no effect, and names its cause. */
  ignored: (offset: number, holderId = ""): string => `ignored:${offset}${holderId && `:${holderId}`}`,
  /** Like `ignored`, for a cancellation. If the key is in the backup of a deleted topic, its restore leaves that out. */
  notFound: (offset: number, key: string): string => `ignored:${offset}:${key}`,
} as const;

/** Returns the key that a cancellation did not find, or null if the record is of another kind. */
export function canceledKeyIn(key: string): string | null {
  return /^ignored:\d+:((?:job|schedule):.*)$/s.exec(key)?.[1] ?? null;
}

export function decodeText(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** Returns null for the key of anything but a job with an id. */
export function jobIdIn(key: string): string | null {
  return key.startsWith(KEYS.job("")) ? key.slice(KEYS.job("").length) : null;
}

export function textHeader(key: string, text: string): RecordHeader {
  return { key, value: encoder.encode(text) };
}

/** Returns the last value of a header of a stored payload. */
export function headerText({ headers }: Payload, name: string): string | null {
  const matches = ({ keyBytes }: RecordHeader) => keyBytes!.length === name.length && decodeText(keyBytes!) === name;
  const value = headers.findLast(matches)?.value;
  return value ? decodeText(value) : null;
}

/** A short array lives on the heap, whereas `TextEncoder` allocates a buffer outside of it for every key. */
export function encodeKey(key: string): Uint8Array {
  const bytes = new Uint8Array(key.length);
  for (let at = 0; at < key.length; at++) {
    const code = key.charCodeAt(at);
    if (code > 0x7f) return encoder.encode(key);
    bytes[at] = code;
  }
  return bytes;
}

export function encodeValue(stored: Stored): Uint8Array {
  writer.int8(stored.type);
  writer.int64(stored.dueMs);
  if (stored.type === TYPES.job) {
    writer.int64(stored.dedupMs);
    writePayload(stored.payload);
    writeAuthor(stored.author);
    if (stored.dedupUntilMs > 0) writer.int64(stored.dedupUntilMs);
  } else if (stored.type === TYPES.repeating) {
    writer.compactString(stored.id);
    writer.compactNullableString(stored.repeat.cron);
    writer.compactNullableString(stored.repeat.timezone);
    writer.int64(stored.repeat.everyMs ?? 0);
    writePayload(stored.payload);
    writeAuthor(stored.author);
    writer.int64(stored.computedAtMs);
  } else if (stored.type === TYPES.outbox) {
    writer.uvarint(stored.batches.length);
    for (const { partition, bytes } of stored.batches) {
      writer.int32(partition);
      writer.compactBytes(bytes);
    }
  } else if (stored.keepMs) writer.int64(stored.keepMs);
  // Small values share a slab. A buffer for each would fragment the native heap while many jobs are added.
  return writer.bytesWritten < SHARED_BYTES_MAX ? concat(writer.take()) : writer.takeCopy();
}

/** Returns a copy, because the log may reuse the memory of a read. Throws if the value is malformed. */
export function decodeValue(value: Uint8Array): Stored {
  const reader = new Reader(new Uint8Array(value));
  const type = reader.int8() as StoredType;
  const dueMs = reader.int64();
  switch (type) {
    case TYPES.job: {
      const job = { type, dueMs, dedupMs: reader.int64(), payload: readPayload(reader), author: readAuthor(reader) };
      return { ...job, dedupUntilMs: reader.remaining > 0 ? reader.int64() : 0 };
    }
    case TYPES.repeating: {
      const id = reader.compactString();
      const cron = reader.compactNullableString();
      const timezone = reader.compactNullableString();
      return {
        type,
        dueMs,
        id,
        repeat: { cron, timezone, everyMs: reader.int64() || null },
        payload: readPayload(reader),
        author: readAuthor(reader),
        computedAtMs: reader.remaining > 0 ? reader.int64() : 0,
      };
    }
    case TYPES.takenId:
      return reader.remaining > 0 ? { type, dueMs, keepMs: reader.int64() } : { type, dueMs };
    case TYPES.outbox: {
      const readBatch = () => ({ partition: reader.int32(), bytes: reader.compactBytes() });
      return { type, dueMs, batches: Array.from({ length: reader.uvarint() }, readBatch) };
    }
    default:
      throw new Error(`a schedule topic has a record of the unknown type ${type}`);
  }
}

/** Reads the due time of a value without decoding the rest. */
export function dueMsOf(value: Uint8Array): number {
  let dueMs = 0;
  for (let at = 1; at <= 8; at++) dueMs = dueMs * 256 + value[at]!;
  return dueMs;
}

/**
 * Visits the records of the stored batch at `position` whose offsets are wanted. Keys and values are views. Stored
 * batches are never compressed.
 */
export function visitRecords(
  bytes: Uint8Array,
  { header, position }: { readonly header: BatchHeader; readonly position: number },
  visit: (offset: number, key: Uint8Array, value: Uint8Array | null) => void,
  wanted?: { has(offset: number): boolean },
): void {
  // A client can add the partition to a transaction, which writes a marker.
  if (isControlBatch(header.attributes)) return;
  const reader = new Reader(bytes, position + BATCH_HEADER_BYTES);
  for (let left = header.recordsCount; left > 0; left--) {
    const length = reader.varint();
    const end = reader.position + length;
    reader.int8(); // Attributes.
    reader.varlong(); // Timestamp delta.
    const offset = header.baseOffset + reader.varint();
    if (wanted === undefined || wanted.has(offset)) {
      const key = reader.view(reader.varint());
      const valueLength = reader.varint();
      visit(offset, key, valueLength < 0 ? null : reader.view(valueLength));
    }
    reader.position = end;
  }
}

function writePayload({ key, value, headers }: Payload): void {
  writer.compactNullableBytes(key);
  writer.compactNullableBytes(value);
  writer.uvarint(headers.length);
  for (const header of headers) {
    writer.compactBytes(header.keyBytes ?? encoder.encode(header.key));
    writer.compactNullableBytes(header.value);
  }
}

/** Header names stay bytes, because they need not be UTF-8. */
function readPayload(reader: Reader): Payload {
  const key = reader.compactNullableBytes();
  const value = reader.compactNullableBytes();
  const readHeader = () => ({ key: "", keyBytes: reader.compactBytes(), value: reader.compactNullableBytes() });
  return { key, value, headers: Array.from({ length: reader.uvarint() }, readHeader) };
}

function writeAuthor(author: Author | null): void {
  writer.compactNullableString(author?.principal ?? null);
  if (author === null) return;
  for (const text of [author.clientHost, author.listener, author.clientId]) writer.compactString(text);
  writer.uvarint(author.deletionCount);
}

function readAuthor(reader: Reader): Author | null {
  const principal = reader.remaining > 0 ? reader.compactNullableString() : null;
  if (principal === null) return null;
  const [clientHost, listener, clientId] = [reader.compactString(), reader.compactString(), reader.compactString()];
  return { principal, clientHost, listener, clientId, deletionCount: reader.uvarint() };
}

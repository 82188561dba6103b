/**
 * Validates the records of a produced batch before the broker appends it. It makes one pass over the record framing,
 * skips keys and values, and allocates nothing for a valid record.
 */
import { BATCH_HEADER_BYTES, type BatchHeader, batchCompression, NO_TIMESTAMP } from "./batch-header.ts";
import type { Decompression } from "./compression.ts";
import { decompressPayload } from "./record.ts";
import { SchemaIdCollector, type SchemaIdRules, type SchemaIdUse } from "./schema-ids.ts";

const LZ4_FLAGS_AT = 4;
const LZ4_INDEPENDENT_BLOCKS = 0x20;
/** Maximum number of invalid records reported per batch. A batch can hold more than a million. */
const FAULTS_MAX = 1000;
/** Kafka sets no limit. This one bounds how long it takes to check one record. */
const HEADERS_MAX = 100_000;

/** The rules that {@link checkBatchRecords} applies to each record. */
export interface RecordRules {
  /** The earliest allowed timestamp in milliseconds since the Unix epoch, or −∞ for no limit. */
  readonly timestampMin: number;
  /** The latest allowed timestamp, or ∞ for no limit. */
  readonly timestampMax: number;
  /** Whether every record needs a key. */
  readonly keysNeeded: boolean;
  /** Requires schema ids and reports them, for the caller to verify. Default: keys and values are not read. */
  readonly schemaIds?: SchemaIdRules | undefined;
  /** The ASCII names of headers that no record may have, and what to do instead. Default: none. */
  readonly rejectedHeaders?: { readonly names: readonly string[]; readonly advice: string } | undefined;
}

/** A record that violates a rule, identified by its index in the batch. */
export interface RecordFault {
  readonly index: number;
  readonly kind: "timestamp" | "key" | "schemaId" | "header";
  readonly message: string;
}

/** The result of validation. It is plain data, so it can be posted to another thread. */
export type RecordsReport =
  | {
      readonly ok: true;
      /** The max timestamp of the records, or −1 if none has a timestamp. */
      readonly maxTimestamp: number;
      /** The distinct schema ids, if the rules require them. */
      readonly schemaIds?: readonly SchemaIdUse[];
    }
  /** The records are malformed or do not match the header. `index` is the offending record, or −1 if there is none. */
  | { readonly ok: false; readonly kind: "broken"; readonly index: number; readonly message: string }
  /** The decompressed records exceed the size limit. */
  | { readonly ok: false; readonly kind: "tooLarge"; readonly message: string }
  /** The records are well-formed, but `count` of them violate a rule. The first 1,000 are listed. */
  | { readonly ok: false; readonly kind: "faults"; readonly faults: readonly RecordFault[]; readonly count: number };

/** Options for validating a compressed batch. */
export interface RecordsDecompression {
  readonly with: Decompression;
  /** Maximum size of the decompressed records. */
  readonly bytesMax: number;
}

/**
 * Validates the records of one complete batch. {@link decodeRecords} can decode any batch that passes. Never throws.
 *
 * @param batch Bytes that start with the batch.
 */
export function checkBatchRecords(
  batch: Uint8Array,
  header: BatchHeader,
  rules: RecordRules,
  decompression: RecordsDecompression,
): RecordsReport {
  return checkDecompressed(batch, header, decompression, (payload) => checkRecords(payload, header, rules));
}

/** What decides whether well-formed records satisfy a topic's rules. It is plain data. */
export interface RecordsSummary {
  /** The range of the records' timestamps. A record without a timestamp counts as −1. */
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
  readonly hasAllKeys: boolean;
}

/**
 * Validates the records of one complete batch before the rules of its topic are known. Returns null if they are
 * malformed, exceed the size limit, or have one of these headers. Never throws.
 */
export function summarizeBatchRecords(
  batch: Uint8Array,
  header: BatchHeader,
  headerNames: readonly string[],
  decompression: RecordsDecompression,
): RecordsSummary | null {
  const rejectedHeaders = { names: headerNames, advice: "" };
  const rules = { timestampMin: -Infinity, timestampMax: Infinity, keysNeeded: false, rejectedHeaders };
  const progress = noProgress();
  const check = (payload: Uint8Array) => checkFrom(payload, header, rules, progress, Infinity)!;
  const report = checkDecompressed(batch, header, decompression, check);
  const { minTimestamp, hasAllKeys } = progress;
  return report.ok ? { minTimestamp, maxTimestamp: report.maxTimestamp, hasAllKeys } : null;
}

/**
 * Returns the report that {@link checkBatchRecords} would give, if the summary proves that the records are valid.
 * Otherwise returns null. The summary must have been made with all header names that the rules reject.
 */
export function reportFromSummary(summary: RecordsSummary, rules: RecordRules): RecordsReport | null {
  const { minTimestamp, maxTimestamp, hasAllKeys } = summary;
  if (rules.schemaIds !== undefined || (rules.keysNeeded && !hasAllKeys)) return null;
  return minTimestamp >= rules.timestampMin && maxTimestamp <= rules.timestampMax ? { ok: true, maxTimestamp } : null;
}

function checkDecompressed(
  batch: Uint8Array,
  header: BatchHeader,
  decompression: RecordsDecompression,
  check: (payload: Uint8Array) => RecordsReport,
): RecordsReport {
  const payload = batch.subarray(BATCH_HEADER_BYTES, header.sizeBytes);
  const codec = batchCompression(header.attributes);
  if (codec === "none") return check(payload);
  if (codec === "lz4" && (payload[LZ4_FLAGS_AT]! & LZ4_INDEPENDENT_BLOCKS) === 0) {
    return broken(-1, "the blocks of the LZ4 frame depend on each other, which Java clients cannot read");
  }
  try {
    // A report holds only numbers and strings, so it outlives the decompressed bytes.
    const compression = preferTransient(decompression.with);
    const decompressedBytesMax = decompression.bytesMax;
    return check(decompressPayload(header, payload, { compression, decompressedBytesMax }));
  } catch (error) {
    const { message, cause } = error as Error;
    if (cause instanceof RangeError) {
      return {
        ok: false,
        kind: "tooLarge",
        message: `the decompressed records exceed ${decompression.bytesMax} bytes`,
      };
    }
    const reason = cause instanceof Error ? `: ${cause.message}` : "";
    return broken(-1, `the compressed records cannot be read: ${message}${reason}`);
  }
}

function preferTransient(codecs: Decompression): Decompression {
  if (codecs.decompressTransient === undefined) return codecs;
  return { decompress: (codec, bytes, bytesMax) => codecs.decompressTransient!(codec, bytes, bytesMax) };
}

/** Like {@link checkBatchRecords}, for an uncompressed or already decompressed payload. */
export function checkRecords(
  payload: Uint8Array,
  header: Pick<BatchHeader, "recordsCount" | "baseTimestamp">,
  rules: RecordRules,
): RecordsReport {
  return checkFrom(payload, header, rules, null, 0)!;
}

/** Validates a batch incrementally, because a batch can hold millions of records. */
export class RecordsCheck {
  readonly #payload: Uint8Array;
  readonly #header: Pick<BatchHeader, "recordsCount" | "baseTimestamp">;
  readonly #rules: RecordRules;
  readonly #progress = noProgress();

  /** @param batch Bytes that start with an uncompressed batch. */
  constructor(batch: Uint8Array, header: BatchHeader, rules: RecordRules) {
    this.#payload = batch.subarray(BATCH_HEADER_BYTES, header.sizeBytes);
    this.#header = header;
    this.#rules = rules;
  }

  /** Validates about `count` more records; each record header counts as one more. Returns null if records remain. */
  next(count: number): RecordsReport | null {
    return checkFrom(this.#payload, this.#header, this.#rules, this.#progress, count);
  }
}

/** The position and findings of an incremental validation. */
interface Progress {
  index: number;
  at: number;
  minTimestamp: number;
  maxTimestamp: number;
  hasAllKeys: boolean;
  faults: RecordFault[] | null;
  faultCount: number;
  ids: SchemaIdCollector | null;
}

function noProgress(): Progress {
  const findings = { minTimestamp: Infinity, maxTimestamp: NO_TIMESTAMP, hasAllKeys: true };
  return { index: 0, at: 0, faults: null, faultCount: 0, ids: null, ...findings };
}

/**
 * Validates `count` records starting at `progress`, or all records if `progress` is null. Typical records, with short
 * varints and no headers, are parsed inline, which is three times as fast as {@link readRecord}. All others fall back
 * to it.
 */
function checkFrom(
  payload: Uint8Array,
  header: Pick<BatchHeader, "recordsCount" | "baseTimestamp">,
  rules: RecordRules,
  progress: Progress | null,
  count: number,
): RecordsReport | null {
  const { recordsCount, baseTimestamp } = header;
  const { timestampMin, timestampMax, keysNeeded } = rules;
  let minTimestamp = Infinity;
  let maxTimestamp = NO_TIMESTAMP;
  let hasAllKeys = true;
  let faults: RecordFault[] | null = null;
  let faultCount = 0;
  let at = 0;
  let index = 0;
  let end = recordsCount;
  if (progress !== null) {
    ({ index, at, minTimestamp, maxTimestamp, hasAllKeys, faults, faultCount } = progress);
    end = Math.min(recordsCount, index + count);
  }
  const ids = rules.schemaIds === undefined ? null : (progress?.ids ?? new SchemaIdCollector(payload, rules.schemaIds));
  // Schema ids are read on the slow path, which keeps the fast path free of a branch for them.
  const initialBits = ids === null ? 0 : 0x80;
  for (; index < end; index++) {
    const start = at;
    // 0x80 or more means that a varint is too long for the fast path or is unexpectedly negative. Bytes beyond the end
    // read as undefined and count as 0.
    let slowPathBits = initialBits;
    let coded = payload[at++]!;
    if (coded >= 0x80) {
      slowPathBits |= payload[at]!;
      coded = (coded & 0x7f) | (payload[at++]! << 7);
    }
    const recordEnd = at + (coded >>> 1);
    slowPathBits |= (coded & 1) << 7;
    at++; // Skip the record attributes; none are defined.
    coded = payload[at++]!;
    if (coded >= 0x80) {
      slowPathBits |= payload[at]!;
      coded = (coded & 0x7f) | (payload[at++]! << 7);
    }
    let timestamp = baseTimestamp + ((coded >>> 1) ^ -(coded & 1));
    coded = payload[at++]!;
    if (coded >= 0x80) {
      coded = (coded & 0x7f) | (payload[at++]! << 7);
      if (coded >= 0x4000) {
        slowPathBits |= payload[at]!;
        coded = (coded & 0x3fff) | (payload[at++]! << 14);
      }
    }
    const isInOrder = coded === index * 2;
    coded = payload[at++]!;
    if (coded >= 0x80) {
      slowPathBits |= payload[at]!;
      coded = (coded & 0x7f) | (payload[at++]! << 7);
    }
    let hasKey = coded !== 1;
    if (hasKey) {
      at += coded >>> 1;
      slowPathBits |= (coded & 1) << 7;
    }
    coded = payload[at++]!;
    if (coded >= 0x80) {
      slowPathBits |= payload[at]!;
      coded = (coded & 0x7f) | (payload[at++]! << 7);
    }
    if (coded !== 1) {
      at += coded >>> 1;
      slowPathBits |= (coded & 1) << 7;
    }
    if (slowPathBits >= 0x80 || !isInOrder || payload[at++] !== 0 || at !== recordEnd) {
      const problem = readRecord(payload, start, index, rules.rejectedHeaders?.names);
      if (problem !== null) return broken(index, problem);
      at = next;
      timestamp = baseTimestamp + read.timestampDelta;
      hasKey = read.hasKey;
      if (progress !== null) {
        count -= read.headerCount;
        end = Math.min(end, Math.max(index + 1, progress.index + count));
      }
      const message = ids === null ? null : ids.add(start, index);
      if (message !== null) {
        faults ??= [];
        if (faultCount++ < FAULTS_MAX) faults.push({ index, kind: "schemaId", message });
        continue;
      }
      if (read.rejectedHeader !== null) {
        faults ??= [];
        if (faultCount++ < FAULTS_MAX) faults.push(headerFault(index, read.rejectedHeader, rules));
        continue;
      }
    }
    if (timestamp < minTimestamp) minTimestamp = timestamp;
    if (timestamp > maxTimestamp) maxTimestamp = timestamp;
    if (!hasKey) hasAllKeys = false;
    if (timestamp <= timestampMax && timestamp >= timestampMin && (hasKey || !keysNeeded)) continue;
    const isKeyMissing = keysNeeded && !hasKey;
    if (timestamp === NO_TIMESTAMP && !isKeyMissing) continue;
    faults ??= [];
    if (faultCount++ < FAULTS_MAX)
      faults.push(isKeyMissing ? keyFault(index) : timestampFault(index, timestamp, rules));
  }
  if (progress !== null) {
    Object.assign(progress, { index, at, minTimestamp, maxTimestamp, hasAllKeys, faults, faultCount, ids });
    if (index < recordsCount) return null;
  }
  if (at !== payload.length) return broken(-1, "unexpected bytes after the last record");
  if (faults !== null) return { ok: false, kind: "faults", faults, count: faultCount };
  return ids === null ? { ok: true, maxTimestamp } : { ok: true, maxTimestamp, schemaIds: ids.uses };
}

/** Output of {@link readRecord}. One shared object suffices, because the caller consumes it immediately. */
const read = { timestampDelta: 0, hasKey: false, headerCount: 0, rejectedHeader: null as string | null };

/** Parses any record and leaves `next` at its end. Returns a description of the problem, or null if it is valid. */
function readRecord(payload: Uint8Array, at: number, index: number, rejectedNames?: readonly string[]): string | null {
  const recordBytes = varint(payload, at);
  const recordEnd = next + recordBytes;
  if (recordBytes <= 0 || recordEnd > payload.length) return "its length exceeds the batch";
  read.timestampDelta = varlong(payload, next + 1);
  const offsetDelta = varint(payload, next);
  const keyBytes = varint(payload, next);
  const valueBytes = varint(payload, keyBytes > 0 ? next + keyBytes : next);
  if (valueBytes > 0) next += valueBytes;
  skipHeaders(payload, recordEnd, rejectedNames);
  if (read.headerCount > HEADERS_MAX) return `it has ${read.headerCount} headers, but the limit is ${HEADERS_MAX}`;
  if (next !== recordEnd || keyBytes < -1 || valueBytes < -1) return "its fields do not add up to its length";
  read.hasKey = keyBytes !== -1;
  return offsetDelta === index ? null : `it has the unexpected offset delta ${offsetDelta}`;
}

function keyFault(index: number): RecordFault {
  return { index, kind: "key", message: "a compacted topic cannot accept a record without a key" };
}

function headerFault(index: number, name: string, { rejectedHeaders }: RecordRules): RecordFault {
  return {
    index,
    kind: "header",
    message: `this topic does not accept the header ${name}; ${rejectedHeaders!.advice}`,
  };
}

function timestampFault(index: number, timestamp: number, { timestampMin, timestampMax }: RecordRules): RecordFault {
  const limit = timestamp > timestampMax ? `at most ${timestampMax}` : `at least ${timestampMin}`;
  const message = `timestamp ${timestamp} is out of range: it must be ${limit}`;
  return { index, kind: "timestamp", message };
}

/**
 * Sentinel position after malformed input, beyond any payload. It is a small integer like all other positions;
 * otherwise V8 would represent them all as doubles.
 */
const INVALID_POSITION = 2 ** 30;

/** End position of the last varint read. A module variable avoids allocating a result pair per varint. */
let next = 0;

/** Advances `next` past the headers of a record. */
function skipHeaders(bytes: Uint8Array, recordEnd: number, rejectedNames: readonly string[] | undefined): void {
  const count = varint(bytes, next);
  read.headerCount = 0;
  read.rejectedHeader = null;
  // Each header takes at least two bytes.
  if (count === 0 || !(count > 0 && count * 2 <= recordEnd - next)) {
    if (count !== 0) next = INVALID_POSITION;
    return;
  }
  read.headerCount = count;
  if (count > HEADERS_MAX) return;
  for (let left = count; left > 0; left--) {
    const keyBytes = varint(bytes, next);
    if (rejectedNames !== undefined) read.rejectedHeader ??= findName(rejectedNames, bytes, next, keyBytes);
    const valueBytes = varint(bytes, next + keyBytes);
    next = keyBytes < 0 || valueBytes < -1 ? INVALID_POSITION : next + Math.max(0, valueBytes);
    if (!(next <= recordEnd)) return;
  }
}

/** Returns the name that equals the `length` bytes at `start`, or null. */
function findName(names: readonly string[], bytes: Uint8Array, start: number, length: number): string | null {
  for (const name of names) {
    if (name.length !== length) continue;
    let at = 0;
    while (at < length && bytes[start + at] === name.charCodeAt(at)) at++;
    if (at === length) return name;
  }
  return null;
}

/** Reads a signed varint of up to 32 bits, such as a length in a record. */
function varint(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!;
  if (first < 0x80) {
    next = at + 1;
    return (first >>> 1) ^ -(first & 1);
  }
  return longVarint(bytes, at);
}

function longVarint(bytes: Uint8Array, at: number): number {
  let coded = 0;
  for (let shift = 0; shift < 35; shift += 7) {
    const byte = bytes[at++]!;
    coded |= (byte & 0x7f) << shift;
    if (byte < 0x80) {
      // Five bytes carry 35 bits, of which the last byte may use four.
      next = shift < 28 || byte <= 0x0f ? at : INVALID_POSITION;
      return (coded >>> 1) ^ -(coded & 1);
    }
  }
  next = INVALID_POSITION;
  return 0;
}

/**
 * Reads a signed varint of up to 64 bits, such as a timestamp delta, as the nearest double. Two bytes cover 8 seconds.
 */
function varlong(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!;
  if (first < 0x80) {
    next = at + 1;
    return (first >>> 1) ^ -(first & 1);
  }
  const second = bytes[at + 1]!;
  if (second < 0x80) {
    next = at + 2;
    const coded = (first & 0x7f) | (second << 7);
    return (coded >>> 1) ^ -(coded & 1);
  }
  return longVarlong(bytes, at);
}

function longVarlong(bytes: Uint8Array, at: number): number {
  // Keep the low 28 bits separate: the lowest is the sign and must not be lost to rounding.
  let low = 0;
  let high = 0;
  for (let shift = 0; shift < 70; shift += 7) {
    const byte = bytes[at++]!;
    if (shift < 28) low |= (byte & 0x7f) << shift;
    else high += (byte & 0x7f) * 2 ** (shift - 28);
    if (byte < 0x80) {
      // Ten bytes carry 70 bits, of which the last byte may use one.
      next = shift < 63 || byte <= 1 ? at : INVALID_POSITION;
      const magnitude = (low >>> 1) + high * 2 ** 27;
      return (low & 1) === 0 ? magnitude : -magnitude - 1;
    }
  }
  next = INVALID_POSITION;
  return 0;
}

function broken(index: number, message: string): RecordsReport {
  return { ok: false, kind: "broken", index, message };
}

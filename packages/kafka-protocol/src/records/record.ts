import { ProtocolError } from "../error.ts";
import { Reader } from "../wire/reader.ts";
import { decodeText } from "../wire/text.ts";
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  batchCompression,
  isLogAppendTime,
  readBatchHeader,
} from "./batch-header.ts";
import type { Decompression } from "./compression.ts";

/** A key-value header of a record. */
export interface RecordHeader {
  readonly key: string;
  /** A view; see {@link decodeRecords}. */
  readonly value: Uint8Array | null;
}

/** One record of a batch. */
export interface DecodedRecord {
  readonly offset: number;
  /** Milliseconds since the Unix epoch. With LogAppendTime, this is the batch's max timestamp. */
  readonly timestamp: number;
  /** Views; see {@link decodeRecords}. */
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

/** Options of {@link decodeRecords}. */
export interface DecodeRecordsOptions {
  /** Needed for compressed batches only. */
  readonly compression?: Decompression;
  /** Maximum size of a batch's decompressed records. Default 256 MiB. */
  readonly decompressedBytesMax?: number;
}

/** Default limit on the decompressed size of one batch. */
export const DECOMPRESSED_BYTES_MAX = 256 * 1024 * 1024;

/** Length, attributes, timestamp and offset delta, key and value length, count of headers: one byte each. */
const RECORD_BYTES_MIN = 7;

/** The length of a key, and that of a value. */
const RECORD_HEADER_BYTES_MIN = 2;

/**
 * Decodes the records of the complete batch at `position`, without checking the CRC. Keys and values are views of
 * `bytes` or of the codec's output, and stay valid as long as that buffer is not modified.
 *
 * @throws ProtocolError if the batch is truncated or not magic 2, its codec is unknown or fails, or its records do not
 * match its header.
 */
export function decodeRecords(bytes: Uint8Array, position = 0, options: DecodeRecordsOptions = {}): DecodedRecord[] {
  const result = readBatchHeader(bytes, position);
  if (!result.ok) throw new ProtocolError("INVALID_BATCH", `no batch at ${position}: ${result.problem}`);
  const { header } = result;
  const end = position + header.sizeBytes;
  if (end > bytes.length) {
    throw new ProtocolError("TRUNCATED", `batch of ${header.sizeBytes} bytes at ${position} of ${bytes.length}`);
  }
  const payload = decompressPayload(header, bytes.subarray(position + BATCH_HEADER_BYTES, end), options);
  const reader = new Reader(payload);
  const count = header.recordsCount;
  if (count < 0 || count * RECORD_BYTES_MIN > payload.length) {
    throw new ProtocolError("INVALID_BATCH", `${count} records in ${payload.length} bytes`);
  }
  const decoded: DecodedRecord[] = [];
  for (let i = 0; i < count; i++) decoded.push(readRecord(reader, header));
  reader.close();
  return decoded;
}

/** Returns the decompressed bytes that follow the batch header. Throws like {@link decodeRecords}. */
export function decompressPayload(header: BatchHeader, payload: Uint8Array, options: DecodeRecordsOptions): Uint8Array {
  const codec = batchCompression(header.attributes);
  if (codec === "none") return payload;
  if (codec === null) throw new ProtocolError("INVALID_BATCH", `unknown codec in attributes ${header.attributes}`);
  if (options.compression === undefined)
    throw new ProtocolError("COMPRESSION_FAILED", `cannot decompress ${codec}: pass the compression option`);
  try {
    return options.compression.decompress(codec, payload, options.decompressedBytesMax ?? DECOMPRESSED_BYTES_MAX);
  } catch (error) {
    throw new ProtocolError("COMPRESSION_FAILED", `${codec} failed`, { cause: error });
  }
}

function readRecord(reader: Reader, header: BatchHeader): DecodedRecord {
  const length = reader.varint();
  if (length < 0 || length > reader.remaining) {
    throw new ProtocolError("INVALID_LENGTH", `record of ${length} bytes, ${reader.remaining} left`);
  }
  const end = reader.position + length;
  reader.int8(); // The record's attributes: none are defined.
  const timestampDelta = reader.varlong();
  const offsetDelta = reader.varint();
  const key = readNullableBytes(reader);
  const value = readNullableBytes(reader);
  const headers = readHeaders(reader);
  if (reader.position !== end) {
    throw new ProtocolError("INVALID_LENGTH", `record ends at ${reader.position}, expected ${end}`);
  }
  return {
    offset: header.baseOffset + offsetDelta,
    timestamp: isLogAppendTime(header.attributes) ? header.maxTimestamp : header.baseTimestamp + timestampDelta,
    key,
    value,
    headers,
  };
}

const NO_HEADERS: readonly RecordHeader[] = [];

function readHeaders(reader: Reader): readonly RecordHeader[] {
  const count = reader.varint();
  if (count === 0) return NO_HEADERS;
  if (count < 0 || count * RECORD_HEADER_BYTES_MIN > reader.remaining) {
    throw new ProtocolError("INVALID_LENGTH", `${count} record headers, ${reader.remaining} bytes left`);
  }
  const headers: RecordHeader[] = [];
  for (let i = 0; i < count; i++) {
    const key = readNullableBytes(reader);
    if (key === null) throw new ProtocolError("UNEXPECTED_NULL", "record header without a key");
    headers.push({ key: decodeText(key, 0, key.length), value: readNullableBytes(reader) });
  }
  return headers;
}

function readNullableBytes(reader: Reader): Uint8Array | null {
  const length = reader.varint();
  if (length === -1) return null;
  return reader.view(length);
}

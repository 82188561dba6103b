import { CORRELATION_ID } from "./wire.ts";

/** A version that uses record batches (magic 2) and is not flexible. */
const PRODUCE_VERSION = 7;
const PRODUCE_KEY = 0;
const ACKS_ALL = -1;
const TIMEOUT_MS = 30_000;
/** Position in a batch at which the checksummed bytes start (record format version 2). */
const CHECKED_FROM = 21;
const BATCH_HEADER_BYTES = 61;
/** Kafka's polynomial (CRC-32C), reflected. */
const POLYNOMIAL = 0x82f63b78;

/** Encodes a length-prefixed Produce request for partition 0, with one record of `valueBytes` filler bytes. */
export function encodeProduceRequest(topic: string, valueBytes: number): Buffer {
  const batch = encodeBatch(Buffer.alloc(valueBytes, "chronik "));
  const head = [int16(PRODUCE_KEY), int16(PRODUCE_VERSION), int32(CORRELATION_ID), string("chronik-chaos")];
  const options = [int16(-1), int16(ACKS_ALL), int32(TIMEOUT_MS)];
  const partition = [int32(1), string(topic), int32(1), int32(0), int32(batch.length), batch];
  const body = Buffer.concat([...head, ...options, ...partition]);
  return Buffer.concat([int32(body.length), body]);
}

export interface ProduceResult {
  readonly errorCode: number;
  /** Includes the length prefix. */
  readonly sizeBytes: number;
}

/** Reads the first single-partition response in the buffer. Returns null if it is incomplete. */
export function readProduceResponse(bytes: Buffer): ProduceResult | null {
  if (bytes.length < 4 || bytes.length < 4 + bytes.readInt32BE(0)) return null;
  const topicAt = 4 + 4 + 4;
  const partitionAt = topicAt + 2 + bytes.readInt16BE(topicAt) + 4;
  return { errorCode: bytes.readInt16BE(partitionAt + 4), sizeBytes: 4 + bytes.readInt32BE(0) };
}

function encodeBatch(value: Buffer): Buffer {
  const noKey = varint(-1);
  const record = Buffer.concat([Buffer.from([0, 0, 0]), noKey, varint(value.length), value, varint(0)]);
  const batch = Buffer.concat([Buffer.alloc(BATCH_HEADER_BYTES), varint(record.length), record]);
  batch.writeInt32BE(batch.length - 12, 8);
  batch.writeInt32BE(-1, 12); // partition_leader_epoch
  batch.writeInt8(2, 16); // magic
  batch.writeBigInt64BE(BigInt(Date.now()), 27); // base_timestamp
  batch.writeBigInt64BE(BigInt(Date.now()), 35); // max_timestamp
  batch.fill(0xff, 43, 57); // no producer id, epoch and sequence
  batch.writeInt32BE(1, 57); // records
  batch.writeUInt32BE(crc32c(batch.subarray(CHECKED_FROM)), 17);
  return batch;
}

/** A bitwise implementation is fast enough, since each request is encoded once. */
function crc32c(bytes: Buffer): number {
  let crc = 0xffffffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? POLYNOMIAL : 0);
  }
  return ~crc >>> 0;
}

/** Encodes a zigzag varint. */
function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = ((value << 1) ^ (value >> 31)) >>> 0;
  for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

function int16(value: number): Buffer {
  const bytes = Buffer.alloc(2);
  bytes.writeInt16BE(value);
  return bytes;
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function string(text: string): Buffer {
  const bytes = Buffer.from(text);
  return Buffer.concat([int16(bytes.length), bytes]);
}

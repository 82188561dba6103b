import { escapeLine } from "@chronik/common";
import { nodeDecompression } from "@chronik/common/compression";
import {
  type BatchHeader,
  batchCompression,
  type DecodedRecord,
  decodeRecords,
  hasDeleteHorizon,
  isControlBatch,
  isLogAppendTime,
  isTransactionalBatch,
  NO_PRODUCER_ID,
  readBatchHeader,
} from "@chronik/kafka-protocol";
import type { BatchReport } from "@chronik/wal/inspect";

/** Returns the header of a batch that the log's framing has accepted. */
export function headerOf({ bytes }: BatchReport): BatchHeader {
  const read = readBatchHeader(bytes);
  if (!read.ok) throw new Error(`invalid batch header: ${read.problem}`);
  return read.header;
}

/** Formats a batch with the fields and order of `kafka-dump-log`, so that the same scripts can parse both. */
export function batchLine({ frame, position, intact }: BatchReport, header: BatchHeader): string {
  const { attributes, baseTimestamp, maxTimestamp, producerId, producerEpoch } = header;
  const horizon = hasDeleteHorizon(attributes) ? `OptionalLong[${baseTimestamp}]` : "OptionalLong.empty";
  return [
    `baseOffset: ${frame.baseOffset} lastOffset: ${frame.lastOffset} count: ${header.recordsCount}`,
    `baseSequence: ${header.baseSequence} lastSequence: ${lastSequence(header)}`,
    `producerId: ${producerId} producerEpoch: ${producerEpoch} partitionLeaderEpoch: ${frame.leaderEpoch}`,
    `isTransactional: ${isTransactionalBatch(attributes)} isControl: ${isControlBatch(attributes)}`,
    `deleteHorizonMs: ${horizon} position: ${position} ${timestampType(header)}: ${maxTimestamp}`,
    `size: ${frame.sizeBytes} magic: ${header.magic} compresscodec: ${batchCompression(attributes) ?? "unknown"}`,
    `crc: ${header.crc} isvalid: ${intact}`,
  ].join(" ");
}

export function batchData({ file, frame, position, intact, vouched }: BatchReport, header: BatchHeader): object {
  const { baseOffset, lastOffset, leaderEpoch, sizeBytes } = frame;
  const { recordsCount, producerId, producerEpoch, baseSequence, attributes, maxTimestamp, crc } = header;
  return {
    kind: "batch",
    file,
    position,
    baseOffset,
    lastOffset,
    recordsCount,
    leaderEpoch,
    producerId,
    producerEpoch,
    baseSequence,
    isTransactional: isTransactionalBatch(attributes),
    isControl: isControlBatch(attributes),
    timestampType: timestampType(header),
    maxTimestamp,
    codec: batchCompression(attributes),
    sizeBytes,
    crc,
    intact,
    checkpointed: vouched,
  };
}

/** Returns the records of an intact batch, or an error message if they cannot be decoded. */
export function recordsOf({ bytes }: BatchReport): readonly DecodedRecord[] | string {
  try {
    return decodeRecords(bytes, 0, { compression: nodeDecompression });
  } catch (error) {
    return `cannot decode the records: ${(error as Error).message}`;
  }
}

export function recordLine(record: DecodedRecord, header: BatchHeader): string {
  const { offset, timestamp, key, value, headers } = record;
  const parts = [
    `| offset: ${offset} ${timestampType(header)}: ${timestamp} keySize: ${key?.length ?? -1} ` +
      `valueSize: ${value?.length ?? -1}`,
    `sequence: ${sequenceOf(record, header)} headerKeys: [${headers.map((each) => each.key).join(",")}]`,
  ];
  if (key) parts.push(`key: ${readable(key)}`);
  if (value) parts.push(`payload: ${readable(value)}`);
  return parts.join(" ");
}

export function recordData(record: DecodedRecord, header: BatchHeader): object {
  const { offset, timestamp, key, value, headers } = record;
  return {
    kind: "record",
    offset,
    timestamp,
    sequence: sequenceOf(record, header),
    key: key && readable(key),
    value: value && readable(value),
    headers: headers.map((each) => ({ key: each.key, value: each.value && readable(each.value) })),
  };
}

function timestampType({ attributes }: BatchHeader): string {
  return isLogAppendTime(attributes) ? "LogAppendTime" : "CreateTime";
}

const SEQUENCES = 2 ** 31;

function sequenceOf({ offset }: DecodedRecord, { producerId, baseSequence, baseOffset }: BatchHeader): number {
  return producerId === NO_PRODUCER_ID ? -1 : (baseSequence + offset - baseOffset) % SEQUENCES;
}

function lastSequence({ producerId, baseSequence, lastOffsetDelta }: BatchHeader): number {
  return producerId === NO_PRODUCER_ID ? -1 : (baseSequence + lastOffsetDelta) % SEQUENCES;
}

const utf8 = new TextDecoder("utf-8", { fatal: true });

/** Formats UTF-8 as quoted text with control characters escaped, and other bytes as Base64. */
function readable(bytes: Uint8Array): string {
  try {
    return escapeLine(JSON.stringify(utf8.decode(bytes)));
  } catch {
    return `base64:${bytes.toBase64()}`;
  }
}

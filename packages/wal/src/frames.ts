import { ByteReader, ByteWriter } from "./bytes.ts";
import { getUint53, setUint53 } from "./journal/layout.ts";
import { readSegmentStates, type SegmentState, writeSegmentStates } from "./log/segment-state.ts";
import type { LogFault } from "./log/types.ts";
import { asciiBytes, asciiJson, asciiText } from "./text.ts";

/*
 * The frames that a WAL writes to its journal. A frame's stream number identifies a partition log. It is assigned when
 * the log is created and never reused.
 */

/** Creates a log. */
export const FRAME_CREATE = 1;
/** Deletes a log. */
export const FRAME_DELETE = 2;
/** Appends whole batches, in their segment format. */
export const FRAME_APPEND = 3;
/** Removes everything at and after an offset, which is a batch boundary. */
export const FRAME_TRUNCATE = 4;
/** Empties the log and restarts it at an offset. */
export const FRAME_RESET = 5;
/** Advances the log start offset. */
export const FRAME_START = 6;
/** Records that corruption was found. */
export const FRAME_QUARANTINE = 7;
/** Swaps in rewritten segments for those that cover the same offsets. */
export const FRAME_REPLACE = 8;
/** Removes the log from the WAL and keeps its directory under another name. */
export const FRAME_SET_ASIDE = 9;
/** Appends whole batches that are already durable in their segment. The frame holds their location. */
export const FRAME_STORED = 10;

/** Identifies the topic partition that a log stores, and the log's directory. */
export interface LogIdentity {
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  /** Name of the log's directory, if it is not `<topic>-<partition>`. */
  readonly folderName?: string | undefined;
}

/** Encodes the topic for storage. A directory name follows a slash, which topic names cannot contain. */
export function storedTopic({ topic, folderName }: LogIdentity): string {
  return folderName === undefined ? topic : `${topic}/${folderName}`;
}

export function readStoredTopic(text: string): Pick<LogIdentity, "topic" | "folderName"> {
  const slash = text.indexOf("/");
  return slash < 0 ? { topic: text } : { topic: text.slice(0, slash), folderName: text.slice(slash + 1) };
}

const TOPIC_ID_BYTES = 16;

export function createPayload(identity: LogIdentity, startOffset: number): Uint8Array {
  const topic = asciiBytes(storedTopic(identity));
  const bytes = new Uint8Array(TOPIC_ID_BYTES + 12 + topic.length);
  const view = new DataView(bytes.buffer);
  bytes.setFromHex(identity.topicId);
  view.setUint32(TOPIC_ID_BYTES, identity.partition, true);
  setUint53(view, TOPIC_ID_BYTES + 4, startOffset);
  bytes.set(topic, TOPIC_ID_BYTES + 12);
  return bytes;
}

export function readCreatePayload(bytes: Uint8Array): LogIdentity & { readonly startOffset: number } {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return {
    topicId: bytes.subarray(0, TOPIC_ID_BYTES).toHex(),
    partition: view.getUint32(TOPIC_ID_BYTES, true),
    startOffset: getUint53(view, TOPIC_ID_BYTES + 4),
    ...readStoredTopic(asciiText(bytes.subarray(TOPIC_ID_BYTES + 12))),
  };
}

/** The payload of `FRAME_TRUNCATE`, `FRAME_RESET` and `FRAME_START`. */
export function offsetPayload(offset: number): Uint8Array {
  const bytes = new Uint8Array(8);
  setUint53(new DataView(bytes.buffer), 0, offset);
  return bytes;
}

export function readOffsetPayload(bytes: Uint8Array): number {
  return getUint53(new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength), 0);
}

/** Contiguous segments that replace others with the same first and last offset. */
export interface Replacement {
  /** Unique among the log's replacements that may still have files in the directory. */
  readonly number: number;
  readonly segments: readonly SegmentState[];
}

export function replacePayload({ number, segments }: Replacement): Uint8Array {
  const payload = new ByteWriter();
  payload.uint53(number);
  writeSegmentStates(payload, segments);
  return payload.bytes.slice();
}

export function readReplacePayload(bytes: Uint8Array): Replacement {
  const payload = new ByteReader(bytes);
  return { number: payload.uint53(), segments: readSegmentStates(payload) };
}

/** Encodes the reason, which is the payload of `FRAME_SET_ASIDE`. */
export function reasonPayload(reason: string): Uint8Array {
  return asciiJson(reason);
}

export function readReasonPayload(bytes: Uint8Array): string {
  return JSON.parse(asciiText(bytes)) as string;
}

export function quarantinePayload(fault: LogFault): Uint8Array {
  return asciiJson(fault);
}

export function readQuarantinePayload(bytes: Uint8Array): LogFault {
  return JSON.parse(asciiText(bytes)) as LogFault;
}

/** A batch stored in its segment, with the CRC-32C of all its bytes. */
export interface StoredBatch {
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  readonly sizeBytes: number;
  readonly checksum: number;
}

/** Contiguous batches in one segment. */
export interface StoredBatches {
  /** The base offset of the segment. */
  readonly segment: number;
  readonly position: number;
  readonly baseOffset: number;
  readonly batches: readonly StoredBatch[];
}

export function storedPayload({ segment, position, baseOffset, batches }: StoredBatches): Uint8Array {
  const payload = new ByteWriter();
  payload.uint53(segment);
  payload.uint32(position);
  payload.uint53(baseOffset);
  payload.uint32(batches.length);
  for (const { lastOffset, leaderEpoch, sizeBytes, checksum } of batches) {
    payload.uint53(lastOffset);
    payload.uint32(leaderEpoch);
    payload.uint32(sizeBytes);
    payload.uint32(checksum);
  }
  return payload.bytes.slice();
}

export function readStoredPayload(bytes: Uint8Array): StoredBatches {
  const payload = new ByteReader(bytes);
  const location = { segment: payload.uint53(), position: payload.uint32(), baseOffset: payload.uint53() };
  const batches: StoredBatch[] = [];
  for (let left = payload.uint32(); left > 0; left--) {
    const lastOffset = payload.uint53();
    const leaderEpoch = payload.uint32();
    batches.push({ lastOffset, leaderEpoch, sizeBytes: payload.uint32(), checksum: payload.uint32() });
  }
  return { ...location, batches };
}

/*
 * Validates the batches of a Produce request where the request is read, before its topics are looked up. The summaries
 * are only a shortcut: the produce path itself validates a batch that has none, or whose summary does not prove that it
 * satisfies its topic's rules, and only the produce path reports errors.
 */
import {
  type Decompression,
  decodeRequest,
  decodeRequestBody,
  ProtocolError,
  produce,
  readBatchHeader,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { type RecordsSummary, SCHEDULE_HEADERS, summarizeBatchRecords } from "@chronik/kafka-protocol/internal";
import { hasVersion } from "./has-version.ts";

/** The headers of a record that must not be delivered at once. They are the only ones that a topic can reject. */
export const SCHEDULING_HEADERS: readonly string[] = (
  ["delayMs", "deliverAt", "cron", "everyMs", "cancel"] as const
).map((name) => SCHEDULE_HEADERS[name]);

/**
 * Maximum size of a summarized batch, and of its records: four times what clients put into a batch by default. A larger
 * batch can take a second, during which the thread would serve no other connection.
 */
const BYTES_MAX = 4_000_000;
/** Bounds the work per received byte, because the request has not passed authorization or a quota yet. */
const EXPANSION_MAX = 64;
/** Maximum number of topics and partitions, because decoding the request is one step. */
const ELEMENTS_MAX = 20_000;
/** A summary is five numbers, which cost less to post than an object: position, size, and its three members. */
const SUMMARY_LENGTH = 5;

/** A frame starts with the two-byte API key. */
export function isProduce(frame: Uint8Array): boolean {
  return frame[0] === 0 && frame[1] === produce.key;
}

/** Summarizes the valid batches of a Produce request. Yields after each batch, so that the caller can pause. */
export function* summarizeRequest(frame: Uint8Array, decompression: Decompression): Generator<void, number[]> {
  const summaries: number[] = [];
  for (const batch of batchesOf(frame)) {
    const summary = summarize(batch, decompression);
    if (summary !== null) {
      const { minTimestamp, maxTimestamp, hasAllKeys } = summary;
      summaries.push(batch.byteOffset - frame.byteOffset, batch.length, minTimestamp, maxTimestamp, Number(hasAllKeys));
    }
    yield;
  }
  return summaries;
}

/** Returns `RequestContext.summaryOf` for a frame. Only a view of exactly the summarized bytes has a summary. */
export function summaryLookup(
  frame: Uint8Array,
  summaries: readonly number[],
): (batch: Uint8Array) => RecordsSummary | undefined {
  const starts = new Map<number, number>();
  for (let at = 0; at < summaries.length; at += SUMMARY_LENGTH) starts.set(summaries[at]!, at);
  return (batch) => {
    const at = batch.buffer === frame.buffer ? starts.get(batch.byteOffset - frame.byteOffset) : undefined;
    if (at === undefined || summaries[at + 1] !== batch.length) return undefined;
    return { minTimestamp: summaries[at + 2]!, maxTimestamp: summaries[at + 3]!, hasAllKeys: summaries[at + 4] === 1 };
  };
}

function batchesOf(frame: Uint8Array): Uint8Array[] {
  try {
    const header = decodeRequest(frame);
    if (!hasVersion(produce, header.apiVersion)) return [];
    const { topicData } = decodeRequestBody(produce, frame, header, ELEMENTS_MAX);
    return topicData.flatMap(({ partitionData }) => partitionData.flatMap(({ records }) => (records ? [records] : [])));
  } catch (error) {
    // The session decodes the request again, and closes the connection if it is malformed.
    if (error instanceof ProtocolError) return [];
    throw error;
  }
}

function summarize(batch: Uint8Array, decompression: Decompression): RecordsSummary | null {
  const read = readBatchHeader(batch);
  if (!read.ok || read.header.sizeBytes !== batch.length || batch.length > BYTES_MAX) return null;
  if (!verifyBatchCrc(batch, 0)) return null;
  const bytesMax = Math.min(BYTES_MAX, batch.length * EXPANSION_MAX);
  return summarizeBatchRecords(batch, read.header, SCHEDULING_HEADERS, { with: decompression, bytesMax });
}

import { encodeBatch, produce, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import { decodeResponse, encodeRequest } from "./wire.ts";

export const PRODUCE = { api: produce, version: 7 };
const ACKS_ALL = -1;
const TIMEOUT_MS = 30_000;

export interface ProduceOptions {
  /** The request has the same batch for each of these. Default: partition 0. */
  readonly partitions?: readonly number[];
  /** Records per batch. Default: 1. */
  readonly recordCount?: number;
}

/** Returns the body of a Produce request with acks=all, whose records have `valueBytes` filler bytes each. */
export function produceRequestOf(
  topic: string,
  valueBytes: number,
  { partitions = [0], recordCount = 1 }: ProduceOptions = {},
): RequestInputOf<typeof produce> {
  const record = { timestamp: Date.now(), key: null, value: Buffer.alloc(valueBytes, "chronik ") };
  const records = encodeBatch({ records: Array.from({ length: recordCount }, () => record) });
  const topicData = [{ name: topic, partitionData: partitions.map((index) => ({ index, records })) }];
  return { transactionalId: null, acks: ACKS_ALL, timeoutMs: TIMEOUT_MS, topicData };
}

export function encodeProduceRequest(...request: Parameters<typeof produceRequestOf>): Buffer {
  return encodeRequest(PRODUCE, produceRequestOf(...request));
}

/** Returns the base offset of the first partition. @throws Error if its batch was rejected. */
export function baseOffsetOf({ responses }: ResponseOf<typeof produce>): number {
  const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
  if (errorCode !== 0) throw new Error(`error ${errorCode} for a produce request`);
  return baseOffset;
}

/** Like {@link baseOffsetOf}, for the response to {@link encodeProduceRequest} without its length prefix. */
export function readBaseOffset(frame: Uint8Array): number {
  return baseOffsetOf(decodeResponse(PRODUCE, frame));
}

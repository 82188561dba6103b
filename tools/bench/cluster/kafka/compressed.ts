/*
 * Produces batches of 500 JSON events, of 115 KB before compression. librdkafka has compressed them (see
 * `batches/record.py`), so they are the same for every broker and every version of Node.js.
 */
import { readFileSync } from "node:fs";
import { stampCrc } from "@chronik/kafka-protocol";
import type { Endpoint } from "../exchange.ts";
import { requireAppended } from "./offsets.ts";
import { encodeBatchRequest, sendInRotation } from "./prebuilt.ts";

export const CODECS = ["LZ4", "Snappy", "zstd", "gzip"] as const;
export type Codec = (typeof CODECS)[number];

export const EVENTS_PER_BATCH = 500;
export const JSON_TOPIC = { name: "json", partitions: 12 } as const;
const BATCHES_PER_REQUEST = 4;
const CONNECTIONS = 4;
const BASE_TIMESTAMP_AT = 27;
const MAX_TIMESTAMP_AT = 35;

/** The partitions of each request. */
const ROTATION: readonly number[][] = Array.from(
  { length: JSON_TOPIC.partitions / BATCHES_PER_REQUEST },
  (_, request) => Array.from({ length: BATCHES_PER_REQUEST }, (_, index) => request * BATCHES_PER_REQUEST + index),
);

export interface Produced {
  /** MB/s of requests as sent. */
  readonly value: number;
  readonly bytes: number;
  readonly records: number;
}

/** Returns the recorded batch with its timestamps moved to `nowMs`, so that it does not expire on arrival. */
export function readEventBatch(codec: Codec, nowMs: number): Buffer {
  const batch = readFileSync(new URL(`batches/${codec.toLowerCase()}.bin`, import.meta.url));
  const spanMs = batch.readBigInt64BE(MAX_TIMESTAMP_AT) - batch.readBigInt64BE(BASE_TIMESTAMP_AT);
  batch.writeBigInt64BE(BigInt(nowMs) - spanMs, BASE_TIMESTAMP_AT);
  batch.writeBigInt64BE(BigInt(nowMs), MAX_TIMESTAMP_AT);
  stampCrc(batch, 0, batch.length);
  return batch;
}

/** @throws Error if the server did not append every record. */
export function produceCompressed(endpoint: Endpoint, topic: string, codec: Codec, seconds: number): Promise<Produced> {
  const batch = readEventBatch(codec, Date.now());
  const requests = ROTATION.map((partitions) => encodeBatchRequest(topic, partitions, batch));
  return requireAppended(endpoint, topic, async () => {
    const { bytes, bytesPerS } = await sendInRotation(endpoint, requests, seconds, CONNECTIONS);
    const records = (bytes / requests[0]!.length) * BATCHES_PER_REQUEST * EVENTS_PER_BATCH;
    return { value: bytesPerS / 1e6, bytes, records };
  });
}

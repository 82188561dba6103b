/**
 * Record batches from three clients, each with its default settings for the codec:
 *
 * - `java`: `MemoryRecords.withRecords` of kafka-clients 4.4.0.
 * - `librdkafka`: produced by librdkafka 2.16.0 to its mock cluster, and fetched from there.
 * - `franz-go`: the records of the Java batch, compressed by `kgo.DefaultCompressor` of franz-go 1.22.4.
 *
 * A `small` batch has three JSON events. A `blocks` batch has 20 repetitive records, which fill several blocks of each
 * codec. `sha256` is the hash of the records as the codec's reference library decompresses them.
 */
import { readFileSync } from "node:fs";
import type { CompressionCodec } from "@chronik/kafka-protocol";

export interface ClientBatch {
  readonly client: "java" | "librdkafka" | "franz-go";
  readonly content: "small" | "blocks";
  readonly codec: CompressionCodec;
  readonly plainBytes: number;
  readonly sha256: string;
  readonly batch: Buffer;
  /** The compressed records. */
  readonly payload: Buffer;
}

type StoredBatch = Omit<ClientBatch, "batch" | "payload"> & { readonly base64: string };

const BATCH_HEADER_BYTES = 61;
const stored: StoredBatch[] = JSON.parse(readFileSync(new URL("client-batches.json", import.meta.url), "utf8"));

export const CLIENT_BATCHES: readonly ClientBatch[] = stored.map(({ base64, ...rest }) => {
  const batch = Buffer.from(base64, "base64");
  return { ...rest, batch, payload: batch.subarray(BATCH_HEADER_BYTES) };
});

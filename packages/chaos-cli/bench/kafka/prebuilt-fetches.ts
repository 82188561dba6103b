import { Kafka, logLevel } from "kafkajs";
import { encodeCommittedFetch } from "../../src/transactions/committed-fetch.ts";
import { type Door, exchange } from "../exchange.ts";
import { CONNECTIONS, RECORD_BYTES } from "./prebuilt.ts";

/** A fetch is answered with 1 MiB at most: 16 batches of 64 records. */
const FETCHED_RECORDS = 1024;
/** From the end of each partition: less than retention leaves of it. */
const PARTITION_FETCHES_MAX = 48;

/** Fetches of the newest records of a topic, encoded once. @throws Error where a partition has too few. */
export async function prebuiltFetches({ host, port }: Door, topic: string): Promise<Buffer[]> {
  const admin = new Kafka({ brokers: [`${host}:${port}`], logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  const partitions = await admin.fetchTopicOffsets(topic).finally(() => admin.disconnect());
  return partitions.flatMap(({ partition, low, high }) => {
    const length = Math.min(PARTITION_FETCHES_MAX, Math.floor((Number(high) - Number(low)) / FETCHED_RECORDS));
    if (length === 0)
      throw new Error(`${topic} has too few records to read: let --only name the case that writes them, too`);
    const first = Number(high) - length * FETCHED_RECORDS;
    return Array.from({ length }, (_, at) => encodeCommittedFetch(topic, partition, first + at * FETCHED_RECORDS));
  });
}

/** Sends each fetch once, and then all again for as long as there is time. @throws Error where the answers lack records. */
export async function sendFetches(
  door: Door,
  fetches: readonly Buffer[],
  seconds: number,
): Promise<{ readonly bytes: number; readonly bytesPerS: number }> {
  const startMs = performance.now();
  let count = 0;
  const requests = { next: () => fetches[count++ % fetches.length]! };
  const goesOn = () => count < fetches.length || performance.now() - startMs < seconds * 1000;
  const moved = await Promise.all(Array.from({ length: CONNECTIONS }, () => exchange(door, requests, goesOn)));
  const tookS = (performance.now() - startMs) / 1000;
  const bytes = moved.reduce((sum, { received }) => sum + received, 0);
  // An answer ends where a segment does, so a few are shorter.
  const isShort = bytes < 0.9 * count * FETCHED_RECORDS * RECORD_BYTES;
  if (isShort) throw new Error(`${count} fetches have brought only ${bytes} bytes`);
  return { bytes, bytesPerS: bytes / tookS };
}

import { encodeCommittedFetch } from "../../../../packages/chaos-cli/src/transactions/committed-fetch.ts";
import { type Endpoint, exchange, type Listener } from "../exchange.ts";
import { fetchOffsets } from "./offsets.ts";
import { CONNECTIONS, prebuiltRequest, RECORD_BYTES, requireAccepted } from "./prebuilt.ts";

/** A fetch returns at most 1 MiB: 16 batches of 64 records. */
const FETCHED_RECORDS = 1024;
/** Counted from the end of each partition, and less than retention keeps. */
const PARTITION_FETCHES_MAX = 48;
const BATCH_RECORDS = 64;

/** Writes as many records to each partition as {@link prebuiltFetches} reads. */
export async function writeRecordsToFetch(endpoint: Endpoint, topic: string, partitionCount: number): Promise<void> {
  const partitions = Array.from({ length: partitionCount }, (_, index) => index);
  const request = prebuiltRequest(topic, { partitions, batchBytes: BATCH_RECORDS * RECORD_BYTES });
  const requestCount = (PARTITION_FETCHES_MAX * FETCHED_RECORDS) / BATCH_RECORDS;
  await requireAccepted(endpoint, request);
  await exchange(endpoint, { next: () => request }, (count) => count < requestCount);
}

/** Pre-encodes fetches of a topic's newest records. @throws Error if a partition has too few. */
export async function prebuiltFetches(endpoint: Endpoint, topic: string): Promise<Buffer[]> {
  const partitions = await fetchOffsets(endpoint, topic);
  return partitions.flatMap(({ partition, low, high }) => {
    const length = Math.min(PARTITION_FETCHES_MAX, Math.floor((Number(high) - Number(low)) / FETCHED_RECORDS));
    if (length === 0) throw new Error(`partition ${partition} of ${topic} has too few records to fetch`);
    const first = Number(high) - length * FETCHED_RECORDS;
    return Array.from({ length }, (_, at) => encodeCommittedFetch(topic, partition, first + at * FETCHED_RECORDS));
  });
}

/** Sends each fetch once, then repeats them until the time is up. @throws Error if the responses lack records. */
export async function sendFetches(
  endpoint: Listener,
  fetches: readonly Buffer[],
  seconds: number,
): Promise<{ readonly bytes: number; readonly bytesPerS: number }> {
  const startMs = performance.now();
  let count = 0;
  const requests = { next: () => fetches[count++ % fetches.length]! };
  const shouldContinue = () => count < fetches.length || performance.now() - startMs < seconds * 1000;
  const moved = await Promise.all(
    Array.from({ length: CONNECTIONS }, () => exchange(endpoint, requests, shouldContinue)),
  );
  const tookS = (performance.now() - startMs) / 1000;
  const bytes = moved.reduce((sum, { received }) => sum + received, 0);
  // A response ends at a segment boundary, so a few are shorter.
  const isShort = bytes < 0.9 * count * FETCHED_RECORDS * RECORD_BYTES;
  if (isShort) throw new Error(`${count} fetches returned only ${bytes} bytes`);
  return { bytes, bytesPerS: bytes / tookS };
}

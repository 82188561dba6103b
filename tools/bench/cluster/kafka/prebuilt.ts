import { encodeProduceRequest, PRODUCE, readBaseOffset } from "../../../../packages/chaos-cli/src/produce.ts";
import { encodeRequest } from "../../../../packages/chaos-cli/src/wire.ts";
import { type Endpoint, exchange, type Listener, openSocket } from "../exchange.ts";
import { roundTrip } from "./frames.ts";

export const CONNECTIONS = 2;
export const RECORD_BYTES = 1000;
/** Longer than the timeout in the request, so that the server reports its own error first. */
const RESPONSE_MS_MAX = 60_000;

interface RequestContents {
  /** The request has one batch for each of these. */
  readonly partitions: readonly number[];
  readonly batchBytes: number;
}

/**
 * Encodes a produce request for repeated sending, so that the client's cost is negligible and only the server is
 * measured.
 */
export function prebuiltRequest(topic: string, { partitions, batchBytes }: RequestContents): Buffer {
  const recordCount = Math.max(1, Math.round(batchBytes / RECORD_BYTES));
  return encodeProduceRequest(topic, RECORD_BYTES, { partitions, recordCount });
}

/** Encodes a produce request with acks=all that has the batch once for each partition. */
export function encodeBatchRequest(topic: string, partitions: readonly number[], records: Uint8Array): Buffer {
  const topicData = [{ name: topic, partitionData: partitions.map((index) => ({ index, records })) }];
  return encodeRequest(PRODUCE, { transactionalId: null, acks: -1, timeoutMs: RESPONSE_MS_MAX / 2, topicData });
}

/**
 * Sends the request as fast as the server responds. Returns bytes per second. @throws Error if the first request is
 * rejected.
 */
export async function sendPrebuilt(endpoint: Endpoint, request: Buffer, seconds: number): Promise<number> {
  await requireAccepted(endpoint, request);
  return (await sendInRotation(endpoint, [request], seconds, CONNECTIONS)).bytesPerS;
}

/** Sends the requests in rotation, as fast as the server responds. The responses are not checked. */
export async function sendInRotation(
  endpoint: Listener,
  rotation: readonly Buffer[],
  seconds: number,
  connections: number,
): Promise<{ readonly bytes: number; readonly bytesPerS: number }> {
  const startMs = performance.now();
  const shouldContinue = () => performance.now() - startMs < seconds * 1000;
  let count = 0;
  const requests = { next: () => rotation[count++ % rotation.length]! };
  const moved = await Promise.all(
    Array.from({ length: connections }, () => exchange(endpoint, requests, shouldContinue)),
  );
  const bytes = moved.reduce((sum, { sent }) => sum + sent, 0);
  return { bytes, bytesPerS: bytes / ((performance.now() - startMs) / 1000) };
}

/** Sends the request once. @throws Error if its first partition is rejected. */
export async function requireAccepted(endpoint: Endpoint, request: Buffer): Promise<void> {
  const socket = await openSocket(endpoint);
  readBaseOffset(await roundTrip(socket, request, RESPONSE_MS_MAX).finally(() => socket.destroy()));
}

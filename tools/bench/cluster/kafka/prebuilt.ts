import { connect } from "node:net";
import { encodeBatch, encodeRequest, produce } from "@chronik/kafka-protocol";
import { readProduceResponse } from "../../../../packages/chaos-cli/src/produce.ts";
import { type Endpoint, exchange } from "../exchange.ts";

export const CONNECTIONS = 2;
export const RECORD_BYTES = 1000;
const PRODUCE_VERSION = 7;
const ACKS_ALL = -1;
const TIMEOUT_MS = 30_000;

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
  const timestamp = Date.now();
  const value = Buffer.alloc(RECORD_BYTES, "chronik ");
  const count = Math.max(1, Math.round(batchBytes / RECORD_BYTES));
  const records = encodeBatch({ records: Array.from({ length: count }, () => ({ timestamp, key: null, value })) });
  const partitionData = partitions.map((index) => ({ index, records }));
  const body = {
    transactionalId: null,
    acks: ACKS_ALL,
    timeoutMs: TIMEOUT_MS,
    topicData: [{ name: topic, partitionData }],
  };
  const message = { api: produce, version: PRODUCE_VERSION, correlationId: 1, clientId: "chronik-bench", body };
  return Buffer.concat(encodeRequest(message));
}

/**
 * Sends the request as fast as the server responds. Returns bytes per second. @throws Error if the first request is
 * rejected.
 */
export async function sendPrebuilt(
  endpoint: Endpoint,
  request: Buffer,
  seconds: number,
  connections = CONNECTIONS,
): Promise<number> {
  await requireAccepted(endpoint, request);
  const startMs = performance.now();
  const shouldContinue = () => performance.now() - startMs < seconds * 1000;
  const requests = { next: () => request };
  const sent = await Promise.all(
    Array.from({ length: connections }, () => exchange(endpoint, requests, shouldContinue)),
  );
  return sent.reduce((sum, bytes) => sum + bytes.sent, 0) / ((performance.now() - startMs) / 1000);
}

/** Sends the request once. @throws Error if its first partition is rejected. */
export async function requireAccepted({ host, port }: Endpoint, request: Buffer): Promise<void> {
  const socket = connect({ host, port });
  try {
    socket.write(request);
    let bytes = Buffer.alloc(0);
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      bytes = Buffer.concat([bytes, chunk]);
      const response = readProduceResponse(bytes);
      if (response === null) continue;
      if (response.errorCode === 0) return;
      throw new Error(`the server at ${host}:${port} rejected a produce request with error ${response.errorCode}`);
    }
    throw new Error(`the server at ${host}:${port} closed the connection`);
  } finally {
    socket.destroy();
  }
}

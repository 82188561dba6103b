import { connect } from "node:net";
import { encodeBatch, encodeRequest, produce } from "@chronik/kafka-protocol";
import { readProduceResponse } from "../../src/produce.ts";
import { type Door, exchange } from "../exchange.ts";

export const CONNECTIONS = 2;
export const RECORD_BYTES = 1000;
const PRODUCE_VERSION = 7;
const ACKS_ALL = -1;
const TIMEOUT_MS = 30_000;

interface RequestContents {
  /** Each has one batch in the request. */
  readonly partitions: readonly number[];
  readonly batchBytes: number;
}

/** A produce request, encoded once and sent again and again: the sender costs next to nothing, and what is measured is the server. */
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

/** Sends the request as fast as it is answered. Resolves with the bytes a second. @throws Error where the server refuses the first one. */
export async function sendPrebuilt(
  door: Door,
  request: Buffer,
  seconds: number,
  connections = CONNECTIONS,
): Promise<number> {
  await requireAccepted(door, request);
  const startMs = performance.now();
  const goesOn = () => performance.now() - startMs < seconds * 1000;
  const requests = { next: () => request };
  const sent = await Promise.all(Array.from({ length: connections }, () => exchange(door, requests, goesOn)));
  return sent.reduce((sum, bytes) => sum + bytes.sent, 0) / ((performance.now() - startMs) / 1000);
}

/** Sends the request once. @throws Error where the server refuses its first partition. */
export async function requireAccepted({ host, port }: Door, request: Buffer): Promise<void> {
  const socket = connect({ host, port });
  try {
    socket.write(request);
    let bytes = Buffer.alloc(0);
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      bytes = Buffer.concat([bytes, chunk]);
      const answer = readProduceResponse(bytes);
      if (answer === null) continue;
      if (answer.errorCode === 0) return;
      throw new Error(`the server at ${host}:${port} refuses a produce request with error ${answer.errorCode}`);
    }
    throw new Error(`the server at ${host}:${port} has closed the connection`);
  } finally {
    socket.destroy();
  }
}

/* One producer at a fixed rate, and consumers at the end of the log that compare bytes but decode no records. */
import type { Socket } from "node:net";
import { BATCH_HEADER_BYTES, encodeBatch } from "@chronik/kafka-protocol";
import { readBaseOffset } from "../../../../packages/chaos-cli/src/produce.ts";
import { within } from "../../../../packages/chaos-cli/src/wait-for.ts";
import { type Listener, openSocket } from "../exchange.ts";
import { FetchConnection } from "../fetch-connection.ts";
import { readFrames, roundTrip } from "./frames.ts";
import type { Latency } from "./open-loop.ts";
import { summarizeLatencies } from "./paced.ts";
import { encodeBatchRequest, RECORD_BYTES } from "./prebuilt.ts";

const CONSUMERS = 5;
const BATCH_RECORDS = 64;
/** Low enough that the server and the clients leave CPU time to spare on two cores, also with TLS. */
const BYTES_PER_S = 20e6;
const DRAIN_MS_MAX = 60_000;
/** The broker assigns the base offset and the leader epoch, which precede the magic byte. */
const MAGIC_AT = 16;

export interface FanOutLoad {
  readonly endpoint: Listener;
  readonly topic: string;
  readonly seconds: number;
  /** Returns the server's total CPU time. */
  readonly cpuMs: () => number;
  readonly signal: AbortSignal;
}

export interface FanOutResult {
  /** Bytes of batches that the consumers received together. */
  readonly bytes: number;
  /** The server's CPU time, without the handshakes. */
  readonly cpuMs: number;
  /** From the producer's write until a consumer has the whole batch. */
  readonly latency: Latency;
}

/** @throws Error if a batch is rejected, or if a consumer does not receive every byte in order. */
export async function runFanOut({ endpoint, topic, seconds, cpuMs, signal }: FanOutLoad): Promise<FanOutResult> {
  const record = { timestamp: Date.now(), key: null, value: Buffer.alloc(RECORD_BYTES, "chronik ") };
  const batch = Buffer.from(encodeBatch({ records: Array.from({ length: BATCH_RECORDS }, () => record) }));
  const request = encodeBatchRequest(topic, [0], batch);
  const intervalMs = (1000 * batch.length) / BYTES_PER_S;
  const batchCount = Math.ceil((seconds * 1000) / intervalMs);
  const sendTimes: number[] = [];
  const bySecond: number[][] = [];
  using cleanup = new DisposableStack();

  const consume = async (consumer: FetchConnection, firstOffset: number): Promise<void> => {
    for (let received = 0; received < batchCount;) {
      const fetchOffset = firstOffset + received * BATCH_RECORDS;
      const { errorCode, records } = (await consumer.fetch(topic, [{ partition: 0, fetchOffset }]))[0]!;
      const nowMs = performance.now();
      if (errorCode !== 0) throw new Error(`error ${errorCode} for a fetch of ${topic} at offset ${fetchOffset}`);
      for (let count = countBatches(records ?? new Uint8Array(), batch, fetchOffset); count > 0; count--) {
        const second = Math.floor((received * intervalMs) / 1000);
        bySecond[second] ??= [];
        bySecond[second].push(nowMs - sendTimes[received++]!);
      }
    }
  };

  /** A stalled server does not hold back any write. */
  const produce = (socket: Socket): Promise<void> => {
    const startMs = performance.now();
    const send = (): void => {
      while (sendTimes.length < batchCount && startMs + sendTimes.length * intervalMs <= performance.now()) {
        sendTimes.push(performance.now());
        socket.write(request);
      }
    };
    cleanup.use(setInterval(send, 1));
    let acknowledged = 0;
    return new Promise((resolve, reject) => {
      socket.on("error", reject).on("close", () => reject(new Error("the server closed the producer's connection")));
      readFrames(socket, (frame) => {
        try {
          readBaseOffset(frame.subarray(4));
          if (++acknowledged === batchCount) resolve();
        } catch (error) {
          reject(error);
        }
      });
    });
  };

  const producer = cleanup.adopt(await openSocket(endpoint), (socket) => socket.destroy());
  const consumers: FetchConnection[] = [];
  while (consumers.length < CONSUMERS) consumers.push(cleanup.use(await FetchConnection.open(endpoint)));
  const endOffset = readBaseOffset(await roundTrip(producer, request, DRAIN_MS_MAX)) + BATCH_RECORDS;
  const cpuMsBefore = cpuMs();
  await within(
    { what: "the consumers to receive every batch", timeoutMs: seconds * 1000 + DRAIN_MS_MAX, signal },
    Promise.all([...consumers.map((consumer) => consume(consumer, endOffset)), produce(producer)]),
  );
  const bytes = CONSUMERS * batchCount * batch.length;
  return { bytes, cpuMs: cpuMs() - cpuMsBefore, latency: summarizeLatencies(bySecond) };
}

/**
 * Counts the complete batches in a fetch response. Apache Kafka may end one with a partial batch.
 *
 * @throws Error if one is not the sent batch at the expected offset.
 */
export function countBatches(records: Uint8Array, sent: Buffer, fetchOffset: number): number {
  const bytes = Buffer.from(records.buffer, records.byteOffset, records.length);
  const count = Math.floor(bytes.length / sent.length);
  const recordCount = sent.readInt32BE(BATCH_HEADER_BYTES - 4);
  for (let index = 0; index < count; index++) {
    const batch = bytes.subarray(index * sent.length, (index + 1) * sent.length);
    const offset = fetchOffset + index * recordCount;
    if (Number(batch.readBigInt64BE(0)) !== offset || !batch.subarray(MAGIC_AT).equals(sent.subarray(MAGIC_AT))) {
      throw new Error(`a consumer did not receive the batch that was produced at offset ${offset}`);
    }
  }
  return count;
}

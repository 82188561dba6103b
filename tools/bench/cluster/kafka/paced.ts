/* A producer of small requests that neither encodes nor spins, and so leaves the CPU to the servers. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { encodeProduceRequest, readBaseOffset } from "../../../../packages/chaos-cli/src/produce.ts";
import type { Endpoint } from "../exchange.ts";
import { readFrames } from "./frames.ts";
import type { Latency } from "./open-loop.ts";

export const PACED_RECORD_BYTES = 1024;
const DRAIN_MS_MAX = 60_000;

export interface PacedLoad {
  readonly topic: string;
  /** The leader of each partition. */
  readonly leaders: readonly Endpoint[];
  /** A multiple of the number of partitions. Default: one for each. */
  readonly connections?: number;
  /** Null sends each request when the previous one is acknowledged. */
  readonly requestsPerS: number | null;
  readonly seconds: number;
  readonly signal: AbortSignal;
}

/**
 * Sends requests of one record over the connections in turn. Each connection writes to one partition.
 *
 * @throws Error if a request is rejected or gets no response.
 */
export async function sendPaced(load: PacedLoad): Promise<{ requests: number; latency: Latency }> {
  const { leaders, connections = leaders.length } = load;
  const sockets: Socket[] = [];
  try {
    // One at a time, because thousands would overflow the listen backlog.
    while (sockets.length < connections) {
      sockets.push(connect({ ...leaders[sockets.length % leaders.length]!, signal: AbortSignal.any([load.signal]) }));
      await once(sockets.at(-1)!, "connect");
    }
    const bySecond = await collectLatencies(sockets, load);
    return { requests: bySecond.flat().length, latency: summarizeLatencies(bySecond) };
  } finally {
    for (const socket of sockets) socket.destroy();
  }
}

/**
 * Returns the latencies of the requests that were sent in each second. They count from the write, because the timer's
 * delay would exceed the floor's latency. At a fixed rate, a stalled server does not hold back any write.
 */
function collectLatencies(
  sockets: readonly Socket[],
  { topic, leaders, requestsPerS, seconds }: PacedLoad,
): Promise<number[][]> {
  const requests = leaders.map((_, index) => encodeProduceRequest(topic, PACED_RECORD_BYTES, { partitions: [index] }));
  const sendTimes = sockets.map((): number[] => []);
  const bySecond: number[][] = [];
  const startMs = performance.now();
  let sent = 0;
  let received = 0;
  const timers: NodeJS.Timeout[] = [];
  const nextMs = (): number => (requestsPerS === null ? performance.now() - startMs : (sent * 1000) / requestsPerS);
  const isDue = (): boolean => (requestsPerS === null ? sent === received : startMs + nextMs() <= performance.now());
  return new Promise<number[][]>((resolve, reject) => {
    const send = (): void => {
      while (nextMs() < seconds * 1000 && isDue()) {
        const connection = sent % sockets.length;
        sendTimes[connection]!.push(performance.now() - startMs);
        sockets[connection]!.write(requests[sent % requests.length]!);
        sent++;
      }
      if (sent === received && nextMs() >= seconds * 1000) resolve(bySecond);
    };
    for (const [connection, socket] of sockets.entries()) {
      socket.on("error", reject).on("close", () => reject(new Error("the server closed a connection")));
      readFrames(socket, (frame) => {
        const sentMs = sendTimes[connection]!.shift()!;
        const second = Math.floor(sentMs / 1000);
        bySecond[second] ??= [];
        bySecond[second].push(performance.now() - startMs - sentMs);
        received++;
        try {
          readBaseOffset(frame.subarray(4));
          send();
        } catch (error) {
          reject(error);
        }
      });
    }
    const giveUp = (): void => reject(new Error(`${sent - received} requests got no response`));
    timers.push(setTimeout(giveUp, seconds * 1000 + DRAIN_MS_MAX));
    if (requestsPerS !== null) timers.push(setInterval(send, 1));
    send();
  }).finally(() => timers.forEach(clearTimeout));
}

/** @param bySecond The latencies of the requests that were sent in each second. */
export function summarizeLatencies(bySecond: readonly (readonly number[])[]): Latency {
  const all = bySecond.flat();
  const p99BySecond = bySecond.flatMap((latencies) => quantile(latencies, 0.99));
  return { p50: quantile(all, 0.5), p99: quantile(all, 0.99), p99BySecond };
}

function quantile(values: readonly number[], fraction: number): number {
  return Float64Array.from(values).sort()[Math.floor(values.length * fraction)]!;
}

import { readFileSync } from "node:fs";
import { type Compression, encodeBatch, produce } from "@chronik/kafka-protocol";
// Imported from source, like the node, so that validation can be replaced with a stub.
import { BatchIntake } from "../../../packages/broker/src/partitions/replica/batch-intake.ts";
import type { BenchClient } from "./bench-client.ts";
import { decoded, encoded } from "./bench-client.ts";
import { type BenchNode, TOPIC } from "./bench-node.ts";
import type { Codec } from "./codecs.ts";

export interface Load {
  readonly codec: Codec;
  readonly compression: Compression;
  readonly records: number;
  readonly recordBytes: number;
  readonly inFlight: number;
  readonly requests: number;
  readonly rounds: number;
}

/** CPU time per batch. The minimum over all rounds is used, since other load can only increase it. */
interface Times {
  /** Summed over all threads. */
  readonly cpuUs: number;
  readonly mainThreadUs: number;
}

export interface Cost {
  readonly batchBytes: number;
  readonly without: Times;
  readonly with: Times;
}

const VERSION = 9;
const WARM_UP_ROUNDS = 4;

const read = BatchIntake.prototype.read;
/** A stub that trusts the batch header and skips validation. */
const skipValidation: typeof read = (_partition, { header }, _rules, done) => {
  done({ ok: true, maxTimestamp: header.maxTimestamp });
};

export async function measure(node: BenchNode, load: Load): Promise<Cost> {
  const batch = batchOf(load);
  const connections = Array.from({ length: load.inFlight }, () => {
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records: batch }] }];
    return { client: node.connect(), request: encoded(produce, VERSION, { acks: 1, timeoutMs: 30_000, topicData }) };
  });
  const times: { without: Times[]; with: Times[] } = { without: [], with: [] };
  for (let count = -WARM_UP_ROUNDS; count < load.rounds; count++) {
    for (const kind of count % 2 === 0 ? (["without", "with"] as const) : (["with", "without"] as const)) {
      BatchIntake.prototype.read = kind === "with" ? read : skipValidation;
      const round = await timed(() => produceAll(connections, load.requests));
      if (count >= 0) times[kind].push(round);
    }
  }
  return { batchBytes: batch.length, without: least(times.without), with: least(times.with) };

  async function timed(work: () => Promise<void>): Promise<Times> {
    const cpu = process.cpuUsage();
    const mainThread = mainThreadUs();
    await work();
    const mainThreadEnd = mainThreadUs();
    const { user, system } = process.cpuUsage(cpu);
    const perBatch = (us: number) => us / load.requests;
    return { cpuUs: perBatch(user + system), mainThreadUs: perBatch(mainThreadEnd - mainThread) };
  }
}

/** Returns the main thread's CPU time. Linux reports it in nanoseconds; other systems need Node.js 23.9 or later. */
export function mainThreadUs(): number {
  if (process.platform === "linux") return Number(readFileSync("/proc/self/schedstat", "latin1").split(" ")[0]) / 1000;
  const { threadCpuUsage } = process as { readonly threadCpuUsage?: () => { user: number; system: number } };
  const usage = threadCpuUsage?.();
  return usage === undefined ? Number.NaN : usage.user + usage.system;
}

/** Builds a batch of distinct JSON access log lines that compress to about a tenth of their size. */
function batchOf({ codec, compression, records: count, recordBytes }: Load): Uint8Array {
  const timestamp = Date.now();
  const records = Array.from({ length: count }, (_, index) => {
    const line =
      `{"user":${(index * 7919) % 100_003},"path":"/products/${(index * 31) % 997}",` +
      `"t":${timestamp + index * 37},"agent":"`;
    const value = Buffer.from(line.padEnd(recordBytes - 2, "Mozilla/5.0 (X11; Linux x86_64) ").concat('"}'));
    return { timestamp: timestamp + (index >> 4), key: null, value };
  });
  return encodeBatch({ records, ...(codec !== "none" && { compression: { codec, with: compression } }) });
}

/** Each connection resends its request as soon as the response arrives. */
function produceAll(
  connections: readonly { client: BenchClient; request: Uint8Array }[],
  count: number,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let unsent = count;
    let pending = count;
    const next = (client: BenchClient, request: Uint8Array) => {
      if (unsent-- <= 0) return;
      client.send(request, (chunks) => {
        if (pending === count) requireAccepted(chunks, reject);
        if (--pending === 0) resolve();
        else setImmediate(next, client, request);
      });
    };
    for (const { client, request } of connections) next(client, request);
  });
}

function requireAccepted(chunks: readonly Uint8Array[], reject: (error: Error) => void): void {
  const response = decoded(produce, VERSION, chunks).responses[0]!.partitionResponses[0]!;
  if (response.errorCode !== 0) reject(new Error(`error ${response.errorCode}: ${response.errorMessage}`));
}

function least(times: readonly Times[]): Times {
  return {
    cpuUs: Math.min(...times.map(({ cpuUs }) => cpuUs)),
    mainThreadUs: Math.min(...times.map(({ mainThreadUs }) => mainThreadUs)),
  };
}

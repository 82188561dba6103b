/*
 * Measures the event loop cost of fetches:
 *
 * `npm run bench -- fetch [--partitions 10000] [--rounds 10] [--directory path] [--json]`
 *
 * Runs a complete node on the local disk, from request bytes to response bytes, without sockets. The fetched data was
 * written just before.
 */

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { createTopics, encodeBatch, fetch, metadata, produce, verifyBatchCrc } from "@chronik/kafka-protocol";
import { parseFlags, positiveInteger } from "../../command.ts";
import { DIRECTORY_FLAGS, OUTPUT_FLAGS } from "../shared/flags.ts";
import { ENVIRONMENT } from "../shared/output.ts";
import { type BenchClient, decoded, encoded } from "./bench-client.ts";
import { BenchNode, TOPIC } from "./bench-node.ts";

const HELP = `npm run bench -- fetch [options]

Measure the main thread time of fetching a small batch, a megabyte, and many idle partitions.

  --partitions <n>   Number of idle partitions (default 10000)
  --rounds <n>       Rounds per case; the fastest is reported (default 10)
  --directory <path> Directory for about 50 MB of temporary data (default: the system's temporary directory)
  --json             Print one JSON document instead of the table`;

const { values } = parseFlags(HELP, {
  options: {
    partitions: { type: "string", default: "10000" },
    rounds: { type: "string", default: "10" },
    ...DIRECTORY_FLAGS,
    ...OUTPUT_FLAGS,
  },
});

const IDLE_TOPIC = "idle";
const VERSION = 12;
const BATCHES = 1500;
const RECORDS = 10;
/** The kernel's thread CPU time can be a few milliseconds stale, so a round must take much longer than that. */
const SMALL_FETCHES = 6000;
const LARGE_FETCHES = 150;
const IDLE_FETCHES = 15;
const SESSION_FETCHES = 20_000;

async function run(): Promise<void> {
  const rounds = positiveInteger("rounds", values.rounds);
  const partitions = positiveInteger("partitions", values.partitions);
  const directory = mkdtempSync(join(values.directory, "chronik-bench-"));
  const node = await BenchNode.start(directory);
  const client = node.connect();
  const measurements: { name: string; us: number }[] = [];
  const measure = (name: string, requests: readonly Uint8Array[]) =>
    measureEach(name, requests.length, async () => {
      for (const request of requests) await send(client, request);
    });
  const measureEach = async (name: string, fetches: number, run: () => Promise<void>) => {
    let least = Number.POSITIVE_INFINITY;
    for (let round = 0; round < rounds; round++) {
      const before = mainThreadUs();
      await run();
      least = Math.min(least, (mainThreadUs() - before) / fetches);
    }
    measurements.push({ name, us: Math.round(least * 10) / 10 });
  };
  try {
    await fill(client);
    const small = Array.from({ length: SMALL_FETCHES }, (_, index) =>
      request([(index % BATCHES) * RECORDS], { bytesMax: 11_000 }),
    );
    await measure("one batch of 10 KB", small);
    const large = Array.from({ length: LARGE_FETCHES }, (_, index) =>
      request([(index % 14) * 1000], { bytesMax: 2 ** 20 }),
    );
    await measure("1 MiB", large);
    const batch = encodeBatch({ records: records() });
    await measureEach("of which checksums", LARGE_FETCHES, async () => {
      for (let bytes = 0; bytes < LARGE_FETCHES * 2 ** 20; bytes += batch.length) verify(batch);
    });
    await createIdle(client, partitions);
    const idle = Array.from({ length: partitions }, () => 0);
    await measure(`${partitions} idle partitions`, Array(IDLE_FETCHES).fill(request(idle, { topic: IDLE_TOPIC })));
    await measure(
      "the same with maxWaitMs=1",
      Array(IDLE_FETCHES).fill(request(idle, { topic: IDLE_TOPIC, maxWaitMs: 1 })),
    );
    const session = await Session.open(client, idle);
    await measureEach("the same with a session", SESSION_FETCHES, () => session.fetch(SESSION_FETCHES));
  } finally {
    await node.stop();
    rmSync(directory, { recursive: true });
  }
  const environment = { ...ENVIRONMENT, load: loadavg()[0] };
  if (values.json) console.log(JSON.stringify({ environment, rounds, measurements }, undefined, 2));
  else {
    console.log(`Node ${process.version}; main thread µs per fetch, best of ${rounds} rounds`);
    for (const { name, us } of measurements) console.log(`${name.padEnd(40)}${us.toLocaleString("en").padStart(10)}`);
  }
  process.exit(0);
}

/** A fetch session client, which lists its partitions only once (KIP-227). */
class Session {
  readonly #client: BenchClient;
  readonly #id: number;
  #epoch = 1;

  private constructor(client: BenchClient, id: number) {
    this.#client = client;
    this.#id = id;
  }

  static async open(client: BenchClient, offsets: readonly number[]): Promise<Session> {
    const topics = [{ topic: IDLE_TOPIC, partitions: wanted(offsets, 2 ** 20) }];
    const body = { maxWaitMs: 0, minBytes: 1, sessionEpoch: 0, topics };
    return new Session(client, (await client.request(fetch, VERSION, body)).sessionId);
  }

  async fetch(count: number): Promise<void> {
    for (let sent = 0; sent < count; sent++) {
      const fields = { sessionId: this.#id, sessionEpoch: this.#epoch++ };
      const bytes = encoded(fetch, VERSION, { maxWaitMs: 0, minBytes: 1, ...fields });
      await new Promise<void>((resolve, reject) =>
        this.#client.send(bytes, (chunks) => {
          // Check the error code, since an error response would be fast too.
          const { errorCode } = decoded(fetch, VERSION, chunks);
          if (errorCode === 0) resolve();
          else reject(new Error(`the fetch failed with error ${errorCode}`));
        }),
      );
    }
  }
}

/** Returns the main thread's CPU time. Linux reports it in nanoseconds. */
function mainThreadUs(): number {
  if (process.platform === "linux") return Number(readFileSync("/proc/self/schedstat", "latin1").split(" ")[0]) / 1000;
  const { user, system } = process.threadCpuUsage();
  return user + system;
}

function request(
  offsets: readonly number[],
  { topic = TOPIC, bytesMax = 2 ** 20, maxWaitMs = 0 }: { topic?: string; bytesMax?: number; maxWaitMs?: number },
): Uint8Array {
  const topics = [{ topic, partitions: wanted(offsets, bytesMax) }];
  return encoded(fetch, VERSION, { maxWaitMs, minBytes: 1, sessionEpoch: -1, topics });
}

function wanted(offsets: readonly number[], partitionMaxBytes: number) {
  return offsets.map((fetchOffset, partition) => {
    return { partition, fetchOffset, partitionMaxBytes, currentLeaderEpoch: 0, lastFetchedEpoch: -1 };
  });
}

function send(client: BenchClient, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => client.send(bytes, () => resolve()));
}

function records(): { timestamp: number; key: null; value: Uint8Array }[] {
  const value = new Uint8Array(1000).fill(7);
  return Array.from({ length: RECORDS }, () => ({ timestamp: Date.now(), key: null, value }));
}

function verify(batch: Uint8Array): void {
  if (!verifyBatchCrc(batch)) throw new Error("the checksum does not match");
}

async function fill(client: BenchClient): Promise<void> {
  const partitionData = [{ index: 0, records: encodeBatch({ records: records() }) }];
  const topicData = [{ name: TOPIC, partitionData }];
  const bytes = encoded(produce, 9, { acks: 1, timeoutMs: 30_000, topicData });
  for (let count = 0; count < BATCHES; count++) await send(client, bytes);
}

async function createIdle(client: BenchClient, numPartitions: number): Promise<void> {
  const topics = [{ name: IDLE_TOPIC, numPartitions, replicationFactor: 1 }];
  await client.request(createTopics, 7, { timeoutMs: 120_000, topics });
  for (let ready = 0; ready < numPartitions;) {
    const response = await client.request(metadata, 9, { topics: [{ name: IDLE_TOPIC }] });
    ready = response.topics[0]!.partitions.filter(({ leaderId }) => leaderId === 1).length;
  }
  // Partition directories are created a few at a time.
  await new Promise((resolve) => setTimeout(resolve, numPartitions));
}

await run();

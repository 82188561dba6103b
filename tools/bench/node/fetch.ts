/*
 * Measures the event loop cost of fetching many idle partitions:
 *
 * `npm run bench -- fetch`
 *
 * Runs a complete node on the local disk, from request bytes to response bytes, without sockets.
 */

import { createTopics, fetch, metadata } from "@chronik/kafka-protocol";
import { encodeRequest } from "../../../packages/chaos-cli/src/wire.ts";
import { inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { ENVIRONMENT_TEXT, formatNumber } from "../shared/output.ts";
import type { BenchClient } from "./bench-client.ts";
import { BenchNode } from "./bench-node.ts";

const HELP = `npm run bench -- fetch [options]

Measure the main thread time of a fetch of many idle partitions, with and without a fetch session.

  --partitions <n>   Number of idle partitions (default 10000)
  --rounds <n>       Rounds per case; the fastest is reported (default 10)`;

const { values } = parseFlags(HELP, {
  options: { partitions: { type: "string", default: "10000" }, rounds: { type: "string", default: "10" } },
});
const partitionCount = positiveInteger("partitions", values.partitions);
const rounds = positiveInteger("rounds", values.rounds);

const IDLE_TOPIC = "idle";
const VERSION = 12;
/** The kernel's thread CPU time can be a few milliseconds stale, so a round must take much longer than that. */
const FULL_FETCHES = 15;
const SESSION_FETCHES = 20_000;

async function run(directory: string): Promise<void> {
  const node = await BenchNode.start(directory);
  try {
    const client = node.connect();
    await createIdle(client, partitionCount);
    console.log(`Main thread time per fetch of ${partitionCount} idle partitions; ${ENVIRONMENT_TEXT}`);
    const body = { maxWaitMs: 0, minBytes: 1, sessionEpoch: -1, topics: idleTopics() };
    const full = encodeRequest({ api: fetch, version: VERSION }, body);
    await measure("without a session", FULL_FETCHES, () => new Promise((resolve) => client.send(full, resolve)));
    const session = await Session.open(client);
    await measure("with a session", SESSION_FETCHES, () => session.fetch());
  } finally {
    await node.stop();
  }
}

async function measure(name: string, fetches: number, send: () => Promise<unknown>): Promise<void> {
  let leastUs = Number.POSITIVE_INFINITY;
  for (let round = 0; round < rounds; round++) {
    const before = process.threadCpuUsage();
    for (let sent = 0; sent < fetches; sent++) await send();
    const { user, system } = process.threadCpuUsage(before);
    leastUs = Math.min(leastUs, (user + system) / fetches);
  }
  console.log(`${name}: ${formatNumber(leastUs)} µs`);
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

  static async open(client: BenchClient): Promise<Session> {
    const body = { maxWaitMs: 0, minBytes: 1, sessionEpoch: 0, topics: idleTopics() };
    return new Session(client, (await client.request(fetch, VERSION, body)).sessionId);
  }

  async fetch(): Promise<void> {
    const fields = { sessionId: this.#id, sessionEpoch: this.#epoch++ };
    const { errorCode } = await this.#client.request(fetch, VERSION, { maxWaitMs: 0, minBytes: 1, ...fields });
    // An error response would be fast too.
    if (errorCode !== 0) throw new Error(`the fetch failed with error ${errorCode}`);
  }
}

function idleTopics() {
  const partitions = Array.from({ length: partitionCount }, (_, partition) => {
    return { partition, fetchOffset: 0, partitionMaxBytes: 2 ** 20, currentLeaderEpoch: 0, lastFetchedEpoch: -1 };
  });
  return [{ topic: IDLE_TOPIC, partitions }];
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

await inTempDir({ name: "bench" }, run);

/*
 * Measures what the scrubber adds to the producer's p99 latency:
 *
 * `npm run bench -- scrubber`
 *
 * One cluster has a constant load while the scrubber is switched on and off. Each round has one turn of each, in
 * alternating order. The result is the median of the rounds' ratios, which neither drift nor a few stalls can move.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { createTopics, encodeBatch, produce } from "@chronik/kafka-protocol";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { Cluster as Nodes } from "../../../packages/chaos-cli/src/cluster.ts";
import { Cluster, changeConfigs, readConfigs } from "../../../packages/client/src/index.ts";
import { OUTPUT_FLAGS, positiveInteger } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT } from "../shared/output.ts";
import { median, quantile } from "../shared/statistics.ts";
import { inTempDir } from "./in-temp-dir.ts";

const HELP = `npm run bench -- scrubber [options]

Compare the p99 latency of an acks=all producer on three nodes, with the scrubber reading at its default rate and
without it. Takes about 3 minutes.

  --rounds <n>   Rounds, each with one turn of each side (default 25)
  --seconds <n>  Duration of a turn (default 3)
  --rate <n>     Produce requests per second, of 1 KiB each (default 500)
  --warm-up <n>  Seconds of warm-up (default 10)
  --json         Print one JSON document`;

const { values } = parseArgs({
  options: {
    rounds: { type: "string", default: "25" },
    seconds: { type: "string", default: "3" },
    rate: { type: "string", default: "500" },
    "warm-up": { type: "string", default: "10" },
    ...OUTPUT_FLAGS,
  },
});

const RATE_SETTING = "log.scrubber.io.max.bytes.per.second";
const TARGET = 1.1;
const KIB = 1024;
/** Old data for the scrubber to read, in batches of 256 KiB. */
const STORED_BATCHES = 256;
/** Time for a new rate to reach all nodes. */
const SETTLE_MS = 300;
/** A run in which the scrubber read less than this share of its rate has not measured it. */
const ACTIVE_SHARE_MIN = 0.7;

interface Turn {
  readonly p99Ms: number;
  /** The scrubber's read rate, averaged over the nodes. */
  readonly readBytesPerSecond: number;
}

type Send = () => Promise<void>;

/** Creates a topic with one partition, and returns a function that produces one batch to it. */
async function openTopic(nodes: Nodes, client: Cluster, name: string, batchBytes: number): Promise<Send> {
  const topics = [{ name, numPartitions: 1, replicationFactor: 3, assignments: [], configs: [] }];
  const created = (await client.request(1, createTopics, { topics, timeoutMs: 10_000 })).topics[0]!;
  client.checkResponse(createTopics, `topic ${name}`, created);
  await nodes.waitForSync(name);
  const { leader } = await nodes.partition(name, 1);
  const records = encodeBatch({ records: [{ timestamp: Date.now(), key: null, value: new Uint8Array(batchBytes) }] });
  const topicData = [{ name, topicId: created.topicId, partitionData: [{ index: 0, records }] }];
  const body = { acks: -1, timeoutMs: 30_000, topicData };
  return async () => {
    const { responses } = await client.request(leader, produce, body);
    client.checkResponse(produce, `topic ${name}`, responses[0]!.partitionResponses[0]!);
  };
}

/** Sends at a fixed rate, whether or not earlier requests have completed, and returns the latencies. */
async function load(send: Send, seconds: number, signal: AbortSignal): Promise<number[]> {
  const rate = positiveInteger("rate", values.rate);
  const startMs = performance.now();
  const latencies: Promise<number>[] = [];
  while (latencies.length < rate * seconds) {
    const sentMs = performance.now();
    const dueMs = startMs + (1000 * latencies.length) / rate;
    if (sentMs < dueMs) await sleep(dueMs - sentMs, undefined, { signal });
    else latencies.push(send().then(() => performance.now() - sentMs));
  }
  return Promise.all(latencies);
}

async function readBytes(nodes: Nodes): Promise<number> {
  let sum = 0;
  for (const nodeId of nodes.nodeIds) {
    const text = await (await fetch(`${nodes.adminUrl(nodeId)}/metrics`)).text();
    sum += Number(/^chronik_scrubber_read_bytes_total\S* (\S+)$/m.exec(text)?.[1]);
  }
  return sum / nodes.nodeIds.length;
}

async function measure(nodes: Nodes, client: Cluster, signal: AbortSignal): Promise<{ on: Turn; off: Turn }[]> {
  const store = await openTopic(nodes, client, "stored", 256 * KIB);
  for (let count = 0; count < STORED_BATCHES; count++) await store();
  const send = await openTopic(nodes, client, "load", KIB);
  await load(send, positiveInteger("warm-up", values["warm-up"]), signal);
  const takeTurn = async (side: "on" | "off"): Promise<Turn> => {
    await changeConfigs(client, { type: "cluster" }, [{ name: RATE_SETTING, value: side === "on" ? null : "0" }]);
    const [bytes, startMs] = [await readBytes(nodes), performance.now()];
    await load(send, SETTLE_MS / 1000, signal);
    const p99Ms = quantile(await load(send, positiveInteger("seconds", values.seconds), signal), 0.99);
    return { p99Ms, readBytesPerSecond: (1000 * ((await readBytes(nodes)) - bytes)) / (performance.now() - startMs) };
  };
  const rounds = [];
  for (let round = 0; round < positiveInteger("rounds", values.rounds); round++) {
    if (round % 2 === 0) rounds.push({ on: await takeTurn("on"), off: await takeTurn("off") });
    else rounds.push({ off: await takeTurn("off"), on: await takeTurn("on") });
  }
  return rounds;
}

function report(rounds: readonly { on: Turn; off: Turn }[], defaultRate: number): void {
  const ratios = rounds.map(({ on, off }) => on.p99Ms / off.p99Ms);
  const summary = {
    ratio: median(ratios),
    onP99Ms: median(rounds.map(({ on }) => on.p99Ms)),
    offP99Ms: median(rounds.map(({ off }) => off.p99Ms)),
    readBytesPerSecond: median(rounds.map(({ on }) => on.readBytesPerSecond)),
  };
  if (values.json) console.log(JSON.stringify({ environment: ENVIRONMENT, ...summary, rounds }));
  else {
    const quartiles = [0.25, 0.75].map((share) => quantile(ratios, share).toFixed(2)).join(" to ");
    console.log(`${ENVIRONMENT_TEXT}, medians of ${rounds.length} rounds`);
    console.log(`scrubber off: p99 ${summary.offP99Ms.toFixed(2)} ms`);
    const rate = `${Math.round(summary.readBytesPerSecond / KIB)} KiB/s per node`;
    console.log(`scrubber on:  p99 ${summary.onP99Ms.toFixed(2)} ms, reading ${rate}`);
    console.log(`p99 on ÷ off: ${summary.ratio.toFixed(3)} (quartiles ${quartiles}; target < ${TARGET.toFixed(2)})`);
  }
  if (summary.readBytesPerSecond >= ACTIVE_SHARE_MIN * defaultRate) return;
  console.error("the scrubber read well below its default rate, so the ratio is not valid; is the machine busy?");
  process.exitCode = 1;
}

async function run(directory: string, signal: AbortSignal): Promise<void> {
  // With the shortest interval, the scrubber never rests.
  const overrides = () => ["log.scrubber.interval.ms=100"];
  const nodes = await Nodes.prepare({
    chronik: findChronik(undefined),
    directory,
    basePort: undefined,
    overrides,
    signal,
  });
  const client = new Cluster([nodes.address(1)]);
  try {
    await nodes.start();
    const configs = await readConfigs(client, { type: "broker", id: 1 });
    const defaultRate = Number(configs.find(({ name }) => name === RATE_SETTING)!.value);
    report(await measure(nodes, client, signal), defaultRate);
  } finally {
    client.close();
    await nodes.stop();
  }
}

if (values.help) console.log(HELP);
else await inTempDir({ keep: false }, run);

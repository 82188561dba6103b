/* Measures how closely partition moves keep to a replication throttle: `npm run bench -- throttle`. */

import { parseArgs } from "node:util";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import {
  Cluster as Client,
  changeConfigs,
  keyOf,
  listReassignments,
  readReplicaSizes,
  startReassignments,
} from "../../../packages/client/src/index.ts";
import { OUTPUT_FLAGS, positiveInteger } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT } from "../shared/output.ts";
import { inTempDir } from "./in-temp-dir.ts";
import { prebuiltRequest, requireAccepted } from "./kafka/prebuilt.ts";
import { untilServing } from "./until-serving.ts";

const HELP = `npm run bench -- throttle [options]

Move partitions between three nodes under a replication throttle, and compare the achieved rate with the configured
one. The time includes starting the moves and noticing their end.

  --rate <n>     Throttle in MB per second (default 10)
  --seconds <n>  Expected duration of each of the four measurements (default 12)
  --keep         Keep data and logs (always kept after an error)
  --json         Print one JSON document instead of the table`;

const PARTITIONS = 4;
const TIMEOUT_MS = 60_000;

/** Partitions alternate between the two `from` nodes, and between the two `to` nodes. */
const CASES = [
  { side: "leader", from: [1, 1], to: [2, 3], batchBytes: 16_000 },
  { side: "leader", from: [1, 1], to: [2, 3], batchBytes: 1_000_000 },
  { side: "follower", from: [1, 2], to: [3, 3], batchBytes: 16_000 },
  { side: "follower", from: [1, 2], to: [3, 3], batchBytes: 1_000_000 },
] as const;

const { values } = parseArgs({
  options: {
    rate: { type: "string", default: "10" },
    seconds: { type: "string", default: "12" },
    keep: { type: "boolean", default: false },
    ...OUTPUT_FLAGS,
  },
});
const bytesPerS = positiveInteger("rate", values.rate) * 1e6;
const seconds = positiveInteger("seconds", values.seconds);

interface Bench {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly directory: string;
  readonly signal: AbortSignal;
}

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const options = { directory, signal, overrides: () => ["min.insync.replicas=1"], nodeCount: 3, basePort: undefined };
  const cluster = await Cluster.prepare({ ...options, chronik: findChronik(undefined) });
  const client = new Client([cluster.address(1)]);
  const table: Record<string, Record<string, number>> = {};
  try {
    await cluster.start();
    for (const one of CASES) {
      const achieved = await measure({ cluster, client, directory, signal }, one);
      table[`${one.side} limit, ${one.batchBytes / 1000} KB batches`] = {
        "configured, MB/s": bytesPerS / 1e6,
        "achieved, MB/s": Math.round(achieved / 1e4) / 100,
        "achieved ÷ configured": Math.round((100 * achieved) / bytesPerS) / 100,
      };
    }
  } finally {
    client.close();
    await cluster.killAll();
  }
  if (values.json) return console.log(JSON.stringify({ environment: ENVIRONMENT, results: table }));
  console.log(`${ENVIRONMENT_TEXT}. Target: 0.85 to 1.15.`);
  console.table(table);
}

/** Fills a new topic and moves it. Returns the bytes moved per second. */
async function measure(bench: Bench, { side, from, to, batchBytes }: (typeof CASES)[number]): Promise<number> {
  const { cluster, client, directory, signal } = bench;
  const topic = `${side}-${batchBytes}`;
  const moves = Array.from({ length: PARTITIONS }, (_, partition) => {
    return { topic, partition, from: [from[partition % 2]!], to: [to[partition % 2]!] };
  });
  const replicaAssignment = moves.map(({ partition, from: replicas }) => ({ partition, replicas }));
  const configEntries = [{ name: `${side}.replication.throttled.replicas`, value: "*" }];
  const where = { broker: cluster.bootstrapServers[0]!, directory, signal, timeoutMs: TIMEOUT_MS };
  const topics = [{ topic, replicaAssignment, configEntries }];
  await untilServing({ name: "Chronik", stop: () => cluster.stop() }, { ...where, topics });
  await Promise.all(
    moves.map(async ({ partition, from: [leader] }) => {
      const request = prebuiltRequest(topic, { partitions: [partition], batchBytes });
      for (let bytes = 0; bytes < (bytesPerS * seconds) / PARTITIONS; bytes += batchBytes) {
        await requireAccepted({ ...cluster.address(leader!), ca: undefined }, request);
      }
    }),
  );
  const rate = { name: `${side}.replication.throttled.rate`, value: `${bytesPerS}` };
  await changeConfigs(client, { type: "cluster" }, [rate]);
  const sizes = await readReplicaSizes(client);
  const bytes = moves.reduce((sum, move) => sum + sizes.get(keyOf(move))!.get(move.from[0]!)!, 0);

  const startMs = performance.now();
  for (const { error } of await startReassignments(client, moves)) if (error !== null) throw error;
  const wait = { what: "the moves to complete", timeoutMs: TIMEOUT_MS + 3000 * seconds, signal };
  await waitFor(wait, async () => (await listReassignments(client)).length === 0 || undefined);
  return bytes / ((performance.now() - startMs) / 1000);
}

if (values.help) console.log(HELP);
else await inTempDir({ keep: values.keep }, run);

/* Measures the cost of the backup: `npm run bench -- backup`. */
import { execFile } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { runClientCommand } from "../../servers/chronik.ts";
import { ENVIRONMENT_TEXT, formatNumber } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import { sendPaced } from "./kafka/paced.ts";
import { prebuiltRequest, sendPrebuilt } from "./kafka/prebuilt.ts";
import { type Store, startStore } from "./store.ts";

const HELP = `npm run bench -- backup [options]

Compare a node that backs up to MinIO with one that does not. In the produce case a proxy discards the uploaded records.
It and MinIO have a low CPU priority. Needs minio on the PATH, and chrt on Linux. For reads of tiered records, see
npm run bench -- tiering.

  --only <case>     Run one of produce, idle
  --seconds <n>     Duration of each turn, and of the interval between restore points (default 20, as in a node)
  --rounds <n>      Measured rounds (default 3)
  --store <path>    Parent of MinIO's directory, which should not share the nodes' disk (default: a temporary one)`;

const { values } = parseFlags(HELP, {
  options: {
    only: { type: "string" },
    store: { type: "string", default: tmpdir() },
    seconds: { type: "string", default: "20" },
    rounds: { type: "string", default: "3" },
  },
});
const seconds = positiveInteger("seconds", values.seconds);
const rounds = positiveInteger("rounds", values.rounds);
const IDLE_MS = 60_000;
const PARTITIONS = [0, 1, 2, 3];

/** A load on the topic `load`. */
interface Load {
  readonly name: string;
  readonly unit: string;
  /**
   * Unmeasured turns, so that every upload that overlaps the measured turn is as large as under a steady load. An
   * upload of a saturated node lasts for most of a turn, so it may have begun in the previous one.
   */
  readonly leadTurns: number;
  run(cluster: Cluster, signal: AbortSignal): Promise<number>;
}

const LOADS: readonly Load[] = [
  {
    name: "throughput",
    unit: "MB/s",
    leadTurns: 2,
    async run(cluster) {
      const request = prebuiltRequest("load", { partitions: PARTITIONS, batchBytes: 64_000 });
      return (await sendPrebuilt(cluster.address(1), request, seconds)) / 1e6;
    },
  },
  {
    name: "p99 at 2,000 requests/s",
    unit: "ms",
    leadTurns: 1,
    async run(cluster, signal) {
      const leaders = PARTITIONS.map(() => cluster.address(1));
      return (await sendPaced({ topic: "load", leaders, requestsPerS: 2000, seconds, signal })).latency.p99;
    },
  },
];

async function produce({ proxy, startNode, signal }: Store): Promise<void> {
  const off = { name: "off", cluster: await startNode("off", { prefix: null }) };
  // The node makes one restore point in each turn.
  const settings = [`remote.backup.max.age.ms=${3000 * seconds}`];
  const on = { name: "on", cluster: await startNode("on", { settings }) };
  for (const { name, unit, leadTurns, run } of LOADS) {
    // The comparison is too favorable if the node uploads much less than it receives.
    const uploadRates: number[] = [];
    const [without, withBackup] = await takeTurns([off, on], { rounds, unit }, async ({ cluster }) => {
      await runClientCommand(cluster, `topics create load --partitions ${PARTITIONS.length}`);
      for (let turn = 0; turn < leadTurns; turn++) await run(cluster, signal);
      const before = (await proxy.counts()).discardedBytes;
      const result = await run(cluster, signal);
      const uploadedBytes = (await proxy.counts()).discardedBytes - before;
      await runClientCommand(cluster, "topics delete load --yes");
      if (cluster === on.cluster) {
        uploadRates.push(uploadedBytes / 1e6 / seconds);
        await runClientCommand(cluster, "backup now");
      }
      await promisify(execFile)("sync");
      return result;
    });
    const figures = `${formatNumber(withBackup!)} ${unit} with the backup, ${formatNumber(without!)} without`;
    console.log(`${name}: ${(withBackup! / without!).toFixed(2)}× (${figures})`);
    console.log(`uploaded in each round: ${uploadRates.slice(-rounds).map(formatNumber).join(", ")} MB/s`);
  }
}

async function idle({ proxy, startNode, signal }: Store): Promise<void> {
  const cluster = await startNode("idle", { nodeCount: 3 });
  await runClientCommand(cluster, "topics create quiet --partitions 1000");
  await cluster.waitForSync("quiet");
  await runClientCommand(cluster, "backup now");
  const before = (await proxy.counts()).requests;
  if (before === 0) throw new Error("the proxy has counted no request");
  await sleep(IDLE_MS, undefined, { signal });
  const requests = (await proxy.counts()).requests - before;
  console.log(`three idle nodes with 1,000 partitions: ${requests} requests in a minute`);
}

const cases = Object.entries({ produce, idle }).filter(([name]) => name === (values.only ?? name));
if (cases.length === 0) exitWithUsageError("--only must be produce or idle");
await inTempDir({ name: "bench" }, async (directory, signal) => {
  console.log(ENVIRONMENT_TEXT);
  using minioParent = mkdtempDisposableSync(join(values.store, "chronik-store-"));
  for (const [, measure] of cases) {
    await using store = await startStore({
      directory,
      minioParent: minioParent.path,
      mode: { kind: "discard" },
      signal,
    });
    await measure(store);
  }
});

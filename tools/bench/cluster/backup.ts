/* Measures the cost of the backup: `npm run bench -- backup`. */
import { tmpdir } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { hasMinio, NO_MINIO } from "../../minio.ts";
import { ENVIRONMENT_TEXT, formatNumber } from "../shared/output.ts";
import {
  type BackupLoad,
  type BackupSetup,
  backupSettings,
  compareBackup,
  THROUGHPUT,
  withStore,
} from "./backup-turns.ts";
import { sendPaced } from "./kafka/paced.ts";
import { chronik } from "./local-clusters.ts";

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

async function produce({ proxy, clusters, signal }: BackupSetup): Promise<void> {
  const systems = [
    { name: "off", cluster: await clusters.start("off", []), hasBackup: false },
    { name: "on", cluster: await clusters.start("on", backupSettings(proxy, "produce", seconds)), hasBackup: true },
  ];
  const compare = async (what: string, load: BackupLoad): Promise<void> => {
    const [off, on] = await compareBackup(systems, load, { proxy, seconds, rounds });
    const figures = `${formatNumber(on!.median)} ${load.unit} with the backup, ${formatNumber(off!.median)} without`;
    console.log(`${what}: ${(on!.median / off!.median).toFixed(2)}× (${figures})`);
    console.log(`uploaded in each round: ${on!.uploadRates.map(formatNumber).join(", ")} MB/s`);
  };
  await compare("throughput", THROUGHPUT);
  await compare("p99 at 2,000 requests/s", {
    unit: "ms",
    leadTurns: 1,
    run: async (cluster) => {
      const leaders = Array.from({ length: 4 }, () => cluster.address(1));
      return (await sendPaced({ topic: "load", leaders, requestsPerS: 2000, seconds, signal })).latency.p99;
    },
  });
}

async function idle({ proxy, clusters }: BackupSetup): Promise<void> {
  const { endpoint, counts } = proxy;
  const cluster = await clusters.start("idle", [`remote.storage.url=s3://backups/idle?endpoint=${endpoint}`], {
    nodeCount: 3,
  });
  await chronik(cluster, "topics create quiet --partitions 1000");
  await cluster.waitForSync("quiet");
  await chronik(cluster, "backup now");
  const before = (await counts()).requests;
  if (before === 0) throw new Error("the proxy has counted no request");
  await sleep(IDLE_MS);
  console.log(`three idle nodes with 1,000 partitions: ${(await counts()).requests - before} requests in a minute`);
}

async function main(directory: string, store: string, signal: AbortSignal): Promise<void> {
  const cases = Object.entries({ produce, idle }).filter(([name]) => name === (values.only ?? name));
  if (cases.length === 0) throw new Error("--only must be produce or idle");
  if (!hasMinio()) throw new Error(NO_MINIO);
  console.log(ENVIRONMENT_TEXT);
  for (const [, measure] of cases) await withStore({ directory, store, signal }, measure);
}

await inTempDir({ name: "bench", keep: false }, (directory, signal) =>
  inTempDir({ name: "store", parent: values.store, keep: false }, (store) => main(directory, store, signal)),
);

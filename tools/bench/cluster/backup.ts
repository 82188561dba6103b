/* Measures the cost of the backup and the speed of tiered reads: `npm run bench -- backup`. */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { encodeCommittedFetch } from "../../../packages/chaos-cli/src/transactions/committed-fetch.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { inTempDir, parseFlags, positiveInteger } from "../../command.mjs";
import { hasMinio, type Minio, NO_MINIO, startMinio } from "../../minio.mjs";
import { ENVIRONMENT_TEXT, formatNumber } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import { exchange } from "./exchange.ts";
import { sendPaced } from "./kafka/paced.ts";
import { prebuiltRequest, RECORD_BYTES, sendPrebuilt } from "./kafka/prebuilt.ts";
import { type StoreProxy, startStoreProxy } from "./store-proxy.ts";

const HELP = `npm run bench -- backup [options]

Compare a node that backs up to MinIO with one that does not, and its reads of tiered records with curl's downloads of
the same objects. In the produce case a proxy discards the uploaded records. It and MinIO have a low CPU priority.
Needs minio and curl on the PATH, and chrt on Linux.

  --only <case>     Run one of produce, read, idle
  --seconds <n>     Duration of each turn, and of the interval between restore points (default 20, as in a node)
  --rounds <n>      Measured rounds (default 3)
  --megabytes <n>   Size of the tiered topic (default 2000)
  --store <path>    Parent of MinIO's directory, which should not share the nodes' disk (default: a temporary one)`;

const { values } = parseFlags(HELP, {
  options: {
    only: { type: "string" },
    store: { type: "string", default: tmpdir() },
    seconds: { type: "string", default: "20" },
    rounds: { type: "string", default: "3" },
    megabytes: { type: "string", default: "2000" },
  },
});
const seconds = positiveInteger("seconds", values.seconds);
const rounds = positiveInteger("rounds", values.rounds);
const run = promisify(execFile);
const [NODE_PROGRAM, ...CHRONIK] = findChronik(undefined);
const BATCH_RECORDS = 1000;
/** Long enough that no response is empty, because the offsets of the fetches are fixed in advance. */
const FETCH_WAIT_MS = 10_000;
const IDLE_MS = 60_000;

interface Setup {
  /** MinIO's directory. */
  readonly store: string;
  readonly signal: AbortSignal;
  readonly minio: Minio;
  readonly proxy: StoreProxy;
  start(name: string, settings: readonly string[], nodeCount?: number): Promise<Cluster>;
}

interface Comparison {
  readonly what: string;
  readonly unit: string;
  /**
   * Unmeasured turns, so that every upload that overlaps the measured turn is as large as under a steady load. An upload
   * of a saturated node lasts for most of a turn, so it may have begun in the previous one.
   */
  readonly leadTurns: number;
}

function chronik(cluster: Cluster, command: string): Promise<unknown> {
  return run(NODE_PROGRAM, [...CHRONIK, ...command.split(" "), "--bootstrap-server", cluster.bootstrapServers[0]!]);
}

async function produce({ proxy, start, signal }: Setup): Promise<void> {
  const { endpoint, counts } = proxy;
  const url = `s3://backups/produce?endpoint=${endpoint}`;
  const backup = [`remote.storage.url=${url}`, `remote.backup.max.age.ms=${3000 * seconds}`];
  const systems = [
    { name: "off", cluster: await start("off", []) },
    { name: "on", cluster: await start("on", backup) },
  ];
  const request = prebuiltRequest("load", { partitions: [0, 1, 2, 3], batchBytes: 64_000 });
  const compare = async ({ what, unit, leadTurns }: Comparison, load: (cluster: Cluster) => Promise<number>) => {
    const uploadRates: number[] = [];
    const [off, on] = await takeTurns(systems, { rounds, unit }, async ({ name, cluster }) => {
      await chronik(cluster, "topics create load --partitions 4");
      for (let turn = 0; turn < leadTurns; turn++) await load(cluster);
      const before = (await counts()).discardedBytes;
      const result = await load(cluster);
      if (name === "on") uploadRates.push(((await counts()).discardedBytes - before) / 1e6 / seconds);
      await chronik(cluster, "topics delete load --yes");
      if (name === "on") await chronik(cluster, "backup now");
      await run("sync");
      return result;
    });
    print(what, `${formatNumber(on!)} ${unit} with the backup, ${formatNumber(off!)} without`, on! / off!);
    // The ratio is too favorable if the node uploads much less than it receives.
    const measured = uploadRates.slice(-rounds).map((rate) => formatNumber(rate));
    console.log(`uploaded in each round: ${measured.join(", ")} MB/s`);
  };
  await compare(
    { what: "throughput", unit: "MB/s", leadTurns: 2 },
    async (cluster) => (await sendPrebuilt(cluster.address(1), request, seconds)) / 1e6,
  );
  await compare({ what: "p99 at 2,000 requests/s", unit: "ms", leadTurns: 1 }, async (cluster) => {
    const leaders = Array.from({ length: 4 }, () => cluster.address(1));
    return (await sendPaced({ topic: "load", leaders, requestsPerS: 2000, seconds, signal })).latency.p99;
  });
}

async function read({ store, minio, start, signal }: Setup): Promise<void> {
  const url = minio.url.replace("/chronik", "/read");
  const cluster = await start("read", [`remote.storage.url=${url}`, "log.retention.check.interval.ms=1000"]);
  await chronik(cluster, "topics create cold --config remote.storage.enable=true --config local.retention.ms=1");
  const request = prebuiltRequest("cold", { partitions: [0], batchBytes: BATCH_RECORDS * RECORD_BYTES });
  const batches = positiveInteger("megabytes", values.megabytes);
  const memory: number[] = [];
  for (const part of [1, 2, 3, 4]) {
    await exchange(cluster.address(1), { next: () => request }, (count) => count < Math.ceil(batches / 4));
    await chronik(cluster, "backup now");
    const moved = `lastOffset=${part * Math.ceil(batches / 4) * BATCH_RECORDS - 1}`;
    await waitFor({ what: "the records to leave the disk", timeoutMs: 300_000, signal }, async () =>
      readFileSync(join(cluster.directory, "node-1.log"), "utf8").includes(moved) ? true : undefined,
    );
    memory.push(Math.round(cluster.usage(1)!.residentBytes / 1e6));
  }
  const bucket = join(store, "backups");
  const data = `read/${readdirSync(join(bucket, "read"))[0]}/data`;
  const urls = readdirSync(join(bucket, data)).map((name) => `${minio.endpoint}/backups/${data}/${name}`);
  const curl = async () => {
    const user = `${minio.environment.AWS_ACCESS_KEY_ID}:${minio.environment.AWS_SECRET_ACCESS_KEY}`;
    const auth = ["--aws-sigv4", "aws:amz:us-east-1:s3", "-u", user, "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"];
    const targets = urls.flatMap((each) => [each, "-o", "/dev/null"]);
    const { stdout } = await run("curl", ["-sSf", ...auth, "-w", "%{size_download} ", ...targets]);
    return stdout.split(" ").reduce((sum, size) => sum + Number(size), 0);
  };
  const fetch = async () => {
    let batch = 0;
    const next = () => encodeCommittedFetch("cold", 0, batch++ * BATCH_RECORDS, FETCH_WAIT_MS);
    const { received } = await exchange(cluster.address(1), { next }, (count) => count < batches);
    if (received < batches * BATCH_RECORDS * RECORD_BYTES)
      throw new Error(`the fetches returned only ${received} bytes`);
    return received;
  };
  const readers = [
    { name: "curl", read: curl },
    { name: "fetch", read: fetch },
  ];
  const [direct, tiered] = await takeTurns(readers, { rounds, unit: "MB/s" }, async (reader) => {
    const startMs = performance.now();
    return (await reader.read()) / 1e3 / (performance.now() - startMs);
  });
  print("cold read", `${formatNumber(tiered!)} MB/s, curl ${formatNumber(direct!)}`, tiered! / direct!);
  console.log(`memory after each quarter of the ${batches} MB: ${memory.join(", ")} MB`);
}

async function idle({ proxy, start }: Setup): Promise<void> {
  const { endpoint, counts } = proxy;
  const cluster = await start("idle", [`remote.storage.url=s3://backups/idle?endpoint=${endpoint}`], 3);
  await chronik(cluster, "topics create quiet --partitions 1000");
  await cluster.waitForSync("quiet");
  await chronik(cluster, "backup now");
  const before = (await counts()).requests;
  if (before === 0) throw new Error("the proxy has counted no request");
  await sleep(IDLE_MS);
  console.log(`three idle nodes with 1,000 partitions: ${(await counts()).requests - before} requests in a minute`);
}

function print(what: string, figures: string, ratio: number): void {
  console.log(`${what}: ${ratio.toFixed(2)}× (${figures})`);
}

async function main(directory: string, store: string, signal: AbortSignal): Promise<void> {
  const cases = Object.entries({ produce, read, idle }).filter(([name]) => name === (values.only ?? name));
  if (cases.length === 0) throw new Error("--only must be produce, read or idle");
  if (!hasMinio()) throw new Error(NO_MINIO);
  const minio = await startMinio(store, { niceness: 19 });
  Object.assign(process.env, minio.environment);
  const clusters: Cluster[] = [];
  const start: Setup["start"] = async (name, settings, nodeCount = 1) => {
    const options = { directory: join(directory, name), signal, nodeCount, basePort: undefined };
    const overrides = () => ["min.insync.replicas=1", ...settings];
    const cluster = await Cluster.prepare({ ...options, overrides, chronik: findChronik(undefined) });
    clusters.push(cluster);
    await cluster.start();
    return cluster;
  };
  console.log(ENVIRONMENT_TEXT);
  try {
    for (const [, measure] of cases) {
      const proxy = await startStoreProxy(minio.endpoint);
      await measure({ store, signal, minio, proxy, start }).finally(() => {
        proxy.stop();
        return Promise.all(clusters.splice(0).map((cluster) => cluster.killAll()));
      });
    }
  } finally {
    await minio.stop();
  }
}

await inTempDir({ name: "bench", keep: false }, (directory, signal) =>
  inTempDir({ name: "store", parent: values.store, keep: false }, (store) => main(directory, store, signal)),
);

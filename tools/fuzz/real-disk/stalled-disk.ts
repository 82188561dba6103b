import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { formatAddress } from "@chronik/common";
import { AckedProducer } from "../../../packages/chaos-cli/src/acked-producer.ts";
import { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { KafkaClient } from "../../../packages/chaos-cli/src/kafka-client.ts";
import { formatVerdict, judge } from "../../../packages/chaos-cli/src/verdict.ts";
import { CHRONIK } from "../../built-server.ts";
import { compileShim } from "./compile-shim.ts";

const FAILOVER_MS_MAX = 15_000;
const SEND_MS_MAX = 60_000;
const STATUS_MS_MAX = 30_000;
/** After this time, `Cluster.stop` kills the process. */
const STOP_MS_MAX = 15_000;
const TOPICS_MAX = 30;
const RUN = "stall";

interface Trial {
  readonly library: string;
  readonly directory: string;
  readonly isController: boolean;
  /** Whether the stalled node is sent SIGTERM and restarted, instead of returning automatically. */
  readonly stops: boolean;
}

/**
 * Stalls the disk of a partition's leader in a new cluster of three processes, for each run. In every second run, that
 * node is also the controller. Writes must resume in time, and no acknowledged record may be lost.
 */
export async function stalledDisk(runs: number): Promise<void> {
  const parent = mkdtempSync(join(tmpdir(), "chronik-stall-"));
  const library = compileShim("stalled-disk", parent);
  const times: number[] = [];
  for (let run = 1; run <= runs; run++) {
    const directory = join(parent, `run-${run}`);
    const trial = { library, directory, isController: run % 2 === 0, stops: run % 3 === 0 };
    const { tookMs, summary } = await runTrial(trial).catch((error: Error) => {
      throw new Error(`run ${run}: ${error.message}; the logs are in ${directory}`, { cause: error });
    });
    console.log(`run ${run}: acks=all succeeded again after ${(tookMs / 1000).toFixed(1)} s; ${summary}`);
    times.push(tookMs);
    if (tookMs <= FAILOVER_MS_MAX) rmSync(directory, { recursive: true });
  }
  const late = times.filter((tookMs) => tookMs > FAILOVER_MS_MAX).length;
  if (late > 0) throw new Error(`${late} of ${runs} runs exceeded ${FAILOVER_MS_MAX} ms; the logs are in ${parent}`);
  rmSync(parent, { recursive: true });
}

async function runTrial({
  library,
  directory,
  isController,
  stops,
}: Trial): Promise<{ tookMs: number; summary: string }> {
  const abort = new AbortController();
  const { signal } = abort;
  const cluster = await Cluster.prepare({
    chronik: [process.execPath, CHRONIK],
    directory,
    basePort: undefined,
    signal,
  });
  const client = new KafkaClient({ ...cluster.access, verbose: false, signal });
  const flagOf = (node: number) => join(directory, `stall-${node}`);
  const start = (node: number) => {
    // With io_uring, some versions of Node.js bypass the C library.
    const variables = [`LD_PRELOAD=${library}`, `STALL_FILE=${flagOf(node)}`, "UV_USE_IO_URING=0"];
    cluster.install(["env", ...variables, process.execPath, CHRONIK]);
    return cluster.start([node]);
  };
  try {
    await Promise.all(cluster.nodeIds.map(start));
    const { topic, victim } = await createTopic(cluster, client, isController);
    // It bootstraps from the victim, which must therefore redirect it.
    const connected = await client.impatientProducer([formatAddress(cluster.address(victim))]);
    const producer = new AckedProducer(connected, { topic, run: RUN, timeoutMs: SEND_MS_MAX });
    await producer.send(20);

    writeFileSync(flagOf(victim), "");
    const stalledMs = performance.now();
    await producer.send(1);
    const tookMs = performance.now() - stalledMs;
    await producer.send(20);
    await checkReports(cluster, victim);

    if (stops) await stop(cluster, victim);
    rmSync(flagOf(victim));
    if (stops) await start(victim);
    await cluster.waitForSync(topic);
    await producer.send(20);
    const verdict = judge(producer.acked, await client.consumeAll(topic, RUN), client);
    if (!verdict.passed) throw new Error(formatVerdict(verdict));
    const role = isController ? "leader and controller" : "leader";
    return {
      tookMs,
      summary: `node ${victim} (${role}) ${stops ? "was restarted" : "returned"}; ${formatVerdict(verdict)}`,
    };
  } finally {
    abort.abort();
    await client.close();
    cluster.close();
    await cluster.killAll();
  }
}

async function stop(cluster: Cluster, victim: number): Promise<void> {
  const startedMs = performance.now();
  await cluster.stop([victim]);
  if (performance.now() - startedMs >= STOP_MS_MAX) throw new Error(`node ${victim} did not exit after SIGTERM`);
}

/** Creates topics until one has a leader that is, or is not, the controller. */
async function createTopic(
  cluster: Cluster,
  client: KafkaClient,
  isController: boolean,
): Promise<{ topic: string; victim: number }> {
  for (let count = 0; count < TOPICS_MAX; count++) {
    const topic = `stall-${count}`;
    await client.createTopic(topic);
    const { leader } = (await cluster.waitForSync(topic))[0]!;
    const { controllerId } = await cluster.view(leader, STATUS_MS_MAX);
    if ((leader === controllerId) === isController) return { topic, victim: leader };
  }
  throw new Error(`none of ${TOPICS_MAX} topics has a suitable leader`);
}

/** Checks that the readiness check, the metrics and `chronik status` through any node name the stalled directory. */
async function checkReports(cluster: Cluster, victim: number): Promise<void> {
  const directory = join(cluster.directory, `node-${victim}`);
  const ready = await fetch(`${cluster.adminUrl(victim)}/readyz`);
  const reason = await ready.text();
  if (ready.status !== 503 || !reason.includes(directory)) throw new Error(`/readyz: ${ready.status} ${reason}`);
  const metrics = await (await fetch(`${cluster.adminUrl(victim)}/metrics`)).text();
  const metric = metrics.split("\n").find((line) => line.startsWith("chronik_disk_stalled"));
  if (!metric?.includes(directory) || !metric.endsWith(" 1")) throw new Error(`the metric is ${metric}`);
  for (const server of cluster.bootstrapServers) {
    const options = { encoding: "utf8", timeout: STATUS_MS_MAX } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, [CHRONIK, "status", "-b", server], options);
    if (status === 1 && stdout.includes(`has stalled: writes to ${directory}`)) continue;
    throw new Error(`chronik status through ${server} exited with ${status}:\n${stdout}${stderr}`);
  }
}

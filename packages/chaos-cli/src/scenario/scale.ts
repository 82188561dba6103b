import { setTimeout as sleep } from "node:timers/promises";
import type { PartitionMetadata } from "../partition-metadata.ts";
import { megabytes, type ProcessUsage } from "../process-usage.ts";
import { ms, type RunResult } from "../report.ts";
import type { RunContext, Scenario } from "./scenario.ts";

const LEADERS_MS_MAX = 60_000;
/** Time for background work after topic creation to finish, before the idle measurement. */
const SETTLE_MS = 5000;
const IDLE_MS = 20_000;
const PARTITIONS_PER_MINUTE_MIN = 200;

export interface ScaleOptions {
  readonly nodes: number;
  readonly partitions: number;
}

/** Measures many partitions on several nodes: creation time, idle cost and failover time. */
export function scale(options: ScaleOptions): Scenario {
  return {
    name: "scale",
    stepCount: 5,
    nodeCount: options.nodes,
    minutesMax: 5 + options.partitions / PARTITIONS_PER_MINUTE_MIN,
    measure: "kill to every partition led by a live node",
    run: (context) => run(context, options),
  };
}

async function run(
  { cluster, client, steps, run: name, signal }: RunContext,
  options: ScaleOptions,
): Promise<RunResult> {
  const topic = `scale-${name}`;
  steps.step(`start ${options.nodes} nodes: ${cluster.bootstrapServers.join(", ")}`);
  await cluster.start();

  const creatingMs = performance.now();
  await client.createTopic(topic, options.partitions);
  const createdMs = performance.now() - creatingMs;
  await cluster.waitForSync(topic);
  const syncedMs = performance.now() - creatingMs;
  steps.step(
    `created ${options.partitions} partitions in ${ms(createdMs)}, all replicas in sync after ${ms(syncedMs)}`,
  );

  await sleep(SETTLE_MS, undefined, { signal });
  const idle = await measureIdle({ cluster, signal });
  steps.step(`idle for ${IDLE_MS / 1000} s: ${formatIdle(idle)}`);

  const [{ leader: victim }] = (await cluster.waitForSync(topic)) as [PartitionMetadata];
  const led = (await cluster.partitions(topic, victim)).filter(({ leader }) => leader === victim).length;
  const killedMs = performance.now();
  const exited = cluster.kill([victim]);
  await cluster.waitForPartitions(topic, {
    what: `new leaders for the partitions of node ${victim}`,
    timeoutMs: LEADERS_MS_MAX,
    is: (partitions) => partitions.every(({ leader }) => leader > 0 && leader !== victim),
  });
  const tookMs = performance.now() - killedMs;
  await exited;
  steps.step(`kill -9 of node ${victim}: the ${led} partitions that it led have new leaders after ${ms(tookMs)}`);

  const startedMs = performance.now();
  await cluster.start([victim]);
  await cluster.waitForSync(topic);
  const backMs = performance.now() - startedMs;
  steps.step(`restarted it: all replicas in sync after ${ms(backMs)}`);
  const summary = `created in ${ms(createdMs)}; ${formatIdle(idle)}; ${led} leaders moved in ${ms(tookMs)}`;
  return { passed: true, summary, tookMs, details: { createdMs, syncedMs, idle, victim, led, backMs } };
}

/** A node's resource usage while idle. */
interface Idle {
  readonly nodeId: number;
  /** Percentage of one core. */
  readonly cpuPercent: number;
  readonly usage: ProcessUsage;
}

async function measureIdle({ cluster, signal }: Pick<RunContext, "cluster" | "signal">): Promise<Idle[]> {
  const before = new Map(cluster.nodeIds.map((nodeId) => [nodeId, cluster.usage(nodeId)]));
  const fromMs = performance.now();
  await sleep(IDLE_MS, undefined, { signal });
  const tookMs = performance.now() - fromMs;
  return cluster.nodeIds.flatMap((nodeId) => {
    const first = before.get(nodeId);
    const usage = cluster.usage(nodeId);
    if (first === undefined || usage === undefined) return [];
    return { nodeId, cpuPercent: (100 * (usage.cpuMs - first.cpuMs)) / tookMs, usage };
  });
}

export function formatIdle(idle: readonly Idle[]): string {
  if (idle.length === 0) return "resource usage is available only on Linux";
  const cpu = idle.map(({ cpuPercent }) => cpuPercent.toFixed(1)).join(", ");
  const resident = idle.map(({ usage }) => megabytes(usage.residentBytes)).join(", ");
  return `${cpu} % of a core, ${resident}`;
}

import { counted } from "@chronik/common";
import type { Command } from "../chronik-command.ts";
import { finalizeUpgrade } from "../finalize.ts";
import type { ProducerErrors } from "../kafka-client.ts";
import { median, ms, type RunResult } from "../report.ts";
import { Traffic } from "../traffic.ts";
import { formatVerdict } from "../verdict.ts";
import { waitFor } from "../wait-for.ts";
import {
  type PortableContext,
  type PortableScenario,
  prepareCluster,
  type RunContext,
  type Scenario,
} from "./scenario.ts";

const PARTITION_COUNT = 6;
/** Roughly how long KafkaJS retries with its default settings (five retries). */
const PRODUCE_MS_MAX = 9000;

const AGREEMENT_MS_MAX = 30_000;

export interface RollingOptions {
  /** How many times each node is restarted. */
  readonly rounds: number;
  /** The `chronik` command of an earlier version, which the nodes run until they are restarted. */
  readonly from?: Command | undefined;
  /** Whether the upgrade from that version is rolled back once before it is repeated and finalized. */
  readonly rollback?: boolean | undefined;
}

/** Restarts each node in turn under load, optionally upgrading it. Producers may retry, but none may fail. */
export function rolling({ rounds, from, rollback }: RollingOptions): Scenario | PortableScenario {
  const scenario = {
    name: "rolling",
    minutesMax: 5 + (rounds + (rollback ? 2 : 0)) * 5,
    measure: "longest gap in a partition's acknowledgments",
  };
  if (from !== undefined) {
    const stepCount = 3 + rounds * 3 + (rollback ? 8 : 1);
    return { ...scenario, stepCount, run: (context: RunContext) => upgrade(context, { rounds, from, rollback }) };
  }
  return {
    ...scenario,
    stepCount: 3 + rounds * 3,
    impact: `stops and starts each node in turn${rounds > 1 ? `, ${rounds} times` : ""}`,
    commands: ["stop", "start"],
    async run(context: PortableContext) {
      context.steps.extend(rounds * (context.cluster.nodeIds.length - 3));
      await prepareCluster(context);
      return underLoad(context, async (restartAll) => {
        for (let round = 0; round < rounds; round++) await restartAll();
      });
    },
  };
}

async function upgrade(context: RunContext, { rounds, from, rollback }: RollingOptions): Promise<RunResult> {
  const { cluster, client, steps, run: name } = context;
  cluster.install(from);
  await prepareCluster(context, ` of ${from!.at(-1)}`);
  cluster.install();
  const transactionsTopic = `rolling-${name}-transactions`;
  await client.createTopic(transactionsTopic);
  const tryTransaction = () => showTransaction(context, transactionsTopic);
  return underLoad(context, async (restartAll) => {
    if (rollback) {
      await restartAll(tryTransaction);
      cluster.install(from);
      await restartAll(tryTransaction);
      cluster.install();
      steps.step("rolled back: all nodes run the earlier version again");
    }
    for (let round = 0; round < rounds; round++) await restartAll(round === 0 ? tryTransaction : undefined);
    steps.step(`upgraded: the nodes agree on feature level ${await finalize(context)}`);
    const rejection = await tryTransaction();
    if (rejection !== null) throw new Error(`a transactional producer was rejected after the upgrade: ${rejection}`);
  });
}

/** Restarts each node once, and calls `before` ahead of each restart. */
type RestartAll = (before?: () => Promise<unknown>) => Promise<void>;

/** Produces while `work` restarts nodes, and then verifies the records and the gaps. */
async function underLoad(
  context: PortableContext,
  work: (restartAll: RestartAll) => Promise<void>,
): Promise<RunResult> {
  const { cluster, client, steps, run: name, prefix = "", signal } = context;
  const topic = `${prefix}rolling-${name}`;
  await client.createTopic(topic, PARTITION_COUNT);
  await cluster.waitForSync(topic);
  const traffic = await Traffic.start(client, {
    topic,
    run: name,
    partitionCount: PARTITION_COUNT,
    timeoutMs: cluster.waitMsMax,
    signal,
  });
  try {
    await traffic.flows();
    steps.step(`${PARTITION_COUNT} partitions are accepting records`);
    const restarts: Restart[] = [];
    await work(async (before) => {
      for (const nodeId of cluster.nodeIds) {
        await before?.();
        restarts.push(await restart(context, { topic, traffic, nodeId }));
      }
    });
    const verdict = await traffic.close();
    if (verdict.passed) await client.consumeInGroup(topic, cluster.waitMsMax);
    const gaps = restarts.map(({ gapMs }) => gapMs);
    const worstMs = Math.max(...gaps);
    steps.step(`read everything back: ${formatVerdict(verdict)}; ${formatErrors(client.producerErrors)}`);
    const times = `median ${ms(median(gaps)!)}, worst ${ms(worstMs)} without an acknowledgment`;
    const details = { restarts, errors: Object.fromEntries(client.producerErrors.counts), verdict };
    const passed = verdict.passed && worstMs <= PRODUCE_MS_MAX;
    const late = worstMs <= PRODUCE_MS_MAX ? "" : ` (limit ${ms(PRODUCE_MS_MAX)})`;
    return { passed, summary: `${formatVerdict(verdict)}; ${times}${late}`, tookMs: worstMs, details };
  } finally {
    traffic.abandon();
  }
}

/** Finalizes the upgrade, and waits until all nodes report the new feature level. */
async function finalize({ cluster, signal }: RunContext): Promise<number> {
  const level = await finalizeUpgrade(cluster.address(cluster.nodeIds[0]!));
  return waitFor({ what: "the nodes to agree on a feature level", timeoutMs: AGREEMENT_MS_MAX, signal }, async () => {
    const levels = await Promise.all(cluster.nodeIds.map((nodeId) => cluster.featureLevel(nodeId)));
    return levels.every((other) => other === level) ? level : undefined;
  });
}

/** If the old version lacks transactions, they are rejected until all nodes are upgraded. */
async function showTransaction({ client, steps }: RunContext, topic: string): Promise<string | null> {
  const rejection = await client.tryTransaction(topic);
  steps.progress(
    rejection === null ? "a transaction was committed" : `a transactional producer was rejected: ${rejection}`,
  );
  return rejection;
}

interface Restart {
  readonly nodeId: number;
  /** The longest gap in any partition's acknowledgments. */
  readonly gapMs: number;
}

async function restart(
  { cluster, steps }: PortableContext,
  { topic, traffic, nodeId }: { topic: string; traffic: Traffic; nodeId: number },
): Promise<Restart> {
  await cluster.waitForHealth();
  const led = (await cluster.waitForSync(topic)).filter(({ leader }) => leader === nodeId).length;
  traffic.takeLongestGapMs();
  const stoppingMs = performance.now();
  const unclean = await cluster.stop([nodeId]);
  if (unclean.length > 0) throw new Error(`did not stop cleanly: ${unclean.join()}`);
  const stoppedMs = performance.now();
  await cluster.start([nodeId]);
  await cluster.waitForSync(topic);
  const syncedMs = performance.now();
  await traffic.flows();
  const gapMs = traffic.takeLongestGapMs();
  const times = `stopped in ${ms(stoppedMs - stoppingMs)}, in sync again ${ms(syncedMs - stoppedMs)} later`;
  steps.step(
    `node ${nodeId} led ${counted(led, "partition")}; ${times}; at most ${ms(gapMs)} without an acknowledgment`,
  );
  return { nodeId, gapMs };
}

/** Summarizes the errors that producers retried. */
export function formatErrors({ counts, inARowMax }: ProducerErrors): string {
  if (counts.size === 0) return "producers saw no error";
  const each = [...counts].map(([message, count]) => `${count} × ${message}`);
  return `producers retried, at most ${counted(inARowMax, "time")} per request: ${each.join("; ")}`;
}

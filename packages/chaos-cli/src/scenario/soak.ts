import { counted } from "@chronik/common";
import { ms, type RunResult } from "../report.ts";
import { Traffic } from "../traffic.ts";
import { formatVerdict, type Verdict } from "../verdict.ts";
import { FAULTS, type PartitionFaultContext, SHORT_SESSION } from "./faults.ts";
import {
  type FaultOptions,
  injectFaults,
  MINUTES_PER_KILL_MAX,
  randomFaultsOf,
  type Workload,
} from "./random-faults.ts";
import { type PortableContext, type PortableScenario, prepareCluster } from "./scenario.ts";

const PARTITION_COUNT = 4;
const MEASURE = "longest gap in a partition's acknowledgments";

/**
 * Injects random faults under idempotent producers, and verifies that every acknowledged record is present once and in
 * order.
 */
export function soak(options: FaultOptions): PortableScenario {
  const minutesMax = 5 + options.kills * MINUTES_PER_KILL_MAX;
  return {
    name: "soak",
    stepCount: 4,
    minutesMax,
    overrides: [SHORT_SESSION],
    measure: MEASURE,
    ...randomFaultsOf(options),
    warning:
      "Even if the run passes, OTHER CLIENTS LOSE RECORDS that they produce with acks=0, because one fault kills a\n" +
      "leader whose followers are suspended. So does acks=1 on Apache Kafka, or with leader.only.acks.enable.\n" +
      "Topics that allow unclean elections can lose records too.",
    run: (context) => run(context, options),
  };
}

async function run(context: PortableContext, { kills, seed }: FaultOptions): Promise<RunResult> {
  const { cluster, client, steps, run: name, prefix = "", signal } = context;
  const topic = `${prefix}soak-${name}`;
  await prepareCluster(context);
  await client.createTopic(topic, PARTITION_COUNT);
  await cluster.waitForSync(topic);
  const traffic = await Traffic.start(client, {
    topic,
    run: name,
    partitionCount: PARTITION_COUNT,
    timeoutMs: cluster.waitMsMax,
    signal,
  });
  const workload: Workload<PartitionFaultContext, Verdict> = {
    faults: FAULTS,
    measure: MEASURE,
    async inject(fault, faultContext) {
      const { partition, leader, replicas } = faultContext.random.pick(await cluster.waitForSync(topic));
      traffic.takeLongestGapMs();
      const killed = await fault.inject({ ...faultContext, topic, partition, leader, replicas });
      const runningMs = performance.now();
      await cluster.waitForSync(topic);
      const syncMs = performance.now() - runningMs;
      await traffic.flows();
      return { killed, gapMs: traffic.takeLongestGapMs(), syncMs };
    },
    audit: () => traffic.audit(),
    formatVerdict,
    formatProgress: () => `${traffic.ackedCount} records acknowledged`,
  };
  try {
    await traffic.flows();
    const goal = `at least ${counted(kills, "kill")}, chosen by --seed ${seed}`;
    steps.step(`${PARTITION_COUNT} partitions are accepting records; ${goal}`);
    const { results, killed, longestGapMs } = await injectFaults(context, { kills, seed }, workload);
    const verdict = await traffic.close();
    if (verdict.passed) await client.consumeInGroup(topic, cluster.waitMsMax);
    const text = formatVerdict(verdict);
    steps.step(`read everything back: ${text}`);
    const summary = `${text} after ${counted(killed, "kill")}; at most ${ms(longestGapMs)} without an acknowledgment`;
    const details = { seed, killed, strikes: results, verdict };
    return { passed: verdict.passed, summary, tookMs: longestGapMs, details };
  } finally {
    traffic.abandon();
  }
}

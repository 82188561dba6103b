import { counted } from "@chronik/common";
import { ms, type RunResult } from "../report.ts";
import { PARTITION_COUNT } from "../transactions/copied-part.ts";
import { formatTransactionVerdict, type TransactionVerdict } from "../transactions/transaction-audit.ts";
import { TransactionalLoad } from "../transactions/transactional-load.ts";
import { SHORT_SESSION } from "./faults.ts";
import {
  type FaultOptions,
  injectFaults,
  MINUTES_PER_KILL_MAX,
  randomFaultsOf,
  type Workload,
} from "./random-faults.ts";
import { type PortableContext, type PortableScenario, prepareCluster } from "./scenario.ts";
import { TRANSACTION_FAULTS, type TransactionFaultContext } from "./transaction-faults.ts";

const PRODUCER_COUNT = 3;
const MEASURE = "longest gap in a producer's commits";
/** Enough to give the producers different coordinators. With the default of 50, a restart costs twice the CPU time. */
const COORDINATOR_PARTITIONS = 6;

/**
 * Kills nodes and producers during transactions, and verifies that each transaction and its offset appear exactly once
 * or not at all.
 */
export function transactions(options: FaultOptions): PortableScenario {
  return {
    name: "transactions",
    stepCount: 4,
    minutesMax: 5 + options.kills * MINUTES_PER_KILL_MAX,
    overrides: [
      SHORT_SESSION,
      `transaction.state.log.num.partitions=${COORDINATOR_PARTITIONS}`,
      `offsets.topic.num.partitions=${COORDINATOR_PARTITIONS}`,
    ],
    measure: MEASURE,
    ...randomFaultsOf(options),
    uses: ["groups", "transactional ids"],
    run: (context) => run(context, options),
  };
}

async function run(context: PortableContext, { kills, seed }: FaultOptions): Promise<RunResult> {
  const { cluster, client, steps, run: name, prefix = "", signal } = context;
  const topic = `${prefix}transactions-${name}`;
  const inputTopic = `${topic}-inputs`;
  await prepareCluster(context);
  await client.createTopic(topic, PARTITION_COUNT);
  await client.createTopic(inputTopic);
  await cluster.waitForSync(topic);
  await cluster.waitForSync(inputTopic);
  const hasKip890 = await cluster.hasKip890();
  if (!hasKip890) steps.progress("all producers use KafkaJS, because the cluster has not enabled KIP-890");
  const ids = Array.from({ length: PRODUCER_COUNT }, (_, producer) => `${prefix}copier-${name}-${producer}`);
  for (const id of ids) {
    // A missing permission fails here, instead of in the producers' retry loops.
    await cluster.coordinator("transaction", id);
    await client.adoptGroup(id);
  }
  const load = new TransactionalLoad({ cluster, topic, inputTopic, ids, hasKip890, signal });
  client.describeLoss(topic, () => load.loss());
  const workload: Workload<TransactionFaultContext, TransactionVerdict> = {
    faults: TRANSACTION_FAULTS,
    measure: MEASURE,
    async inject(fault, faultContext) {
      await cluster.waitForSync(topic);
      load.takeLongestGapMs();
      const producer = faultContext.random.pick(load.producers);
      const killed = await fault.inject({ ...faultContext, topic, producer });
      await load.flows();
      return { killed, gapMs: load.takeLongestGapMs() };
    },
    audit: () => load.audit(),
    formatVerdict: formatTransactionVerdict,
    formatProgress: () => `${load.committedCount} transactions committed`,
  };
  try {
    await load.flows();
    const goal = `at least ${counted(kills, "kill")}, chosen by --seed ${seed}`;
    steps.step(`${load.producers.length} producers commit transactions; ${goal}`);
    const { results, killed, longestGapMs } = await injectFaults(context, { kills, seed }, workload);
    const verdict = await load.close();
    const text = formatTransactionVerdict(verdict);
    steps.step(`read everything back: ${text}`);
    const summary = `${text} after ${counted(killed, "kill")}; at most ${ms(longestGapMs)} without a commit`;
    const details = { seed, killed, strikes: results, errors: Object.fromEntries(load.errors), verdict };
    return { passed: verdict.passed, summary, tookMs: longestGapMs, details };
  } finally {
    await load.kill();
  }
}

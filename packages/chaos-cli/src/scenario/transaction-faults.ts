import type { CopyingProducer } from "../transactions/copying-producer.ts";
import { CUT_OFF, type Fault, type FaultContext, kill, pause, restart } from "./faults.ts";

/** Maximum downtime of a producer. */
const PRODUCER_DEAD_MS_MAX = 200;
/** Maximum time for which a producer is suspended while its successor starts. */
const PRODUCER_PAUSED_MS_MAX = 1000;
/** How long two producers with the same transactional id fence each other. */
const ZOMBIE_OVERLAP_MS_MAX = 1000;
/** Maximum time from one node's restart to the next kill. Its replicas may or may not be back in sync. */
const APART_MS_MAX = 300;

export interface TransactionFaultContext extends FaultContext {
  readonly topic: string;
  /** The producer whose transaction is targeted. */
  readonly producer: CopyingProducer;
}

export const TRANSACTION_FAULTS: readonly Fault<TransactionFaultContext>[] = [
  { name: "kill -9 of a partition's leader", weight: 6, inject: killLeader },
  {
    name: "kill -9 of a transaction's coordinator",
    weight: 6,
    inject: (context) => killCoordinator(context, "transaction"),
  },
  { name: "kill -9 of a group's coordinator", weight: 4, inject: (context) => killCoordinator(context, "group") },
  { name: "kill -9 of one node after the other", weight: 2, inject: killInTurn },
  { name: "kill -9 of all three", weight: 1, inject: killReplicas },
  { name: "kill -9 of a producer", weight: 4, inject: killProducer },
  { name: "SIGSTOP of a transaction's coordinator", weight: 1, inject: pauseCoordinator },
  { name: "graceful restart", weight: 2, inject: restart },
  { name: "SIGSTOP of a producer, until another has its id", weight: 2, inject: replaceProducer },
  CUT_OFF,
];

async function killLeader(context: TransactionFaultContext): Promise<number> {
  const { leader } = context.random.pick(await context.cluster.waitForSync(context.topic));
  return kill(context, [leader]);
}

async function killReplicas(context: TransactionFaultContext): Promise<number> {
  const { replicas } = context.random.pick(await context.cluster.waitForSync(context.topic));
  return kill(context, replicas);
}

/** The producer's group has the same name as its transactional id. */
async function killCoordinator(context: TransactionFaultContext, kind: "group" | "transaction"): Promise<number> {
  return kill(context, [await context.cluster.coordinator(kind, context.producer.id)]);
}

/** Kills each node in turn, so that both the coordinator and its successor die. */
async function killInTurn(context: TransactionFaultContext): Promise<number> {
  const { cluster, random, sleep } = context;
  for (const nodeId of cluster.nodeIds) {
    await cluster.waitForHealth();
    await cluster.kill([nodeId]);
    await cluster.start([nodeId]);
    await sleep(random.between(0, APART_MS_MAX));
  }
  return cluster.nodeIds.length;
}

async function killProducer({ producer, random, sleep }: TransactionFaultContext): Promise<number> {
  await producer.process.kill();
  await sleep(random.between(0, PRODUCER_DEAD_MS_MAX));
  producer.start();
  return 1;
}

/** The coordinator resumes with stale requests in its sockets and markers to send. */
async function pauseCoordinator(context: TransactionFaultContext): Promise<number> {
  const { cluster, producer, sessionMs } = context;
  // Long enough for a failover.
  return pause(context, await cluster.coordinator("transaction", producer.id), sessionMs);
}

/** The old producer resumes in the middle of a transaction after being fenced, and keeps retrying for a while. */
async function replaceProducer({ producer, random, sleep }: TransactionFaultContext): Promise<number> {
  const old = producer.process;
  old.signal("SIGSTOP");
  try {
    producer.start();
    await sleep(random.between(0, PRODUCER_PAUSED_MS_MAX));
    old.signal("SIGCONT");
    await sleep(random.between(0, ZOMBIE_OVERLAP_MS_MAX));
  } finally {
    // Also if the run is aborted: a suspended process would never notice that its parent has exited.
    await old.kill();
  }
  return 1;
}

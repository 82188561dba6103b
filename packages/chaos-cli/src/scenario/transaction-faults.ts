import type { CopyingProducer } from "../transactions/copying-producer.ts";
import { type Fault, type FaultContext, kill, restart } from "./faults.ts";

const TRANSACTIONS_TOPIC = "__transaction_state";
const OFFSETS_TOPIC = "__consumer_offsets";
/** Maximum downtime of a producer. */
const PRODUCER_DEAD_MS_MAX = 200;
/** Long enough for a failover. */
const PAUSED_MS_MIN = 1000;
const PAUSED_MS_MAX = 4000;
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
    inject: (context) => killCoordinator(context, TRANSACTIONS_TOPIC),
  },
  { name: "kill -9 of a group's coordinator", weight: 4, inject: (context) => killCoordinator(context, OFFSETS_TOPIC) },
  { name: "kill -9 of one node after the other", weight: 2, inject: killInTurn },
  { name: "kill -9 of all three", weight: 1, inject: (context) => kill(context, context.cluster.nodeIds) },
  { name: "kill -9 of a producer", weight: 4, inject: killProducer },
  { name: "SIGSTOP of a transaction's coordinator", weight: 1, inject: pauseCoordinator },
  { name: "graceful restart", weight: 2, inject: restart },
  { name: "SIGSTOP of a producer, until another has its id", weight: 2, inject: replaceProducer },
];

async function killLeader(context: TransactionFaultContext): Promise<number> {
  const { leader } = context.random.pick(await context.cluster.waitForSync(context.topic));
  return kill(context, [leader]);
}

async function killCoordinator(context: TransactionFaultContext, topic: string): Promise<number> {
  return kill(context, [await coordinatorOf(context, topic)]);
}

/** Returns the coordinator of the producer's transactional id or of its group, which has the same name. */
async function coordinatorOf({ cluster, producer }: TransactionFaultContext, topic: string): Promise<number> {
  const partitions = await cluster.waitForSync(topic);
  return partitions[partitionOfKey(producer.id, partitions.length)]!.leader;
}

/** Kills each node in turn, so that both the coordinator and its successor die. */
async function killInTurn(context: TransactionFaultContext): Promise<number> {
  const { cluster, random, sleep } = context;
  for (const nodeId of cluster.nodeIds) {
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
  const { cluster, random, sleep } = context;
  const nodeId = await coordinatorOf(context, TRANSACTIONS_TOPIC);
  cluster.pause(nodeId);
  await sleep(random.between(PAUSED_MS_MIN, PAUSED_MS_MAX));
  cluster.resume(nodeId);
  return 0;
}

/** The old producer resumes in the middle of a transaction after being fenced, and keeps retrying for a while. */
async function replaceProducer({ producer, random, sleep }: TransactionFaultContext): Promise<number> {
  const old = producer.process;
  old.signal("SIGSTOP");
  producer.start();
  await sleep(random.between(0, PAUSED_MS_MIN));
  old.signal("SIGCONT");
  await sleep(random.between(0, ZOMBIE_OVERLAP_MS_MAX));
  await old.kill();
  return 1;
}

/** Partitions by Java's `String.hashCode`, as Kafka does. */
export function partitionOfKey(key: string, partitionCount: number): number {
  let hash = 0;
  for (let index = 0; index < key.length; index++) hash = (Math.imul(hash, 31) + key.charCodeAt(index)) | 0;
  return (hash & 0x7fffffff) % partitionCount;
}

import type { SeededRandom } from "@chronik/testkit";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
import type { PartitionMetadata } from "../partition-metadata.ts";

/** Maximum downtime. The range covers restarts both before and after a failover. */
const DEAD_MS_MAX = 500;
const PAUSED_MS_MIN = 500;
/** By how much a suspension can exceed the session timeout. */
const PAUSED_EXTRA_MS_MAX = 4000;
/** Makes most suspensions cause a failover. They are shorter than the default session timeout. */
export const SHORT_SESSION_MS = 1000;
export const SHORT_SESSION = `broker.session.timeout.ms=${SHORT_SESSION_MS}`;
/** How long a node stays alone, or cut off, after the others have noticed. Producers write meanwhile. */
const ALONE_MS = 2000;
const POLL_MS = 100;
const LOOP_KILLS = 3;
/** Maximum uptime in a restart loop. The range covers kills from before recovery until the node serves clients. */
const LOOP_ALIVE_MS_MAX = 500;

/** The environment in which a fault is injected. */
export interface FaultContext {
  readonly cluster: ClusterUnderTest;
  readonly random: SeededRandom;
  /** How long the cluster takes to notice that a node is silent. */
  readonly sessionMs: number;
  /** Rejects if the run is aborted. */
  sleep(durationMs: number): Promise<void>;
}

/** The context of a fault that targets one partition. */
export interface PartitionFaultContext
  extends FaultContext,
    Pick<PartitionMetadata, "partition" | "leader" | "replicas"> {
  readonly topic: string;
}

export interface Fault<Context> {
  readonly name: string;
  /** Relative probability of being chosen. */
  readonly weight: number;
  /** Default: always. */
  isPossible?(cluster: ClusterUnderTest): boolean;
  /** Injects the fault. Resolves to the number of killed processes once every process is running again. */
  inject(context: Context): Promise<number>;
}

/** Cuts a random node off, if the cluster file has the commands. */
export const CUT_OFF: Fault<FaultContext> = {
  name: "network partition",
  weight: 2,
  isPossible: (cluster) => cluster.external?.network !== undefined,
  async inject({ cluster, random, sleep }) {
    const nodeId = random.pick(cluster.nodeIds);
    const network = cluster.external!.network!;
    await network.disconnect(nodeId);
    await sleep(ALONE_MS);
    await network.reconnect(nodeId);
    return 0;
  },
};

export const FAULTS: readonly Fault<PartitionFaultContext>[] = [
  { name: "kill -9 of a leader", weight: 8, inject: (context) => kill(context, [context.leader]) },
  { name: "kill -9 of a follower", weight: 4, inject: (context) => kill(context, [aFollower(context)]) },
  { name: "kill -9 of both followers", weight: 2, inject: (context) => kill(context, followers(context)) },
  { name: "kill -9 of all three", weight: 2, inject: (context) => kill(context, context.replicas) },
  { name: "kill -9 of a leader whose followers are suspended", weight: 2, inject: killLastReplica },
  // An operator's command may fail on a node that is still starting.
  { name: "restart loop", weight: 1, isPossible: (cluster) => !cluster.external, inject: loop },
  { name: "SIGSTOP", weight: 2, inject: (context) => pause(context, context.random.pick(context.cluster.nodeIds)) },
  { name: "graceful restart", weight: 2, inject: restart },
  CUT_OFF,
];

export function chooseFault<Context>(random: SeededRandom, faults: readonly Fault<Context>[]): Fault<Context> {
  return random.pick(faults.flatMap((fault) => Array.from({ length: fault.weight }, () => fault)));
}

/** Kills these nodes simultaneously and restarts them shortly after. */
export async function kill({ cluster, random, sleep }: FaultContext, nodeIds: readonly number[]): Promise<number> {
  const deadMs = random.between(0, DEAD_MS_MAX);
  await cluster.kill(nodeIds);
  await sleep(deadMs);
  await cluster.start(nodeIds);
  return nodeIds.length;
}

/** Repeatedly kills a node during its startup. */
async function loop(context: FaultContext): Promise<number> {
  const { cluster, random, sleep } = context;
  const nodeId = random.pick(cluster.nodeIds);
  await cluster.kill([nodeId]);
  for (let killed = 1; killed < LOOP_KILLS; killed++) {
    const ready = cluster.start([nodeId]);
    // The node is usually killed before it is ready.
    ready.catch(() => {});
    await sleep(random.between(0, LOOP_ALIVE_MS_MAX));
    await cluster.kill([nodeId]);
  }
  await cluster.start([nodeId]);
  return LOOP_KILLS;
}

/**
 * Leaves the leader alone, kills it, and lets the followers take over before it returns. Whatever the leader has
 * acknowledged in the meantime is lost if they do: if acks=1 does not wait for the commit, or if the ISR may shrink to
 * one and an unclean election follows. A safe cluster acknowledges nothing, or waits for the leader.
 */
async function killLastReplica(context: PartitionFaultContext): Promise<number> {
  const { cluster, leader, sleep } = context;
  const others = followers(context);
  await Promise.all(others.map((nodeId) => cluster.pause(nodeId)));
  await allowFor(context, leader, ({ isr }) => isr.length === 1);
  await sleep(ALONE_MS);
  await cluster.kill([leader]);
  await Promise.all(others.map((nodeId) => cluster.resume(nodeId)));
  await allowFor(context, others[0]!, (partition) => others.includes(partition.leader));
  await cluster.start([leader]);
  return 1;
}

/** Gives the cluster two session timeouts for a change that it may rightly decline to make, as one node sees it. */
async function allowFor(
  { cluster, topic, partition, sessionMs, sleep }: PartitionFaultContext,
  nodeId: number,
  isChanged: (partition: PartitionMetadata) => boolean,
): Promise<void> {
  const deadlineMs = performance.now() + 2 * sessionMs;
  while (performance.now() < deadlineMs) {
    // A node without a quorum may not respond, which is no failure here.
    const [view] = await Promise.allSettled([cluster.partitions(topic, nodeId)]);
    if (view.status === "fulfilled" && isChanged(view.value[partition]!)) return;
    await sleep(POLL_MS);
  }
}

/** Suspends a node, by default for less or more than the session timeout. */
export async function pause(
  { cluster, random, sessionMs, sleep }: FaultContext,
  nodeId: number,
  shortestMs: number = PAUSED_MS_MIN,
): Promise<number> {
  await cluster.pause(nodeId);
  await sleep(random.between(shortestMs, sessionMs + PAUSED_EXTRA_MS_MAX));
  await cluster.resume(nodeId);
  return 0;
}

/** Gracefully restarts a random node. */
export async function restart({ cluster, random }: FaultContext): Promise<number> {
  const nodeId = random.pick(cluster.nodeIds);
  const unclean = await cluster.stop([nodeId]);
  if (unclean.length > 0) throw new Error(`did not stop cleanly: ${unclean.join()}`);
  await cluster.start([nodeId]);
  return 0;
}

function followers({ replicas, leader }: PartitionFaultContext): number[] {
  return replicas.filter((nodeId) => nodeId !== leader);
}

function aFollower(context: PartitionFaultContext): number {
  return context.random.pick(followers(context));
}

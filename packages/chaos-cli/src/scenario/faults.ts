import type { SeededRandom } from "@chronik/testkit";
import type { Cluster } from "../cluster.ts";

/** Maximum downtime. The range covers restarts both before and after a failover. */
const DEAD_MS_MAX = 500;
const PAUSED_MS_MIN = 500;
const PAUSED_MS_MAX = 5000;
/** Makes most suspensions cause a failover. They are shorter than the default session timeout. */
export const SHORT_SESSION = "broker.session.timeout.ms=1000";
const LOOP_KILLS = 3;
/** Maximum uptime in a restart loop. The range covers kills from before recovery until the node serves clients. */
const LOOP_ALIVE_MS_MAX = 500;

/** The environment in which a fault is injected. */
export interface FaultContext {
  readonly cluster: Cluster;
  readonly random: SeededRandom;
  /** Rejects if the run is aborted. */
  sleep(durationMs: number): Promise<void>;
}

export interface PartitionFaultContext extends FaultContext {
  /** Leader of the targeted partition. */
  readonly leader: number;
}

export interface Fault<Context> {
  readonly name: string;
  /** Relative probability of being chosen. */
  readonly weight: number;
  /** Injects the fault. Resolves to the number of killed processes once every process is running again. */
  inject(context: Context): Promise<number>;
}

export const FAULTS: readonly Fault<PartitionFaultContext>[] = [
  { name: "kill -9 of a leader", weight: 8, inject: (context) => kill(context, [context.leader]) },
  { name: "kill -9 of a follower", weight: 4, inject: (context) => kill(context, [aFollower(context)]) },
  { name: "kill -9 of both followers", weight: 2, inject: (context) => kill(context, followers(context)) },
  { name: "kill -9 of all three", weight: 2, inject: (context) => kill(context, context.cluster.nodeIds) },
  { name: "restart loop", weight: 1, inject: loop },
  { name: "SIGSTOP", weight: 2, inject: pause },
  { name: "graceful restart", weight: 2, inject: restart },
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

async function pause({ cluster, random, sleep }: FaultContext): Promise<number> {
  const nodeId = random.pick(cluster.nodeIds);
  cluster.pause(nodeId);
  await sleep(random.between(PAUSED_MS_MIN, PAUSED_MS_MAX));
  cluster.resume(nodeId);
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

function followers({ cluster, leader }: PartitionFaultContext): number[] {
  return cluster.nodeIds.filter((nodeId) => nodeId !== leader);
}

function aFollower(context: PartitionFaultContext): number {
  return context.random.pick(followers(context));
}

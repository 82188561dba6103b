import { NODE_IDS } from "../cluster.ts";
import type { ClusterMetadata } from "../metadata.ts";
import { ms, type RunResult } from "../report.ts";
import { waitFor } from "../wait-for.ts";
import type { RunContext, Scenario } from "./scenario.ts";

/** The run fails unless every node knows the controller within this time. */
export const ELECTION_MS_MAX = 5000;
/** Keep waiting beyond the limit, so that a failed run reports the actual time. */
const TIMEOUT_MS = 30_000;
const ISR_MS_MAX = 10_000;

/**
 * Starts three empty nodes, and verifies that they elect a controller and bring a topic's replicas in sync.
 *
 * Timing starts just before the third process is spawned. Two nodes could elect a controller without it, but all three
 * must agree for the run to pass.
 */
export const elections: Scenario = {
  name: "elections",
  stepCount: 3,
  measure: "start of the third process to a controller known on every node",
  run,
};

async function run({ cluster, client, steps, run: name, signal }: RunContext): Promise<RunResult> {
  const topic = `elections-${name}`;
  steps.step(`start three nodes: ${cluster.bootstrapServers.join(", ")}`);
  const [third, ...others] = [...NODE_IDS].reverse();
  const first = cluster.start(others);
  const startedMs = performance.now();
  const ready = Promise.all([first, cluster.start([third!])]);
  const wait = new AbortController();
  const limits = { timeoutMs: TIMEOUT_MS, signal: AbortSignal.any([signal, wait.signal]) };
  const known = waitFor({ what: "every node to know one controller", ...limits }, async () =>
    agreedController(await cluster.views(), NODE_IDS),
  ).then((controllerId) => ({ controllerId, tookMs: performance.now() - startedMs }));
  // If a node exits before it is ready, fail immediately and stop polling the others.
  const [{ controllerId, tookMs }] = await Promise.all([known, ready]).finally(() => wait.abort());
  steps.step(`node ${controllerId} is the controller, known on every node after ${ms(tookMs)}`);

  await client.createTopic(topic);
  const partition = await cluster.waitForPartition(topic, {
    what: `all three replicas of ${topic} to be in sync`,
    timeoutMs: ISR_MS_MAX,
    is: ({ leader, isr }) => leader > 0 && isSame(isr, NODE_IDS),
  });
  const isr = [...partition.isr].sort((a, b) => a - b);
  steps.step(`created ${topic}: leader node ${partition.leader}, in sync: ${isr.join(", ")}`);

  const passed = tookMs <= ELECTION_MS_MAX;
  const late = passed ? "" : ` (limit ${ms(ELECTION_MS_MAX)})`;
  return {
    passed,
    summary: `node ${controllerId} elected after ${ms(tookMs)}${late}; in sync: ${isr.join(", ")}`,
    tookMs,
    details: { controllerId, partition },
  };
}

/** Returns the controller if all views agree on it and list exactly these brokers. */
export function agreedController(views: readonly ClusterMetadata[], brokerIds: readonly number[]): number | undefined {
  const controllerId = views[0]?.controllerId ?? -1;
  const agreed = views.every((view) => view.controllerId === controllerId && isSame(view.brokerIds, brokerIds));
  return agreed && controllerId >= 0 ? controllerId : undefined;
}

/** Whether two lists have the same ids in any order. */
function isSame(ids: readonly number[], others: readonly number[]): boolean {
  return ids.length === others.length && others.every((id) => ids.includes(id));
}

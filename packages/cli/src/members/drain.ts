import {
  ClientError,
  type Cluster,
  changeConfigs,
  keyOf,
  listReassignments,
  type Reassignment,
  readConfigs,
  withRetries,
} from "@chronik/client";
import { counted } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { checkDeletedReplicas } from "../backup/waiting-topics.ts";
import { cancel, previewCancellation } from "../balance/cancellation.ts";
import { approve, electPreferred, execute, type MoveContext, type MoveFlags, printResult } from "../balance/execute.ts";
import { checkVisible } from "../balance/hidden-topics.ts";
import { downNode, movesInProgress, type NodeLayout, readLayout, readNodes } from "../balance/layout.ts";
import { listError, type Plan, plannedMoves } from "../balance/plan.ts";
import { type ConfirmOptions, confirm } from "../confirm.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { withCluster } from "../with-cluster.ts";
import { readBrokers } from "./members.ts";

export interface DrainFlags extends MoveFlags {
  readonly cancel?: true;
}

/** Kafka's setting that keeps new replicas off a node (KIP-1066). It records in the cluster that a node is draining. */
const CORDON = "cordoned.log.dirs";
const ADVICE = "; add a node, lower the replication factor, or drain the nodes that are down too";

/** `chronik member drain`. */
export function drainMembers(nodeIds: readonly number[], flags: DrainFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const context = { cluster, flags, output };
    const nodes = `${nodeIds.length === 1 ? "node" : "nodes"} ${nodeIds.join(", ")}`;
    if (flags.cancel) await cancelDrain(context, nodeIds, nodes);
    else {
      const isDone = await drain(context, nodeIds, `Move all replicas off ${nodes}?`);
      await checkDeletedReplicas(cluster, nodeIds, flags);
      if (isDone) await printResult(context, `drained ${nodes}`, { result: "drained", nodeIds });
    }
    return 0;
  });
}

/** Cordons the nodes and moves their replicas to others. Returns false for `--dry-run`. */
export async function drain(
  context: MoveContext,
  nodeIds: readonly number[],
  question: string,
  options?: ConfirmOptions,
): Promise<boolean> {
  const { cluster } = context;
  let plan = await planDrain(cluster, nodeIds);
  if (!(await approve(context, plan, question, options))) return false;
  await setCordons(cluster, nodeIds, "*");
  // Topics that were created in the meantime may have replicas on the nodes.
  do {
    await execute(context, plan);
    plan = await planDrain(cluster, nodeIds);
  } while (plan.moves.length + plan.adopted.length > 0);
  await electPreferred(cluster);
  if (plan.offline.length === 0) return true;
  const advice = "start a node that has their records, run chronik partitions elect --unclean, or delete their topics";
  throw listError(`cannot move ${counted(plan.offline.length, "partition")} without a leader; ${advice}`, plan.offline);
}

async function planDrain(cluster: Cluster, nodeIds: readonly number[]): Promise<Plan & { offline: string[] }> {
  const current = await readLayout(cluster);
  const { nodes: known, partitions } = current;
  const others = nodeIds.filter((id) => !known.some(({ nodeId }) => nodeId === id));
  await checkRegistered(cluster, others);
  await checkVisible(cluster, current, nodeIds);
  const nodes = [...known, ...others.map(downNode)].map(
    (node): NodeLayout => (nodeIds.includes(node.nodeId) ? { ...node, state: "draining" } : node),
  );
  const layout = { nodes, partitions };
  const all = plannedMoves(layout, "required", ADVICE);
  const isOffline = (move: Reassignment) => partitions.get(keyOf(move))!.leader === null;
  const replaced = new Set(all.map(keyOf));
  const adopted = movesInProgress(partitions).filter((move) => leaves(move, nodeIds) && !replaced.has(keyOf(move)));
  return { layout, moves: all.filter((move) => !isOffline(move)), adopted, offline: all.filter(isOffline).map(keyOf) };
}

async function cancelDrain({ cluster, flags, output }: MoveContext, nodeIds: readonly number[], nodes: string) {
  const live = (await readNodes(cluster)).map(({ nodeId }) => nodeId);
  const down = nodeIds.filter((nodeId) => !live.includes(nodeId));
  await checkRegistered(cluster, down);
  const moves = (await listReassignments(cluster)).filter((move) => leaves(move, nodeIds));
  const what = `${counted(moves.length, "move")} and let ${nodes} receive replicas again`;
  if (flags.dryRun) {
    const { failures, ...preview } = await previewCancellation(cluster, moves);
    failures.end();
    return printOutcome(output, flags, `would cancel ${what}`, { result: "wouldCancel", nodeIds, ...preview });
  }
  await confirm(`Cancel ${what}?`, flags);
  const { failures, ...canceled } = await cancel(cluster, moves);
  await setCordons(cluster, nodeIds, null);
  for (const nodeId of down) note(`node ${nodeId} is down; if it is cordoned, repeat this command when it is up`);
  failures.end();
  const line = `canceled the drain of ${nodes}; chronik rebalance moves replicas back`;
  printOutcome(output, flags, line, { result: "canceled", nodeIds, ...canceled });
}

function leaves({ from, to }: Reassignment, nodeIds: readonly number[]): boolean {
  return nodeIds.some((nodeId) => from.includes(nodeId) && !to.includes(nodeId));
}

/** Skips nodes that are down, because only a node itself accepts changes to its configuration. */
function setCordons(cluster: Cluster, nodeIds: readonly number[], value: "*" | null): Promise<void> {
  return withRetries(async () => {
    for (const { nodeId: id, state } of await readNodes(cluster)) {
      if (state === "down" || !nodeIds.includes(id)) continue;
      const isSupported = await setCordon(cluster, id, value);
      if (!isSupported && value !== null)
        note(`node ${id} cannot be cordoned in this version, so it may receive new replicas`);
    }
  });
}

/** Returns false for a version of Apache Kafka that has no cordons. */
async function setCordon(cluster: Cluster, id: number, value: "*" | null): Promise<boolean> {
  if (!(await readConfigs(cluster, { type: "broker", id })).some(({ name }) => name === CORDON)) return false;
  try {
    await changeConfigs(cluster, { type: "broker", id }, [{ name: CORDON, value }]);
    return true;
  } catch (error) {
    if (error instanceof ClientError && error.kafkaCode === errorCodes.INVALID_CONFIG) return false;
    throw error;
  }
}

async function checkRegistered(cluster: Cluster, nodeIds: readonly number[]): Promise<void> {
  if (nodeIds.length === 0) return;
  const known = (await readBrokers(cluster)).map(({ brokerId }) => brokerId).sort((a, b) => a - b);
  const unknown = nodeIds.find((nodeId) => !known.includes(nodeId));
  if (unknown === undefined) return;
  throw new ClientError("REFUSED", `node ${unknown} is not in this cluster (nodes: ${known.join(", ")})`);
}

import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, type Cluster } from "@chronik/client";
import { counted, formatAddress, nodeClock } from "@chronik/common";
import { addRaftVoter, type RequestInputOf, removeRaftVoter, unregisterBroker } from "@chronik/kafka-protocol";
import { checkDeletedReplicas } from "../backup/waiting-topics.ts";
import type { MoveFlags } from "../balance/execute.ts";
import { AS_PERMITTED_USER, readHiddenReplicaCount } from "../balance/hidden-topics.ts";
import { listError } from "../balance/plan.ts";
import { confirm } from "../confirm.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster, withCluster } from "../with-cluster.ts";
import { drain } from "./drain.ts";
import { type Member, readMembers } from "./members.ts";

export interface ChangeFlags extends CommandFlags {
  /** Seconds. */
  readonly timeout: number;
}

export interface RemoveFlags extends ChangeFlags, MoveFlags {
  readonly drain?: true;
}

const POLL_MS = 200;

/** `chronik member list`. */
export function listMembers(flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    printTable(output, flags, await readMembers(cluster), {
      NODE: ({ nodeId }) => nodeId,
      // The JSON output keeps the released value `leader`.
      ROLE: ({ role }) => (role === "leader" ? "controller" : role),
      STATE: ({ state }) => state,
      ADDRESS: ({ address }) => (address === null ? "-" : formatAddress(address)),
      PARTITIONS: ({ partitions }) => partitions.length,
      BEHIND: ({ behind }) => behind,
    });
    return 0;
  });
}

/** `chronik member promote`: a learner becomes a voter. */
export function promoteMember(nodeId: number, flags: ChangeFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { directoryId, role } = await findMember(cluster, nodeId);
    if (role === "leader" || role === "voter")
      return succeed(output, flags, `node ${nodeId} is already a voter`, { nodeId, result: "unchanged" });
    const voter = { clusterId: null, voterId: nodeId, voterDirectoryId: directoryId, listeners: [] };
    await change(cluster, nodeId, addRaftVoter, { ...voter, timeoutMs: 10_000, ackWhenCommitted: false });
    await until(cluster, { nodeId, flags, output, waitsFor: "become a voter" }, (member) => member?.role !== "learner");
    return succeed(output, flags, `node ${nodeId} is now a voter`, { nodeId, result: "promoted" });
  });
}

/** `chronik member demote`: a voter becomes a learner. */
export function demoteMember(nodeId: number, flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { directoryId, role } = await findMember(cluster, nodeId);
    if (role === "learner")
      return succeed(output, flags, `node ${nodeId} is not a voter`, { nodeId, result: "unchanged" });
    await change(cluster, nodeId, removeRaftVoter, { clusterId: null, voterId: nodeId, voterDirectoryId: directoryId });
    return succeed(output, flags, `node ${nodeId} is now a learner`, { nodeId, result: "demoted" });
  });
}

/** `chronik member remove`: permanently removes a node. */
export function removeMember(nodeId: number, flags: RemoveFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { partitions, others } = await findMember(cluster, nodeId);
    const mayDrain = flags.drain || (process.stdin.isTTY && !flags.yes);
    await checkReplicas(cluster, { nodeId, partitions }, mayDrain);
    if (partitions.length > 0) {
      const question = `Move all replicas off node ${nodeId}, then remove it permanently?`;
      await drain({ cluster, flags, output }, [nodeId], question, { proceedsInScripts: true });
    } else if (!flags.dryRun) await confirm(`Remove node ${nodeId} permanently?`, flags, { proceedsInScripts: true });
    if (flags.dryRun) await checkDeletedReplicas(cluster, [nodeId], flags);
    if (flags.dryRun) return succeed(output, flags, `would remove node ${nodeId}`, { nodeId, result: "wouldRemove" });
    // Send the request through another node, because the removed node may stop before it responds.
    await change(cluster, nodeId, unregisterBroker, { brokerId: nodeId }, others);
    await until(cluster, { nodeId, flags, output, waitsFor: "leave the cluster" }, (member) => member === undefined);
    return succeed(output, flags, `node ${nodeId} has left the cluster; its data directory cannot be used to rejoin`, {
      nodeId,
      result: "removed",
    });
  });
}

/** @throws ClientError if the node has replicas that this command may not move. */
export async function checkReplicas(
  cluster: Cluster,
  { nodeId, partitions }: Pick<Member, "nodeId" | "partitions">,
  mayDrain: boolean,
): Promise<void> {
  const hidden = await readHiddenReplicaCount(cluster, nodeId);
  if (hidden === null) note(`node ${nodeId} is down, and may have replicas of topics that you may not describe`);
  else if (hidden > 0) {
    const problem = `node ${nodeId} still has replicas of ${counted(partitions.length + hidden, "partition")}`;
    const omitted = `${hidden} of topics that you may not describe`;
    throw listError(`${problem}; to move them, ${AS_PERMITTED_USER}, with --drain`, [omitted, ...partitions]);
  }
  if (partitions.length > 0 && !mayDrain) {
    const count = `${hidden === null ? "at least " : ""}${counted(partitions.length, "partition")}`;
    const problem = `node ${nodeId} still has replicas of ${count}`;
    throw listError(`${problem}; move them to other nodes first, or add --drain`, partitions);
  }
}

/**
 * Sends a membership change request.
 *
 * @param via Nodes to try first. Any node is used if none of them is reachable.
 */
async function change<Api extends typeof addRaftVoter | typeof removeRaftVoter | typeof unregisterBroker>(
  cluster: Cluster,
  nodeId: number,
  api: Api,
  body: RequestInputOf<Api>,
  via: readonly number[] = [],
): Promise<void> {
  for (const destination of [...via, "any"] as const) {
    try {
      return cluster.checkResponse(api, `node ${nodeId}`, await cluster.request(destination, api, body));
    } catch (error) {
      if (destination === "any" || (error as ClientError).code !== "UNREACHABLE") throw error;
    }
  }
}

function succeed(output: Output, flags: CommandFlags, line: string, result: object): number {
  printOutcome(output, flags, line, result);
  return 0;
}

/** Returns the member and the ids of the other live nodes. */
async function findMember(cluster: Cluster, nodeId: number): Promise<Member & { others: number[] }> {
  const members = await readMembers(cluster);
  const member = members.find((each) => each.nodeId === nodeId);
  const others = members.filter((each) => each.nodeId !== nodeId && each.state === "up").map((each) => each.nodeId);
  if (member !== undefined) return { ...member, others };
  const known = members.map((each) => each.nodeId).join(", ");
  throw new ClientError("REFUSED", `node ${nodeId} is not in this cluster (nodes: ${known})`);
}

interface Wait {
  readonly nodeId: number;
  readonly flags: ChangeFlags;
  readonly output: Output;
  /** Completes the sentence "node 4 did not …". */
  readonly waitsFor: string;
}

/** Polls until the condition holds, printing the node's lag whenever it changes. */
async function until(
  cluster: Cluster,
  { nodeId, flags, output, waitsFor }: Wait,
  holds: (member: Member | undefined) => boolean,
): Promise<void> {
  const deadlineMs = nodeClock.monotonicMs() + flags.timeout * 1000;
  let printedLag = 0;
  for (;;) {
    const member = (await readMembers(cluster)).find((each) => each.nodeId === nodeId);
    if (holds(member)) return;
    if (nodeClock.monotonicMs() > deadlineMs) {
      const message =
        `node ${nodeId} did not ${waitsFor} within ${flags.timeout} s; the change may still complete: ` +
        "check chronik member list";
      throw new ClientError("TIMED_OUT", message);
    }
    const behind = member?.behind ?? 0;
    if (behind !== printedLag && !flags.json)
      output.line(`node ${nodeId} is ${behind} entries behind in the metadata log`);
    printedLag = behind;
    await sleep(POLL_MS);
  }
}

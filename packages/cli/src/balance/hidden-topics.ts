/** Finds the topics that the user may not describe. DescribeLogDirs and ListPartitionReassignments list them too. */
import {
  ClientError,
  type Cluster,
  keyOf,
  listReassignments,
  type ReportedFinding,
  readReplicaSizes,
  readReplicasOn,
  withRetries,
} from "@chronik/client";
import { counted } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { isLive, type Layout, type ObservedLayout, type Partitions, readNodes } from "./layout.ts";
import { readFindings } from "./node-findings.ts";

export const AS_PERMITTED_USER = "run this as a user who may describe all topics";

/** Returns those of the topics that the user may not describe. */
export async function findHiddenTopics(cluster: Cluster, names: readonly string[]): Promise<ReadonlySet<string>> {
  if (names.length === 0) return new Set();
  const { topics } = await withRetries(() => cluster.describe([...new Set(names)]));
  const hidden = topics.filter(({ errorCode }) => errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED);
  return new Set(hidden.map(({ name }) => name!));
}

/** Whether a live node stores or reports a topic that the user may not describe. */
export async function hasHiddenTopics(
  cluster: Cluster,
  { nodes, unlisted }: Pick<ObservedLayout, "nodes" | "unlisted">,
): Promise<boolean> {
  if ((await findHiddenTopics(cluster, [...unlisted.keys()].map(topicOf))).size > 0) return true;
  return (await readFindings(cluster, nodes))?.some(isHiddenOutOfSync) ?? false;
}

/** Returns the number of moves in progress of topics that the user may not describe. */
export async function readHiddenMoveCount(cluster: Cluster, visible: Partitions): Promise<number> {
  const moves = (await withRetries(() => listReassignments(cluster))).filter((move) => !visible.has(keyOf(move)));
  return countHidden(cluster, moves.map(keyOf));
}

/**
 * Returns the number of a node's replicas of topics that the user may not describe. Null if there are such topics and
 * the node is down, so that it cannot list its replicas.
 */
export async function readHiddenReplicaCount(cluster: Cluster, nodeId: number): Promise<number | null> {
  const [nodes, sizes] = await Promise.all([readNodes(cluster), withRetries(() => readReplicaSizes(cluster))]);
  if (!isLive(nodeId, nodes)) return (await hasHiddenTopics(cluster, { nodes, unlisted: sizes })) ? null : 0;
  const stored = [...sizes.keys()].filter((key) => sizes.get(key)!.has(nodeId));
  return countHidden(cluster, stored);
}

async function countHidden(cluster: Cluster, partitionKeys: readonly string[]): Promise<number> {
  const topics = partitionKeys.map(topicOf);
  const hidden = await findHiddenTopics(cluster, topics);
  return topics.filter((topic) => hidden.has(topic)).length;
}

export function topicOf(partitionKey: string): string {
  return partitionKey.slice(0, partitionKey.lastIndexOf("-"));
}

function isHiddenOutOfSync({ kind, topic }: ReportedFinding): boolean {
  return kind === "outOfSync" && topic === null;
}

/** @throws ClientError if one of the nodes has, or may have, a replica of a topic that the user may not describe. */
export async function checkVisible(
  cluster: Cluster,
  layout: ObservedLayout,
  nodeIds: readonly number[],
): Promise<void> {
  const down = nodeIds.filter((id) => !isLive(id, layout.nodes));
  const areKnown = down.length === 0 || (await checkDownNodes(cluster, layout, down));
  // The layout omits the replicas of a node that did not list them in time.
  const live = nodeIds.filter((id) => !down.includes(id));
  const own = await Promise.all(live.map((id) => withRetries(() => readReplicasOn(cluster, id))));
  const keys = [...own.flat().map(([key]) => key), ...(areKnown ? [] : layout.unlisted.keys())];
  const stored = keys.filter((key) => !layout.partitions.has(key)).map(topicOf);
  const { size } = await findHiddenTopics(cluster, stored);
  if (size === 0) return;
  const problem = `cannot move the replicas of ${counted(size, "topic")} that you may not describe`;
  throw new ClientError("REFUSED", `${problem}; ${AS_PERMITTED_USER}`);
}

/**
 * A down node cannot list its replicas, but once it is fenced, Chronik reports their topics as out of sync.
 *
 * @returns False if the cluster sends no such reports.
 * @throws ClientError if a hidden topic is out of sync.
 */
async function checkDownNodes(cluster: Cluster, { nodes }: Layout, down: readonly number[]): Promise<boolean> {
  await untilFenced(cluster, down);
  const findings = await readFindings(cluster, nodes);
  if (findings?.some(isHiddenOutOfSync)) {
    const problem = `a topic that you may not describe is out of sync, and may have a replica on node ${down.join(" or ")}`;
    throw new ClientError("REFUSED", `${problem}; ${AS_PERMITTED_USER}`);
  }
  return findings !== null;
}

/** @throws ClientError if the cluster keeps counting one of these unreachable nodes as live. */
function untilFenced(cluster: Cluster, nodeIds: readonly number[]): Promise<void> {
  return withRetries(async () => {
    const live = (await cluster.describe([])).brokers.find(({ nodeId }) => nodeIds.includes(nodeId));
    if (live === undefined) return;
    const problem = `cannot list the replicas of node ${live.nodeId}, which is not down but has not responded`;
    throw new ClientError("NOT_NOW", `${problem}; check the connection to it and run the command again`);
  });
}

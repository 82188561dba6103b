/** Finds the topics that the user may not describe. DescribeLogDirs and ListPartitionReassignments list them too. */
import { ClientError, type Cluster, withRetries } from "@chronik/client";
import { counted } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { isLive, type Layout, type ObservedLayout } from "./layout.ts";
import { readFindings } from "./node-findings.ts";

export const AS_PERMITTED_USER = "run this as a user who may describe all topics";

/** Returns those of the topics that the user may not describe. */
export async function findHiddenTopics(cluster: Cluster, names: readonly string[]): Promise<ReadonlySet<string>> {
  if (names.length === 0) return new Set();
  const { topics } = await withRetries(() => cluster.describe([...new Set(names)]));
  const hidden = topics.filter(({ errorCode }) => errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED);
  return new Set(hidden.map(({ name }) => name!));
}

/** @throws ClientError if one of the nodes has, or may have, a replica of a topic that the user may not describe. */
export async function checkVisible(
  cluster: Cluster,
  layout: ObservedLayout,
  nodeIds: readonly number[],
): Promise<void> {
  const down = nodeIds.filter((id) => !isLive(id, layout.nodes));
  const areKnown = down.length === 0 || (await checkDownNodes(cluster, layout, down));
  const stored = [...layout.unlisted]
    .filter(([, sizes]) => !areKnown || nodeIds.some((nodeId) => sizes.has(nodeId)))
    .map(([key]) => key.slice(0, key.lastIndexOf("-")));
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
  if (findings?.some(({ kind, topic }) => kind === "outOfSync" && topic === null)) {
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

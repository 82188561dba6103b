import { type Cluster, type Destination, isRetriableError } from "@chronik/client";
import { type Quorum, readQuorum } from "../members/members.ts";

/** How long the queried node may wait for the controller. */
const LEADER_MS_MAX = 5000;

/** Returns the quorum state, or null if the node cannot get it from a leader. */
export async function readQuorumOn(cluster: Cluster, destination: Destination): Promise<Quorum | null> {
  try {
    const quorum = await readQuorum(cluster, { timeoutMs: LEADER_MS_MAX }, destination);
    return quorum.leaderId < 0 ? null : quorum;
  } catch (error) {
    if (isRetriableError(error)) return null;
    throw error;
  }
}

/** Asks all of the nodes, because a slow or isolated one misses a leader that the others have. */
export async function findQuorum(cluster: Cluster, nodes: readonly number[]): Promise<Quorum | null> {
  const responses = await Promise.all(nodes.map((nodeId) => readQuorumOn(cluster, nodeId)));
  return responses.filter((quorum) => quorum !== null).sort((a, b) => b.leaderEpoch - a.leaderEpoch)[0] ?? null;
}

import {
  availabilityFindings,
  type Cluster,
  type ReplicatedPartition,
  rankFindings,
  replicatedPartitions,
  withRetries,
} from "@chronik/client";
import { membersOf, readBrokers } from "../members/members.ts";
import type { ClusterStatus, NodeStatus } from "./cluster-status.ts";
import { type Members, markControllers } from "./controllers.ts";
import { readFeaturesStatus } from "./features.ts";
import { findQuorum, readQuorumOn } from "./find-quorum.ts";
import { assessSafety } from "./findings.ts";
import { readGroupLags } from "./group-lags.ts";
import { checkHiddenTopics, isHiddenOutOfSync } from "./hidden-topics.ts";
import { catchingUp, type LogDirs, readLogDirs } from "./log-dirs.ts";
import { markLowDisk } from "./low-disk.ts";
import { checkController, checkNode, unreachableCluster, verdictOf } from "./problems.ts";
import { classifyPartitions, readMinimums } from "./replicas.ts";

const ANOTHER_NODE_MS = 1000;

/**
 * Reads the cluster's status.
 *
 * @param connectionArgs Options to add to the suggested commands.
 * @throws ClientError if no node responds or the client is not authorized.
 */
export function readStatus(cluster: Cluster, connectionArgs: readonly string[] = []): Promise<ClusterStatus> {
  // The queried node may be shutting down, in which case another one is tried.
  return withRetries(() => readOnce(cluster, connectionArgs), { timeoutMs: ANOTHER_NODE_MS });
}

async function readOnce(cluster: Cluster, connectionArgs: readonly string[]): Promise<ClusterStatus> {
  const described = await cluster.describe(null);
  const brokers = await readBrokers(cluster);
  const all = replicatedPartitions(described);
  const up = brokers.filter(({ isFenced }) => !isFenced).map(({ brokerId }) => brokerId);
  const minInSync = await readMinimums(cluster, all);
  const features = await readFeaturesStatus(cluster);
  // Run concurrently, because each request may wait for an unresponsive node. The quorum request is the last on its
  // connection, so it delays no other.
  const [firstQuorum, ...responses] = await Promise.all([
    readQuorumOn(cluster, "any"),
    ...up.map(async (id) => {
      const response = await readLogDirs(cluster, id, { includeHealth: true, includeSizes: true });
      return [id, await markLowDisk(cluster, id, response)] as const;
    }),
  ]);
  const logDirs: ReadonlyMap<number, LogDirs | null> = new Map(responses);
  const responsive = up.filter((id) => logDirs.get(id) !== null);
  const quorum = firstQuorum ?? (await findQuorum(cluster, responsive));
  const members = await markControllers(cluster, membersOf(quorum, brokers), quorum);
  const nodes = members.map((member) => nodeStatus(member, all, logDirs));
  const safety = assessSafety(nodes, logDirs, connectionArgs);
  const hidden = await checkHiddenTopics(cluster, all, [...logDirs.values()]);
  const metadataLeader = quorum?.leaderId ?? null;
  const downNodes = nodes.filter(({ state }) => state === "down").map(({ nodeId }) => nodeId);
  const findings = rankFindings([
    ...checkController(metadataLeader, described.mayBeOutdated),
    ...nodes.flatMap(checkNode),
    ...availabilityFindings({ downNodes, partitions: all, minInSync }),
    ...safety.findings,
    ...hidden,
  ]);
  return {
    ...verdictOf(findings),
    clusterId: described.clusterId,
    metadataLeader,
    ...safety,
    findings,
    nodes,
    partitions: {
      ...classifyPartitions(all, minInSync),
      // Only a controller can record that a replica has fallen behind.
      ...((quorum === null || described.mayBeOutdated) && { mayBeOutdated: true as const }),
      ...((hidden.length > 0 || safety.findings.some(isHiddenOutOfSync)) && { hasHiddenTopics: true as const }),
    },
    ...(responsive.length < up.length
      ? { groups: null, groupsError: "a node did not respond" }
      : await readGroupLags(cluster, up, all)),
    features,
  };
}

function nodeStatus(
  { nodeId, role, behind, address, state }: Members[number],
  partitions: readonly ReplicatedPartition[],
  logDirs: ReadonlyMap<number, LogDirs | null>,
): NodeStatus {
  const response = logDirs.get(nodeId);
  return {
    nodeId,
    role,
    state: response === null ? "silent" : state,
    address,
    behind,
    disk: response?.disk ?? null,
    catchingUp: state === "up" ? catchingUp(nodeId, partitions, logDirs) : { partitions: 0, bytes: 0 },
  };
}

/** Returns the status of a cluster in which no node responds. */
export function unreachable(error: Error): ClusterStatus {
  const partitions = { total: 0, offline: [], belowMinInSync: [], underReplicated: [] };
  const findings = [unreachableCluster(error)];
  return {
    ...verdictOf(findings),
    clusterId: null,
    metadataLeader: null,
    quorum: null,
    findings,
    nodes: [],
    partitions,
    groups: null,
    features: null,
  };
}

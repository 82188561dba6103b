import { type Cluster, isRetriableError, withRetries } from "@chronik/client";
import { membersOf, readBrokers, readQuorum } from "../members/members.ts";
import type { ClusterStatus, NodeStatus } from "./cluster-status.ts";
import { type Members, markControllers } from "./controllers.ts";
import { readFeaturesStatus } from "./features.ts";
import { assessSafety } from "./findings.ts";
import { readGroupLags } from "./group-lags.ts";
import { catchingUp, type LogDirs, readLogDirs } from "./log-dirs.ts";
import { markLowDisk } from "./low-disk.ts";
import { problemsOf } from "./problems.ts";
import { classifyPartitions, partitionsOf, type ReplicatedPartition } from "./replicas.ts";

const ANOTHER_NODE_MS = 1000;
/** How long the queried node may wait for the metadata leader. */
const LEADER_MS_MAX = 5000;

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
  const all = partitionsOf(described);
  const up = brokers.filter(({ isFenced }) => !isFenced).map(({ brokerId }) => brokerId);
  const partitions = await classifyPartitions(cluster, all);
  const features = await readFeaturesStatus(cluster);
  // Run concurrently, because each request may wait for an unresponsive node. The quorum request is the last on its
  // connection, so it delays no other.
  const [quorum, ...responses] = await Promise.all([
    readQuorum(cluster, { timeoutMs: LEADER_MS_MAX }).catch(nullIfLeaderless),
    ...up.map(async (id) => {
      const response = await readLogDirs(cluster, id, all, { includeHealth: true });
      return [id, await markLowDisk(cluster, id, response)] as const;
    }),
  ]);
  const logDirs: ReadonlyMap<number, LogDirs | null> = new Map(responses);
  const members = await markControllers(cluster, membersOf(quorum, brokers), quorum);
  const hasSilentNode = responses.some(([, response]) => response === null);
  const nodes = members.map((member) => nodeStatus(member, all, logDirs));
  const status = {
    clusterId: described.clusterId,
    metadataLeader: quorum === null || quorum.leaderId < 0 ? null : quorum.leaderId,
    ...assessSafety(nodes, logDirs, connectionArgs),
    nodes,
    partitions,
    groups: hasSilentNode ? null : await readGroupLags(cluster, up, all),
    features,
  };
  const problems = problemsOf(status);
  const healthy = problems.length === 0;
  return { healthy, problems, ...status };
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
  const nothing = {
    clusterId: null,
    metadataLeader: null,
    quorum: null,
    findings: [],
    nodes: [],
    partitions,
    groups: null,
    features: null,
  };
  return { healthy: false, problems: [error.message], ...nothing };
}

function nullIfLeaderless(error: unknown): null {
  if (isRetriableError(error)) return null;
  throw error;
}

import { ClientError, type Cluster, type Destination, type RequestOptions, withRetries } from "@chronik/client";
import type { Address } from "@chronik/common";
import { describeCluster, describeQuorum, errorCodes, type ResponseOf } from "@chronik/kafka-protocol";

const QUORUM = { topics: [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }] };

/** A node, as combined from the quorum, broker and topic metadata. */
export interface Member {
  readonly nodeId: number;
  /** Role in the metadata quorum. `none` means registered as a broker but not a quorum member. */
  readonly role: "leader" | "voter" | "learner" | "none";
  /** Lag in metadata log entries. */
  readonly behind: number;
  readonly directoryId: string;
  /** The advertised address, or null if the node has not registered. */
  readonly address: Address | null;
  readonly state: "up" | "down" | "joining";
  /** The partitions that have a replica on it, as `topic-partition`. */
  readonly partitions: readonly string[];
}

/** How long to wait for an election, during which replica lag is unknown. */
const ELECTION_MS_MAX = 10_000;

/**
 * Returns the members sorted by node id, waiting for a leader if necessary.
 *
 * @throws ClientError
 */
export function readMembers(cluster: Cluster): Promise<Member[]> {
  return withRetries(() => readMembersNow(cluster), { timeoutMs: ELECTION_MS_MAX });
}

async function readMembersNow(cluster: Cluster): Promise<Member[]> {
  const quorum = await readQuorum(cluster);
  const brokers = await readBrokers(cluster);
  const partitions = await readPartitions(cluster);
  return membersOf(quorum, brokers).map((node) => ({ ...node, partitions: partitions.get(node.nodeId) ?? [] }));
}

/** The quorum state as reported by its leader. */
export type Quorum = ResponseOf<typeof describeQuorum>["topics"][number]["partitions"][number];
export type Broker = ResponseOf<typeof describeCluster>["brokers"][number];

/** @throws ClientError NOT_NOW if there is no leader. Some servers do not respond at all in that case. */
export async function readQuorum(
  cluster: Cluster,
  options?: RequestOptions,
  from: Destination = "any",
): Promise<Quorum> {
  const response = await cluster.request(from, describeQuorum, QUORUM, options);
  const quorum = response.topics[0]?.partitions[0];
  const errorCode = response.errorCode || quorum?.errorCode || errorCodes.NONE;
  const errorMessage = response.errorMessage || quorum?.errorMessage || null;
  cluster.checkResponse(describeQuorum, "the metadata quorum", { errorCode, errorMessage });
  if (quorum === undefined)
    throw new ClientError("REFUSED", "the DescribeQuorum response does not include the metadata quorum");
  return quorum;
}

/** Returns all registered brokers, including fenced ones. */
export async function readBrokers(cluster: Cluster): Promise<readonly Broker[]> {
  const described = await cluster.request("any", describeCluster, { includeFencedBrokers: true });
  cluster.checkResponse(describeCluster, "the nodes", described);
  return described.brokers;
}

/**
 * Returns the members sorted by node id.
 *
 * @param quorum Null if the quorum state is unavailable.
 */
export function membersOf(quorum: Quorum | null, described: readonly Broker[]): Omit<Member, "partitions">[] {
  const { currentVoters = [], observers = [], leaderId = -1, highWatermark = 0 } = quorum ?? {};
  const voters = new Set(currentVoters.map(({ replicaId }) => replicaId));
  const replicas = new Map([...currentVoters, ...observers].map((each) => [each.replicaId, each]));
  const brokers = new Map(described.map((broker) => [broker.brokerId, broker]));
  const roleOf = (nodeId: number): Member["role"] => {
    if (nodeId === leaderId) return "leader";
    if (voters.has(nodeId)) return "voter";
    return replicas.has(nodeId) ? "learner" : "none";
  };
  return [...new Set([...replicas.keys(), ...brokers.keys()])]
    .sort((a, b) => a - b)
    .map((nodeId) => {
      const broker = brokers.get(nodeId);
      const replica = replicas.get(nodeId);
      return {
        nodeId,
        role: roleOf(nodeId),
        behind: Math.max(0, highWatermark - (replica?.logEndOffset ?? 0)),
        directoryId: replica?.replicaDirectoryId ?? "",
        address: broker === undefined ? null : { host: broker.host, port: broker.port },
        state: broker === undefined ? "joining" : broker.isFenced ? "down" : "up",
      };
    });
}

async function readPartitions(cluster: Cluster): Promise<Map<number, string[]>> {
  const { topics } = await cluster.describe(null);
  const held = new Map<number, string[]>();
  for (const { name, partitions } of topics) {
    for (const { partitionIndex, replicaNodes } of partitions) {
      for (const node of replicaNodes) {
        held.getOrInsert(node, []).push(`${name}-${partitionIndex}`);
      }
    }
  }
  return held;
}

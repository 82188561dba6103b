import type { PlannedNode, PlannedPartition } from "@chronik/broker/internal";
import {
  ClientError,
  type Cluster,
  keyOf,
  listReassignments,
  type Reassignment,
  type ReplicaSizes,
  readConfigs,
  readReplicaSizes,
  replicatedPartitions,
  withRetries,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { note } from "../note.ts";
import { readLogDirs } from "../status/log-dirs.ts";

export interface NodeLayout extends PlannedNode {
  /** Null if unknown. */
  readonly freeBytes: number | null;
}

export interface PartitionLayout extends PlannedPartition {
  readonly bytes: number;
  /** Size of each replica on a live node. */
  readonly sizes: ReadonlyMap<number, number>;
  readonly leader: number | null;
  readonly inSync: readonly number[];
  /** The reassignment in progress. `replicas` is its target. */
  readonly move: Reassignment | null;
}

/** Partitions by key, in order. */
export type Partitions = ReadonlyMap<string, PartitionLayout>;

/** The nodes and replicas of a cluster. */
export interface Layout {
  readonly nodes: readonly NodeLayout[];
  readonly partitions: Partitions;
}

export interface ObservedLayout extends Layout {
  /** The replicas on live nodes that the metadata omits: their topics are new, deleted, or hidden from the user. */
  readonly unlisted: ReplicaSizes;
}

export async function readLayout(cluster: Cluster): Promise<ObservedLayout> {
  const { partitions, unlisted } = await readReplicas(cluster, null);
  const live = await withMachines(cluster, await readNodes(cluster));
  const down = new Set([...partitions.values()].flatMap(({ replicas, move }) => [...replicas, ...(move?.from ?? [])]));
  for (const { nodeId } of live) down.delete(nodeId);
  const nodes = [...live, ...[...down].map(downNode)];
  return { nodes: nodes.sort((a, b) => a.nodeId - b.nodeId), partitions, unlisted };
}

export function downNode(nodeId: number): NodeLayout {
  return { nodeId, rack: null, state: "down", freeBytes: null };
}

export function isLive(id: number, nodes: readonly NodeLayout[]): boolean {
  return nodes.some(({ nodeId, state }) => nodeId === id && state !== "down");
}

/** Reads the nodes that the cluster considers live. A node whose disk is full counts as cordoned. */
export function readNodes(cluster: Cluster): Promise<NodeLayout[]> {
  return withRetries(async () => {
    const { brokers } = await cluster.describe([]);
    return Promise.all(
      brokers.map(async ({ nodeId, rack }): Promise<NodeLayout> => {
        const logDirs = await readLogDirs(cluster, nodeId);
        if (logDirs === null) return downNode(nodeId);
        const state = logDirs.isCordoned || logDirs.disk?.isFull ? "cordoned" : "up";
        return { nodeId, rack, state, freeBytes: logDirs.disk?.freeBytes ?? null };
      }),
    );
  });
}

/** Adds the machines of the Chronik nodes that share one. */
async function withMachines(cluster: Cluster, nodes: readonly NodeLayout[]): Promise<readonly NodeLayout[]> {
  try {
    return await Promise.all(
      nodes.map(async (node) => {
        if (node.state === "down") return node;
        const configs = await withRetries(() => readConfigs(cluster, { type: "broker", id: node.nodeId }));
        const machine = configs.find(({ name }) => name === "chronik.machine.id")?.value;
        return machine ? { ...node, machine: Number(machine) } : node;
      }),
    );
  } catch (error) {
    if (!(error instanceof ClientError) || error.kafkaCode !== errorCodes.CLUSTER_AUTHORIZATION_FAILED) throw error;
    note(`each node counts as a separate host, because ${error.message}`);
    return nodes;
  }
}

/** Reads the partitions of these topics (all if null). Omits deleted topics. */
export async function readPartitions(cluster: Cluster, topics: readonly string[] | null): Promise<Partitions> {
  return (await readReplicas(cluster, topics)).partitions;
}

function readReplicas(cluster: Cluster, topics: readonly string[] | null): Promise<Omit<ObservedLayout, "nodes">> {
  return withRetries(async () => {
    // In this order, a move that ends in between is still listed, with the target that the metadata shows.
    const moves = new Map((await listReassignments(cluster)).map((move) => [keyOf(move), move]));
    const described = await cluster.describe(topics);
    const allSizes = await readReplicaSizes(cluster);
    const partitions = replicatedPartitions(described).map((found): PartitionLayout => {
      const { topic, partition, leader, inSync } = found;
      const move = moves.get(keyOf(found)) ?? null;
      const sizes = allSizes.get(keyOf(found)) ?? new Map<number, number>();
      const replicas = move?.to ?? found.replicas;
      const bytes = sizes.get(leader ?? -1) ?? Math.max(0, ...sizes.values());
      const pinned = move !== null || leader === null || replicas.some((nodeId) => !inSync.includes(nodeId));
      return { topic, partition, replicas, bytes, sizes, leader, inSync, move, pinned };
    });
    const byKey = new Map(partitions.map((partition) => [keyOf(partition), partition]));
    return { partitions: byKey, unlisted: new Map([...allSizes].filter(([key]) => !byKey.has(key))) };
  });
}

export function movesInProgress(partitions: Partitions): Reassignment[] {
  return [...partitions.values()].flatMap(({ move }) => move ?? []);
}

export function isSameOrder(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((nodeId, index) => nodeId === b[index]);
}

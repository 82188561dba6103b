import {
  ClientError,
  type Cluster,
  groupsOn,
  keyOf,
  LATEST,
  offsetsOnLeader,
  type TopicPartition,
  within,
} from "@chronik/client";
import { groupBy } from "@chronik/common";
import { offsetFetch } from "@chronik/kafka-protocol";
import type { GroupLag } from "./cluster-status.ts";
import type { ReplicatedPartition } from "./replicas.ts";

interface Committed extends TopicPartition {
  readonly group: string;
  readonly offset: number;
}

const TIMEOUT_MS = 5000;

/**
 * Returns each group's lag, largest first, using three requests per node regardless of the number of groups. Returns
 * null if a request fails, for example during a leader change; health does not depend on lag.
 */
export async function readGroupLags(
  cluster: Cluster,
  nodes: readonly number[],
  partitions: readonly ReplicatedPartition[],
): Promise<readonly GroupLag[] | null> {
  try {
    const asked = Promise.all(nodes.map((node) => readCommittedOn(cluster, node)));
    const committed = (await within(TIMEOUT_MS, asked)).flat();
    const ends = await within(TIMEOUT_MS, readEnds(cluster, committed, partitions));
    const lags = Array.from(
      groupBy(committed, ({ group }) => group),
      ([group, own]) => {
        // A deleted or offline partition has no end offset.
        const each = own.map((one) => Math.max(0, (ends.get(keyOf(one)) ?? one.offset) - one.offset));
        return { group, lag: each.reduce((sum, lag) => sum + lag, 0) };
      },
    );
    return lags.sort((a, b) => b.lag - a.lag || (a.group < b.group ? -1 : 1));
  } catch (error) {
    if (error instanceof ClientError) return null;
    throw error;
  }
}

/** Reads the committed offsets of the groups that a node coordinates. */
async function readCommittedOn(cluster: Cluster, node: number): Promise<Committed[]> {
  const groups = (await groupsOn(cluster, node)).map(({ groupId }) => ({ groupId, topics: null }));
  if (groups.length === 0) return [];
  // Version 10 and later use topic ids instead of names.
  const response = await cluster.request(node, offsetFetch, { groups, requireStable: false }, { versionMax: 9 });
  return response.groups.flatMap(({ groupId: group, topics }) =>
    topics.flatMap(({ name: topic, partitions }) =>
      partitions.flatMap(({ partitionIndex: partition, committedOffset: offset }) => {
        return offset < 0 ? [] : [{ group, topic, partition, offset }];
      }),
    ),
  );
}

async function readEnds(
  cluster: Cluster,
  committed: readonly Committed[],
  partitions: readonly ReplicatedPartition[],
): Promise<ReadonlyMap<string, number>> {
  const wanted = new Set(committed.map(keyOf));
  const led = partitions.filter((each) => each.leader !== null && wanted.has(keyOf(each)));
  const query = { timestamp: LATEST, isolation: "read_uncommitted" } as const;
  const leaders = groupBy(led, ({ leader }) => leader!);
  const found = await Promise.all([...leaders].map(([leader, own]) => offsetsOnLeader(cluster, leader, own, query)));
  return new Map(found.flat());
}

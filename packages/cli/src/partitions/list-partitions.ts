import {
  ClientError,
  type Cluster,
  findPartitions,
  keyOf,
  type ReplicaSizes,
  readReplicaSizes,
  replicatedPartitions,
} from "@chronik/client";
import { formatBytes } from "@chronik/diagnostics";
import { errorCodes } from "@chronik/kafka-protocol";
import { noteOfflineDeletedTopics } from "../backup/waiting-topics.ts";
import { note } from "../note.ts";
import type { Output } from "../output.ts";
import { printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

export interface ListPartitionsFlags extends CommandFlags {
  readonly internal?: true;
  readonly underReplicated?: true;
  readonly offline?: true;
}

/** `chronik partitions list`. */
export function listPartitions(names: readonly string[], flags: ListPartitionsFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    if (flags.offline) await noteOfflineDeletedTopics(cluster, names);
    for (const name of names) await findPartitions(cluster, name);
    const described = await cluster.describe(names.length > 0 ? [...new Set(names)] : null);
    const sizes = await readSizesIfAllowed(cluster);
    const partitions = replicatedPartitions(described)
      .filter(({ isInternal }) => !isInternal || flags.internal || names.length > 0)
      .map(({ topic, partition, leader, replicas, inSync }) => {
        const byNode = sizes.get(keyOf({ topic, partition })) ?? new Map<number, number>();
        const bytes = byNode.get(leader ?? -1) ?? (byNode.size > 0 ? Math.max(...byNode.values()) : null);
        return { topic, partition, leader, replicas, inSync, bytes, replicaBytes: Object.fromEntries(byNode) };
      })
      .filter(({ leader }) => !flags.offline || leader === null)
      .filter(({ replicas, inSync }) => !flags.underReplicated || inSync.length < replicas.length);
    printTable(output, flags, partitions, {
      TOPIC: ({ topic }) => topic,
      PARTITION: ({ partition }) => partition,
      LEADER: ({ leader }) => leader ?? "none",
      REPLICAS: ({ replicas }) => replicas.join(","),
      "IN SYNC": ({ inSync }) => inSync.join(","),
      SIZE: ({ bytes }) => (bytes === null ? "-" : formatBytes(bytes)),
    });
    return 0;
  });
}

/** Sizes require a permission on the cluster, which the owner of a topic often lacks. */
async function readSizesIfAllowed(cluster: Cluster): Promise<ReplicaSizes> {
  try {
    return await readReplicaSizes(cluster);
  } catch (error) {
    if (!(error instanceof ClientError) || error.kafkaCode !== errorCodes.CLUSTER_AUTHORIZATION_FAILED) throw error;
    note(`sizes are not shown: ${error.message}`);
    return new Map();
  }
}

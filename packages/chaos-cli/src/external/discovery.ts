/** Compares a running cluster with its file, before and between faults. */
import { formatAddress } from "@chronik/common";
import type { Address } from "../address.ts";
import { Brokers, type MetadataResponse } from "../brokers.ts";
import { isInSync, toPartitionMetadata } from "../partition-metadata.ts";
import type { ClusterFile } from "./cluster-file.ts";

/** Allows for the metadata of a large cluster. */
export const METADATA_MS_MAX = 15_000;
const PARTITIONS_SHOWN_MAX = 5;

export interface DiscoveredCluster {
  readonly clusterId: string | null;
  /** The advertised addresses, by node id. */
  readonly addresses: Map<number, Address>;
  /** The number of topics that the client may describe, without Kafka's internal ones. */
  readonly topicCount: number;
}

/** @throws Error unless the cluster has exactly the brokers of the file, all reachable, and all replicas in sync. */
export async function discover(file: ClusterFile): Promise<DiscoveredCluster> {
  const brokers = new Brokers(file);
  try {
    const metadata = await bootstrap(brokers, file);
    const problem = healthProblem(metadata, file);
    if (problem !== undefined) throw new Error(`no fault is injected while ${problem}`);
    const addresses = new Map(metadata.brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]));
    for (const [nodeId, address] of addresses) {
      const { clusterId } = await brokers.metadata([], address, METADATA_MS_MAX).catch((cause: Error) => {
        throw new Error(`cannot reach node ${nodeId} at its advertised address: ${cause.message}`, { cause });
      });
      if (clusterId === metadata.clusterId) continue;
      throw new Error(`node ${nodeId} advertises ${formatAddress(address)}, which belongs to another cluster`);
    }
    const topicCount = metadata.topics.filter(({ isInternal }) => !isInternal).length;
    return { clusterId: metadata.clusterId, addresses, topicCount };
  } finally {
    brokers.close();
  }
}

async function bootstrap(brokers: Brokers, { bootstrapServers }: ClusterFile): Promise<MetadataResponse> {
  const failures = new Set<string>();
  for (const _ of bootstrapServers) {
    try {
      return await brokers.metadata(null, undefined, METADATA_MS_MAX);
    } catch (error) {
      failures.add((error as Error).message);
    }
  }
  throw new Error(`cannot connect to the cluster: ${[...failures].join("; ")}`);
}

/** Returns why a further fault would be unsafe, as a clause, or undefined if the cluster is healthy. */
export function healthProblem({ brokers, topics }: MetadataResponse, file: ClusterFile): string | undefined {
  const live = brokers.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
  const listed = [...file.nodes.keys()];
  if (live.join() !== listed.join()) {
    return `the cluster's live brokers are ${live.join(", ")}, but ${file.path} lists ${listed.join(", ")}`;
  }
  const lagging = topics.flatMap(({ name, partitions }) =>
    toPartitionMetadata(partitions)
      .filter((partition) => !isInSync(partition))
      .map(({ partition }) => `${name}-${partition}`),
  );
  if (lagging.length === 0) return undefined;
  const more = lagging.length > PARTITIONS_SHOWN_MAX ? ` and ${lagging.length - PARTITIONS_SHOWN_MAX} more` : "";
  return `partitions are offline or under-replicated: ${lagging.slice(0, PARTITIONS_SHOWN_MAX).join(", ")}${more}`;
}

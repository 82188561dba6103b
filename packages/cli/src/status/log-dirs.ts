import {
  type Cluster,
  diskOf,
  type HealthReport,
  isRetriableError,
  isUnderReplicated,
  keyOf,
  type ReplicatedPartition,
  readHealth,
  readNodeReport,
  within,
} from "@chronik/client";
import type { describeLogDirs, ResponseOf } from "@chronik/kafka-protocol";
import type { DiskStatus } from "./cluster-status.ts";

/** A node's DescribeLogDirs results. */
export interface LogDirs {
  readonly disk: DiskStatus | null;
  /** Whether the node accepts no new replicas. */
  readonly isCordoned: boolean;
  /** Replica sizes by partition name, if requested. Includes topics that the user may not describe. */
  readonly sizes: ReadonlyMap<string, number>;
  /** Absent unless it was requested and the node supports it. */
  readonly health?: HealthReport;
  /** Whether the node reports an I/O error for a data directory. */
  readonly hasFailed?: true;
}

/** How long a live node may take to respond. */
const TIMEOUT_MS = 5000;

interface LogDirsOptions {
  readonly includeHealth?: boolean;
  readonly includeSizes?: boolean;
}

/** @returns Null if the node does not respond. */
export async function readLogDirs(
  cluster: Cluster,
  nodeId: number,
  { includeHealth = false, includeSizes = false }: LogDirsOptions = {},
): Promise<LogDirs | null> {
  try {
    const request = readNodeReport(cluster, nodeId, { topics: includeSizes ? null : [], includeHealth });
    const { logDirs, hasFailed, health } = await within(TIMEOUT_MS, request);
    const isCordoned = logDirs.length > 0 && logDirs.every((logDir) => logDir.isCordoned);
    return {
      disk: diskOf(logDirs),
      isCordoned,
      sizes: sizesOf(logDirs),
      ...(health && { health }),
      ...(hasFailed && { hasFailed }),
    };
  } catch (error) {
    if (isRetriableError(error)) return null;
    throw error;
  }
}

/** @returns Null if the node does not respond or has no health reports. */
export async function readHealthReport(cluster: Cluster, nodeId: number): Promise<HealthReport | null> {
  try {
    return await within(TIMEOUT_MS, readHealth(cluster, nodeId));
  } catch (error) {
    if (isRetriableError(error)) return null;
    throw error;
  }
}

type LogDir = ResponseOf<typeof describeLogDirs>["results"][number];

function sizesOf(logDirs: readonly LogDir[]): ReadonlyMap<string, number> {
  const replicas = logDirs.flatMap(({ topics }) =>
    topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, partitionSize }) => {
        return [keyOf({ topic: name, partition: partitionIndex }), partitionSize] as const;
      }),
    ),
  );
  return new Map(replicas);
}

/** Estimates how much a node must copy to bring its replicas in sync. */
export function catchingUp(
  nodeId: number,
  partitions: readonly ReplicatedPartition[],
  logDirs: ReadonlyMap<number, LogDirs | null>,
): { readonly partitions: number; readonly bytes: number } {
  const late = partitions.filter(
    (each) => isUnderReplicated(each) && each.replicas.includes(nodeId) && !each.inSync.includes(nodeId),
  );
  const sizeOn = (node: number, partition: ReplicatedPartition) => {
    return logDirs.get(node)?.sizes.get(keyOf(partition)) ?? 0;
  };
  const missing = late.map((each) => Math.max(0, sizeOn(each.leader!, each) - sizeOn(nodeId, each)));
  return { partitions: late.length, bytes: missing.reduce((sum, bytes) => sum + bytes, 0) };
}

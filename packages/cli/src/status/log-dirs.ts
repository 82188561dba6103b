import { ClientError, type Cluster, diskOf, type HealthReport, isRetriableError, keyOf, within } from "@chronik/client";
import { groupBy } from "@chronik/common";
import { describeLogDirs, errorCodes, type ResponseOf } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import type { DiskStatus } from "./cluster-status.ts";
import { isUnderReplicated, type ReplicatedPartition } from "./replicas.ts";

/** A node's DescribeLogDirs results. */
export interface LogDirs {
  readonly disk: DiskStatus | null;
  /** Whether the node accepts no new replicas. */
  readonly isCordoned: boolean;
  /** Replica sizes by partition name, for under-replicated partitions only. */
  readonly sizes: ReadonlyMap<string, number>;
  /** Absent unless it was requested and the node supports it. */
  readonly health?: HealthReport;
  /** Whether the node reports an I/O error for a data directory. */
  readonly hasFailed?: true;
}

/** How long a live node may take to respond. */
const TIMEOUT_MS = 5000;

/** @returns Null if the node does not respond. */
export async function readLogDirs(
  cluster: Cluster,
  nodeId: number,
  partitions: readonly ReplicatedPartition[],
  { includeHealth = false }: { readonly includeHealth?: boolean } = {},
): Promise<LogDirs | null> {
  const requested = partitions.filter((each) => isUnderReplicated(each) && each.replicas.includes(nodeId));
  const topics = [...groupBy(requested, ({ topic }) => topic)].map(([topic, own]) => {
    return { topic, partitions: own.map(({ partition }) => partition) };
  });
  try {
    const requests = Promise.all([
      cluster.request(nodeId, describeLogDirs, { topics }),
      includeHealth ? cluster.request(nodeId, describeHealth, {}) : null,
    ]);
    const [response, checked] = await within(TIMEOUT_MS, requests);
    cluster.checkResponse(describeLogDirs, `node ${nodeId}`, response);
    if (checked !== null) cluster.checkResponse(describeHealth, `node ${nodeId}`, checked);
    const { results } = response;
    const health = checked?.health;
    const isCordoned = results.length > 0 && results.every((logDir) => logDir.isCordoned);
    const hasFailed = results.some(({ errorCode }) => errorCode !== errorCodes.NONE);
    return {
      disk: diskOf(results),
      isCordoned,
      sizes: sizesOf(results),
      ...(health && { health }),
      ...(hasFailed && { hasFailed }),
    };
  } catch (error) {
    if (isRetriableError(error)) return null;
    // During a rolling upgrade, some nodes run a version without DescribeLogDirs. They did respond to ApiVersions.
    const isOlder = error instanceof ClientError && error.kafkaCode === errorCodes.UNSUPPORTED_VERSION;
    if (isOlder) return { disk: null, isCordoned: false, sizes: new Map() };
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

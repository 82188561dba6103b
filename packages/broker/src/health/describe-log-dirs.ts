import { describeLogDirs, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { isCordoned } from "../metadata/index.ts";
import type { Partition, PartitionServices } from "../partitions/index.ts";
import { type ElementOf, type Handler, handler } from "../requests/index.ts";

type Request = RequestOf<typeof describeLogDirs>;
type DirResponse = ElementOf<ResponseInputOf<typeof describeLogDirs>["results"]>;
type TopicResponse = ElementOf<DirResponse["topics"]>;

/** The first version that reports the volume size. */
const VOLUME_VERSION = 4;

/**
 * DescribeLogDirs (key 35).
 *
 * Behavior: returns this node's replicas and their sizes, all in the single data directory. Clients query each node
 * separately. Requested replicas that are not on this node are omitted. There are no future replicas.
 *
 * Version notes: v4 adds the total and usable size of the volume. v5 reports whether the node is cordoned.
 */
export function describeLogDirsHandler(services: PartitionServices): Handler<typeof describeLogDirs> {
  return handler(describeLogDirs, (request, context, respond) => {
    const results = [describeDirectory(services, request, context.apiVersion)];
    respond({ errorCode: errorCodes.NONE, results });
  });
}

function describeDirectory(services: PartitionServices, { topics }: Request, version: number): DirResponse {
  const { dataDir: logDir } = services.options;
  try {
    const volume = version >= VOLUME_VERSION ? services.ports.disk.volume?.(logDir) : undefined;
    const cordon = { isCordoned: isCordoned(services.image(), services.options.nodeId) };
    return { errorCode: errorCodes.NONE, logDir, topics: describeReplicas(services, topics), ...volume, ...cordon };
  } catch (error) {
    services.ports.logger.warn("cannot read the size of the file system", {
      directory: logDir,
      reason: (error as Error).message,
    });
    // An empty list would let a drain conclude that no replica is left.
    return { errorCode: errorCodes.KAFKA_STORAGE_ERROR, logDir, topics: describeReplicas(services, topics) };
  }
}

function describeReplicas(services: PartitionServices, wanted: Request["topics"]): TopicResponse[] {
  const partitionsOf = wanted && new Map(wanted.map(({ topic, partitions }) => [topic, new Set(partitions)]));
  const found = new Map<string, ElementOf<TopicResponse["partitions"]>[]>();
  for (const partition of services.replicas.all()) {
    const { topic, key } = partition;
    if (partitionsOf !== null && !partitionsOf.get(topic)?.has(key.partition)) continue;
    found.getOrInsert(topic, []).push(describeReplica(partition));
  }
  return Array.from(found, ([name, partitions]) => ({ name, partitions }));
}

function describeReplica({ key, replica, highWatermark }: Partition): ElementOf<TopicResponse["partitions"]> {
  return {
    partitionIndex: key.partition,
    partitionSize: replica.log.sizeBytes,
    offsetLag: Math.max(0, highWatermark - replica.logEndOffset),
    isFutureKey: false,
  };
}

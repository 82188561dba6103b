import { alterReplicaLogDirs, errorCodes } from "@chronik/kafka-protocol";
import { topicNamed } from "../../metadata/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import type { PartitionServices } from "../services.ts";

/**
 * AlterReplicaLogDirs (key 34).
 *
 * Behavior: a node has one data directory, so the request either succeeds without moving anything or fails with
 * LOG_DIR_NOT_FOUND. A replica that is not (yet) on this node gets REPLICA_NOT_AVAILABLE. The API is needed because the
 * rollback plans of `kafka-reassign-partitions` name directories.
 *
 * Version notes: no relevant differences.
 */
export function alterReplicaLogDirsHandler(services: PartitionServices): Handler<typeof alterReplicaLogDirs> {
  return handler(alterReplicaLogDirs, (request, _context, respond) => {
    const errorOf = (path: string, name: string, partition: number): number => {
      if (path !== services.options.dataDir) return errorCodes.LOG_DIR_NOT_FOUND;
      const topic = topicNamed(services.image(), name);
      const replica = topic && services.replicas.partition(topic.topicId, partition);
      if (replica === undefined) return errorCodes.REPLICA_NOT_AVAILABLE;
      return replica.fault === null ? errorCodes.NONE : errorCodes.KAFKA_STORAGE_ERROR;
    };
    const results = request.dirs.flatMap(({ path, topics }) =>
      topics.map(({ name, partitions }) => ({
        topicName: name,
        partitions: partitions.map((partitionIndex) => {
          return { partitionIndex, errorCode: errorOf(path, name, partitionIndex) };
        }),
      })),
    );
    respond({ results });
  });
}

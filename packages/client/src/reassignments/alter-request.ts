/** Converts between reassignments and the fields of AlterPartitionReassignments. */
import { alterPartitionReassignments, errorCodes, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import type { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { keyOf } from "../topics/partitions.ts";
import type { Reassignment } from "./list.ts";

/** Returns the new replicas of a partition, or null to cancel its move. */
export type TargetOf = (move: Reassignment) => readonly number[] | null;

export function requestTopics(
  moves: readonly Reassignment[],
  targetOf: TargetOf,
): RequestInputOf<typeof alterPartitionReassignments>["topics"] {
  return [...Map.groupBy(moves, ({ topic }) => topic)].map(([name, own]) => ({
    name,
    partitions: own.map((move) => ({ partitionIndex: move.partition, replicas: targetOf(move) })),
  }));
}

/** Returns the errors by partition key. */
export function partitionErrors(
  cluster: Cluster,
  responses: ResponseOf<typeof alterPartitionReassignments>["responses"],
): Map<string, ClientError> {
  const errors = new Map<string, ClientError>();
  for (const { name: topic, partitions } of responses) {
    for (const { partitionIndex: partition, errorCode, errorMessage } of partitions) {
      if (errorCode === errorCodes.NONE) continue;
      const error = cluster.responseError(alterPartitionReassignments, { topic, partition }, errorCode, errorMessage);
      errors.set(keyOf({ topic, partition }), error);
    }
  }
  return errors;
}

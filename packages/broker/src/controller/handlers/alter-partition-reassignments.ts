import { alterPartitionReassignments, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { PartitionRejection, Reassignment } from "../../metadata/index.ts";
import { type MetadataImage, topicNamed } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { type ElementOf, type Handler, handler, operationTimeoutMs } from "../../requests/index.ts";

type TopicRequest = RequestOf<typeof alterPartitionReassignments>["topics"][number];
type TopicResponse = ElementOf<ResponseInputOf<typeof alterPartitionReassignments>["responses"]>;

/**
 * AlterPartitionReassignments (key 45, KIP-455): moves replicas while their partitions stay online.
 *
 * Behavior: all partitions are changed by one metadata log command. The response is sent when this node has applied it,
 * and reports whether each reassignment has started; ListPartitionReassignments shows the progress. A null replica list
 * cancels a running reassignment.
 *
 * Version notes: v1 can forbid a change of the replication factor (KIP-860).
 */
export function alterPartitionReassignmentsHandler(services: Services): Handler<typeof alterPartitionReassignments> {
  return handler(alterPartitionReassignments, (request, _context, respond) => {
    const { topics, allowReplicationFactorChange } = request;
    const before = services.image();
    const reassignments = topics.flatMap((topic) => reassignmentsOf(before, topic));
    const finish = (refused: readonly PartitionRejection[]) => {
      const rejections = new Map(refused.map((rejection) => [keyOf(rejection), rejection]));
      respond({
        allowReplicationFactorChange,
        errorCode: errorCodes.NONE,
        errorMessage: null,
        responses: topics.map((topic) => responseOf(before, topic, rejections)),
      });
    };
    if (reassignments.length === 0) return finish([]);
    services.propose(
      { kind: "alterReassignments", reassignments, keepsReplicationFactor: !allowReplicationFactorChange },
      { timeoutMs: operationTimeoutMs(request) },
      ({ error, message, refused }) => {
        if (error === errorCodes.NONE) return finish(refused ?? []);
        respond({ allowReplicationFactorChange, errorCode: error, errorMessage: message, responses: [] });
      },
    );
  });
}

/** Skips unknown partitions, which must not reach the metadata log. */
function reassignmentsOf(image: MetadataImage, { name, partitions }: TopicRequest): Reassignment[] {
  const topic = topicNamed(image, name);
  if (topic === undefined) return [];
  return partitions
    .filter(({ partitionIndex }) => topic.partitions[partitionIndex] !== undefined)
    .map(({ partitionIndex, replicas }) => ({ topicId: topic.topicId, partition: partitionIndex, target: replicas }));
}

function keyOf({ topicId, partition }: Pick<PartitionRejection, "topicId" | "partition">): string {
  return `${topicId}-${partition}`;
}

function responseOf(
  image: MetadataImage,
  { name, partitions }: TopicRequest,
  rejections: ReadonlyMap<string, PartitionRejection>,
): TopicResponse {
  const topic = topicNamed(image, name);
  return {
    name,
    partitions: partitions.map(({ partitionIndex }) => {
      if (topic?.partitions[partitionIndex] === undefined) {
        const errorMessage = `partition ${name}-${partitionIndex} does not exist`;
        return { partitionIndex, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorMessage };
      }
      const rejection = rejections.get(keyOf({ topicId: topic.topicId, partition: partitionIndex }));
      return {
        partitionIndex,
        errorCode: rejection?.error ?? errorCodes.NONE,
        errorMessage: rejection?.message ?? null,
      };
    }),
  };
}

import { alterPartitionReassignments, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { PartitionRefusal, Reassignment } from "../metadata/command.ts";
import { type MetadataImage, topicNamed } from "../metadata/image.ts";
import { type ElementOf, type Handler, handler } from "./handler.ts";
import { operationTimeoutMs } from "./operation-timeout.ts";
import type { Services } from "./services.ts";

type TopicRequest = RequestOf<typeof alterPartitionReassignments>["topics"][number];
type TopicResponse = ElementOf<ResponseInputOf<typeof alterPartitionReassignments>["responses"]>;

/**
 * AlterPartitionReassignments (key 45, KIP-455): moves replicas while their partitions are in use.
 *
 * Behavior: one command of the metadata log for all partitions; the answer comes when this node has applied it, and says of each
 * partition whether its reassignment has begun, not whether it is over: ListPartitionReassignments tells. Null in place of replicas cancels
 * what is under way.
 *
 * Version notes: v1 can forbid a change of the replication factor (KIP-860).
 */
export function alterPartitionReassignmentsHandler(services: Services): Handler<typeof alterPartitionReassignments> {
  return handler(alterPartitionReassignments, (request, _context, respond) => {
    const { topics, allowReplicationFactorChange } = request;
    const before = services.image();
    const reassignments = topics.flatMap((topic) => reassignmentsOf(before, topic));
    const answer = (refused: readonly PartitionRefusal[]) => {
      const refusals = new Map(refused.map((refusal) => [keyOf(refusal), refusal]));
      respond({
        allowReplicationFactorChange,
        errorCode: errorCodes.NONE,
        errorMessage: null,
        responses: topics.map((topic) => responseOf(before, topic, refusals)),
      });
    };
    if (reassignments.length === 0) return answer([]);
    services.propose(
      { kind: "alterReassignments", reassignments, keepsReplicationFactor: !allowReplicationFactorChange },
      { timeoutMs: operationTimeoutMs(request) },
      ({ error, message, refused }) => {
        if (error === errorCodes.NONE) return answer(refused ?? []);
        respond({ allowReplicationFactorChange, errorCode: error, errorMessage: message, responses: [] });
      },
    );
  });
}

/** Of partitions that there are: the others have no place in the metadata log. */
function reassignmentsOf(image: MetadataImage, { name, partitions }: TopicRequest): Reassignment[] {
  const topic = topicNamed(image, name);
  if (topic === undefined) return [];
  return partitions
    .filter(({ partitionIndex }) => topic.partitions[partitionIndex] !== undefined)
    .map(({ partitionIndex, replicas }) => ({ topicId: topic.topicId, partition: partitionIndex, target: replicas }));
}

function keyOf({ topicId, partition }: Pick<PartitionRefusal, "topicId" | "partition">): string {
  return `${topicId}-${partition}`;
}

function responseOf(
  image: MetadataImage,
  { name, partitions }: TopicRequest,
  refusals: ReadonlyMap<string, PartitionRefusal>,
): TopicResponse {
  const topic = topicNamed(image, name);
  return {
    name,
    partitions: partitions.map(({ partitionIndex }) => {
      if (topic?.partitions[partitionIndex] === undefined) {
        const errorMessage = `there is no partition ${name}-${partitionIndex}`;
        return { partitionIndex, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorMessage };
      }
      const refusal = refusals.get(keyOf({ topicId: topic.topicId, partition: partitionIndex }));
      return { partitionIndex, errorCode: refusal?.error ?? errorCodes.NONE, errorMessage: refusal?.message ?? null };
    }),
  };
}

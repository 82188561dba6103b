import { errorCodes, listPartitionReassignments, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { TopicImage } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";

type TopicResponse = ElementOf<ResponseInputOf<typeof listPartitionReassignments>["topics"]>;

/**
 * ListPartitionReassignments (key 46, KIP-455).
 *
 * Behavior: lists the running reassignments in this node's metadata image; null selects all topics. `replicas` includes
 * both the replicas being added and those being removed.
 */
export function listPartitionReassignmentsHandler(services: Services): Handler<typeof listPartitionReassignments> {
  return handler(listPartitionReassignments, (request, _context, respond) => {
    const { topics, topicIdByName } = services.image();
    const everything = [...topics.values()].map((topic) => reassignmentsOf(topic));
    const wanted = request.topics?.map(({ name, partitionIndexes }) => {
      const topic = topics.get(topicIdByName.get(name) ?? "");
      return topic === undefined ? { name, partitions: [] } : reassignmentsOf(topic, partitionIndexes);
    });
    const found = (wanted ?? everything).filter(({ partitions }) => partitions.length > 0);
    respond({ errorCode: errorCodes.NONE, errorMessage: null, topics: found });
  });
}

function reassignmentsOf({ name, partitions }: TopicImage, only?: readonly number[]) {
  const found: ElementOf<TopicResponse["partitions"]>[] = [];
  for (const { partition, replicas, reassignment } of partitions) {
    if (reassignment === undefined || only?.includes(partition) === false) continue;
    const { adding: addingReplicas, removing: removingReplicas } = reassignment;
    found.push({ partitionIndex: partition, replicas, addingReplicas, removingReplicas });
  }
  return { name, partitions: found };
}

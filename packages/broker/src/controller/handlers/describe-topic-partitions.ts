import {
  describeTopicPartitions,
  errorCodes,
  type RequestOf,
  type ResponseInputOf,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import {
  isCoordinatorTopic,
  type PartitionImage,
  type TopicImage,
  topicNamed,
  validateTopicName,
} from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";
import { TOPIC_OPERATIONS } from "../../security/index.ts";
import { describeReplicas, type ListenerView, viewOn } from "./describe-replicas.ts";

type Request = RequestOf<typeof describeTopicPartitions>;
type Response = ResponseInputOf<typeof describeTopicPartitions>;
type TopicResponse = ElementOf<Response["topics"]>;

/** Kafka's default of `max.request.partition.size.limit`. */
const PARTITIONS_MAX = 2000;

/**
 * DescribeTopicPartitions (key 75): pages through topics and their partitions, including eligible leader replicas
 * (KIP-966).
 *
 * Behavior: topics are sorted by name; an empty list selects all. A response has as many partitions as the request
 * allows, between 1 and 2000, and a cursor for the next request if there are more. Topics before the cursor are
 * omitted. `lastKnownElr` is always empty, because unclean elections query the replicas directly.
 */
export function describeTopicPartitionsHandler(services: Services): Handler<typeof describeTopicPartitions> {
  return handler(describeTopicPartitions, (request, { listener }, respond) => {
    const { cursor } = request;
    if (cursor !== null && cursor.partitionIndex < 0) {
      const topics = [missing(cursor.topicName, errorCodes.INVALID_REQUEST)];
      return respond({ topics });
    }
    respond(page(viewOn(services.image(), listener), request));
  });
}

function page(view: ListenerView, { topics: wanted, cursor, responsePartitionLimit }: Request): Response {
  const { image } = view;
  const names = wanted.length > 0 ? wanted.map(({ name }) => name) : [...image.topicIdByName.keys()];
  const inOrder = [...new Set(names)].sort().filter((name) => cursor === null || name >= cursor.topicName);
  const topics: TopicResponse[] = [];
  let remaining = Math.min(PARTITIONS_MAX, Math.max(1, responsePartitionLimit));
  for (const name of inOrder) {
    const first = name === cursor?.topicName ? cursor.partitionIndex : 0;
    if (remaining === 0) return { topics, nextCursor: { topicName: name, partitionIndex: first } };
    const topic = topicNamed(image, name);
    if (topic === undefined) {
      const isValid = validateTopicName(name) === null;
      topics.push(missing(name, isValid ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION : errorCodes.INVALID_TOPIC_EXCEPTION));
      continue;
    }
    const partitions = topic.partitions.slice(first, first + remaining);
    topics.push(describe(view, topic, partitions));
    remaining -= partitions.length;
    const next = first + partitions.length;
    if (next < topic.partitions.length) return { topics, nextCursor: { topicName: name, partitionIndex: next } };
  }
  return { topics };
}

function missing(name: string, errorCode: number): TopicResponse {
  return { errorCode, name, topicId: ZERO_UUID, isInternal: false, partitions: [] };
}

function describe(
  view: ListenerView,
  { name, topicId }: TopicImage,
  partitions: readonly PartitionImage[],
): TopicResponse {
  return {
    errorCode: errorCodes.NONE,
    name,
    topicId,
    isInternal: isCoordinatorTopic(name),
    partitions: partitions.map((partition) => ({
      ...describeReplicas(view, partition),
      // A partition's problems show only in its leader field.
      errorCode: errorCodes.NONE,
      eligibleLeaderReplicas: partition.elr ?? [],
      lastKnownElr: [],
    })),
    topicAuthorizedOperations: TOPIC_OPERATIONS,
  };
}

import {
  type AnyApi,
  createPartitions,
  createTopics,
  deleteRecords,
  deleteTopics,
  describeProducers,
  errorCodes,
  fetch,
  listOffsets,
  offsetForLeaderEpoch,
  type RequestOf,
} from "@chronik/kafka-protocol";
import type { NamedTopic, Rights } from "./rights.ts";
import { failure, perItem, type Rule, sinceVersion } from "./rule.ts";

/** Rules for topic requests. */
export const TOPIC_RULES = [
  readableTopics(fetch),
  perItem(listOffsets, "topics", "topics", {
    item: (rights, topic) => rights.topicError("describe", topic),
    denied: ({ name, partitions }, errorCode) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    }),
  }),
  perItem(offsetForLeaderEpoch, "topics", "topics", {
    item: (rights, { topic }) =>
      rights.may("clusterAction", "cluster") ? errorCodes.NONE : rights.error("describe", "topic", topic),
    denied: ({ topic, partitions }, errorCode) => ({
      topic,
      partitions: partitions.map(({ partition }) => ({ partition, errorCode })),
    }),
  }),
  perItem(describeProducers, "topics", "topics", {
    item: (rights, topic) => rights.topicError("read", topic),
    denied: ({ name, partitionIndexes }, errorCode) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...failure(errorCode) })),
    }),
  }),
  perItem(deleteRecords, "topics", "topics", {
    item: (rights, topic) => rights.topicError("delete", topic),
    denied: ({ name, partitions }, errorCode) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, lowWatermark: -1, errorCode })),
    }),
  }),
  perItem(createPartitions, "topics", "results", {
    item: (rights, topic) => rights.topicError("alter", topic),
    denied: ({ name }, errorCode) => ({ name, ...failure(errorCode) }),
  }),
  perItem(createTopics, "topics", "topics", {
    item: (rights, { name }) =>
      rights.may("create", "cluster") ? errorCodes.NONE : rights.error("create", "topic", name),
    denied: ({ name }, errorCode) => ({ name, ...failure(errorCode), configs: null }),
    shown(topic, rights) {
      const { name = "", topicId, errorCode, errorMessage } = topic;
      if (errorCode || rights.may("describeConfigs", "topic", name)) return topic;
      const topicConfigErrorCode = errorCodes.TOPIC_AUTHORIZATION_FAILED;
      return { name, topicId, errorCode, errorMessage, topicConfigErrorCode, configs: null };
    },
  }),
  sinceVersion(
    6,
    perItem(deleteTopics, "topics", "responses", {
      item: deletionError,
      denied: ({ name, topicId }, errorCode) => ({ name, topicId, ...failure(errorCode) }),
    }),
    perItem(deleteTopics, "topicNames", "responses", {
      item: (rights, name) => deletionError(rights, { name }),
      denied: (name, errorCode) => ({ name, ...failure(errorCode) }),
    }),
  ),
] as const;

/**
 * Lets the handler authorize topics itself, because a session includes topics that the request does not name.
 *
 * @param isAllowed A further condition, evaluated with every topic.
 */
export function readableTopics<Api extends AnyApi>(
  api: Api,
  isAllowed: (rights: Rights, request: RequestOf<Api>) => boolean = () => true,
): Rule<Api> {
  return {
    api,
    authorize(request, rights) {
      const { context } = rights;
      // The context belongs to this request, and copying it would cost more than all the checks.
      context.mayRead = (topic) =>
        isAllowed(rights, request) && rights.error("read", "topic", topic) === errorCodes.NONE;
      return { request };
    },
  };
}

/** A client that may describe but not delete a topic still learns that it does not exist. */
function deletionError(rights: Rights, topic: NamedTopic): number {
  const name = rights.nameOf(topic);
  if (name === undefined || rights.may("delete", "cluster")) return errorCodes.NONE;
  const hidden = rights.error("describe", "topic", name);
  return hidden || !rights.topics.has(name) ? hidden : rights.error("delete", "topic", name);
}

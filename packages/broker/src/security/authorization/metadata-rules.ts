import {
  describeTopicPartitions,
  errorCodes,
  metadata,
  type RequestOf,
  type ResponseInputOf,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import type { ElementOf } from "../../requests/index.ts";
import { byIdOrName } from "../../requests/index.ts";
import { clusterOperations } from "./cluster-rules.ts";
import type { Rights } from "./rights.ts";
import { type Rule, split } from "./rule.ts";

type MetadataRequest = RequestOf<typeof metadata>;
type MetadataTopic = ElementOf<ResponseInputOf<typeof metadata>["topics"]>;

/**
 * A request for all topics returns those that the client may describe. The existence of other topics is not revealed.
 */
export const METADATA_RULE: Rule<typeof metadata> = {
  api: metadata,
  authorize(request, rights) {
    const everything = request.topics === null || (rights.context.apiVersion === 0 && request.topics.length === 0);
    const { passed, denied } = split((request.topics ?? []).map(byIdOrName), (topic) =>
      topicError(rights, topic, request),
    );
    const denials = denied.map(({ item, errorCode }): MetadataTopic => {
      return { errorCode, name: item.name, topicId: item.name === null ? item.topicId : ZERO_UUID, partitions: [] };
    });
    const complete = (response: ResponseInputOf<typeof metadata>) => {
      const described = response.topics ?? [];
      const seen = everything ? described.filter(({ name }) => rights.may("describe", "topic", name!)) : described;
      // Version 0 treats an empty list as all topics.
      const shown = everything || passed.length > 0 ? seen : [];
      return {
        ...response,
        topics: [...shown.map((topic) => withOperations(topic, rights)), ...denials],
        clusterAuthorizedOperations: clusterOperations(response.clusterAuthorizedOperations, rights),
      };
    };
    return { request: everything ? request : { ...request, topics: passed }, complete };
  },
};

function topicError(
  rights: Rights,
  wanted: { readonly name: string | null; readonly topicId: string },
  { allowAutoTopicCreation }: MetadataRequest,
): number {
  const { topics } = rights;
  const name = wanted.name ?? topics.nameOf(wanted.topicId);
  if (name === undefined) return errorCodes.NONE;
  const hidden = rights.error("describe", "topic", name);
  const creates = topics.autoCreate && allowAutoTopicCreation && !topics.has(name);
  if (hidden || !creates || rights.may("create", "cluster")) return hidden;
  return rights.error("create", "topic", name);
}

/** An unauthorized topic must not appear in a paging cursor, so the handler gets the authorized topics by name. */
export const DESCRIBE_TOPIC_PARTITIONS_RULE: Rule<typeof describeTopicPartitions> = {
  api: describeTopicPartitions,
  authorize(request, rights) {
    const { topics: wanted, cursor } = request;
    const everything = wanted.length === 0;
    const { passed, denied } = everything
      ? { passed: seenTopics(rights), denied: [] }
      : split(wanted, (topic) => rights.topicError("describe", topic));
    const denials = denied
      .filter(({ item }) => cursor === null || item.name >= cursor.topicName)
      .map(({ item: { name }, errorCode }) => ({ errorCode, name, partitions: [] }));
    if (passed.length === 0) return { response: { topics: denials } };
    return {
      request: { ...request, topics: passed },
      complete: ({ topics = [], ...response }) => {
        return { ...response, topics: [...topics.map((topic) => withOperations(topic, rights)), ...denials] };
      },
    };
  },
};

function seenTopics(rights: Rights): { readonly name: string }[] {
  return Array.from(rights.topics.names(), (name) => ({ name })).filter((topic) => rights.maySee(topic));
}

function withOperations<
  Topic extends {
    readonly name?: string | null | undefined;
    readonly topicAuthorizedOperations?: number | undefined;
  },
>(topic: Topic, rights: Rights): Topic {
  const { name, topicAuthorizedOperations: operations } = topic;
  if (name === null || name === undefined) return topic;
  return { ...topic, topicAuthorizedOperations: rights.operations(operations, "topic", name) };
}

import { errorCodes, offsetFetch, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { ElementOf } from "../../requests/index.ts";
import type { NamedTopic, Rights } from "./rights.ts";
import { perItem, type Rule, sinceVersion, split } from "./rule.ts";

type Response = ResponseInputOf<typeof offsetFetch>;
type TopicResponse = ElementOf<ElementOf<Response["groups"]>["topics"]>;

interface WantedTopic extends NamedTopic {
  readonly name: string;
  readonly partitionIndexes: readonly number[];
}

/** The first version with a top-level error code. */
const ERROR_VERSION = 2;

/** The rule for versions that batch several groups. */
const ofGroups: Rule<typeof offsetFetch> = {
  api: offsetFetch,
  authorize(request, rights) {
    const deniedTopics = new Map<string, readonly TopicResponse[]>();
    const groups = request.groups.map((group) => {
      const { topics, denied } = topicsOf(group.topics, rights);
      deniedTopics.set(group.groupId, denied);
      return { ...group, topics };
    });
    const verdict = groupByGroup.authorize({ ...request, groups }, rights);
    if ("response" in verdict) return verdict;
    const complete = (response: Response) => {
      const withTopics = {
        ...response,
        groups: response.groups?.map((group) => {
          if (group.errorCode) return group;
          const shown = visible(group.topics, rights);
          return { ...group, topics: [...shown, ...(deniedTopics.get(group.groupId ?? "") ?? [])] };
        }),
      };
      return verdict.complete?.(withTopics) ?? withTopics;
    };
    return { request: verdict.request, complete };
  },
};

const groupByGroup = perItem(offsetFetch, "groups", "groups", {
  item: (rights, { groupId }) => rights.error("describe", "group", groupId),
  denied: ({ groupId }, errorCode) => ({ groupId, errorCode }),
});

const ofOneGroup: Rule<typeof offsetFetch> = {
  api: offsetFetch,
  authorize(request, rights) {
    const errorCode = rights.error("describe", "group", request.groupId);
    if (errorCode !== errorCodes.NONE) return { response: groupDenied(request, errorCode, rights) };
    const { topics, denied } = topicsOf(request.topics, rights);
    const complete = (response: Response) =>
      response.errorCode ? response : { ...response, topics: [...visible(response.topics, rights), ...denied] };
    return { request: { ...request, topics: topics as typeof request.topics }, complete };
  },
};

export const OFFSET_FETCH_RULE = sinceVersion(8, ofGroups, ofOneGroup);

function groupDenied({ topics }: RequestOf<typeof offsetFetch>, errorCode: number, rights: Rights): Response {
  if (rights.context.apiVersion >= ERROR_VERSION) return { errorCode };
  return { topics: (topics ?? []).map((topic) => topicDenied(topic, errorCode)) };
}

/** Null, for all topics, is passed on; the response is filtered instead. */
function topicsOf<Topic extends WantedTopic>(topics: readonly Topic[] | null, rights: Rights) {
  if (topics === null) return { topics, denied: [] };
  const { passed, denied } = split(topics, (topic) => rights.topicError("describe", topic));
  return { topics: passed, denied: denied.map(({ item, errorCode }) => topicDenied(item, errorCode)) };
}

function visible(topics: readonly TopicResponse[] | undefined, rights: Rights): readonly TopicResponse[] {
  return (topics ?? []).filter(({ name = "", topicId }) => rights.maySee({ name, topicId }));
}

function topicDenied({ name, topicId, partitionIndexes }: WantedTopic, errorCode: number): TopicResponse {
  const partitions = partitionIndexes.map((partitionIndex) => ({ partitionIndex, committedOffset: -1, errorCode }));
  return { name, topicId, partitions };
}

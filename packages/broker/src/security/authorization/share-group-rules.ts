import {
  alterShareGroupOffsets,
  deleteShareGroupOffsets,
  describeShareGroupOffsets,
  errorCodes,
  type ResponseInputOf,
  shareGroupDescribe,
  shareGroupHeartbeat,
} from "@chronik/kafka-protocol";
import type { ElementOf } from "../../requests/index.ts";
import { subscriptionError } from "./group-rules.ts";
import type { Rights } from "./rights.ts";
import { both, failure, perItem, type Rule, split, whole } from "./rule.ts";

type DescribedGroup = ElementOf<ResponseInputOf<typeof shareGroupDescribe>["groups"]>;
type OffsetsResponse = ResponseInputOf<typeof describeShareGroupOffsets>;

/** Rules for the share group requests that the group coordinator handles. */
export const SHARE_GROUP_RULES = [
  whole(shareGroupHeartbeat, subscriptionError),
  perItem(shareGroupDescribe, "groupIds", "groups", {
    item: (rights, groupId) => rights.error("describe", "group", groupId),
    denied: (groupId, errorCode) => ({ groupId, ...failure(errorCode) }),
    shown: (group, rights) => shownGroup(group, rights),
  }),
  describeOffsetsRule(),
  both(
    whole(alterShareGroupOffsets, (rights, { groupId }) => rights.error("read", "group", groupId)),
    perItem(alterShareGroupOffsets, "topics", "responses", {
      item: (rights, { topicName }) => rights.error("read", "topic", topicName),
      denied: ({ topicName, partitions }, errorCode) => ({
        topicName,
        partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...failure(errorCode) })),
      }),
    }),
  ),
  both(
    whole(deleteShareGroupOffsets, (rights, { groupId }) => rights.error("delete", "group", groupId)),
    perItem(deleteShareGroupOffsets, "topics", "responses", {
      item: (rights, { topicName }) => rights.error("read", "topic", topicName),
      denied: ({ topicName }, errorCode) => ({ topicName, ...failure(errorCode) }),
    }),
  ),
] as const;

/** The whole group is hidden if its description names a topic that the client may not describe. */
function shownGroup(group: DescribedGroup, rights: Rights): DescribedGroup {
  const { groupId, authorizedOperations, members = [] } = group;
  const names = members.flatMap(({ assignment, subscribedTopicNames = [] }) => [
    ...subscribedTopicNames,
    ...(assignment?.topicPartitions?.map(({ topicName = "" }) => topicName) ?? []),
  ]);
  const isHidden = names.some((name) => !rights.may("describe", "topic", name));
  if (isHidden) return { groupId, ...failure(errorCodes.TOPIC_AUTHORIZATION_FAILED) };
  return { ...group, authorizedOperations: rights.operations(authorizedOperations, "group", groupId) };
}

/** A denied topic gets an error if the request names it, and is omitted if the request is for all topics. */
function describeOffsetsRule(): Rule<typeof describeShareGroupOffsets> {
  return {
    api: describeShareGroupOffsets,
    authorize(request, rights) {
      const { passed, denied } = split(request.groups, ({ groupId }) => rights.error("describe", "group", groupId));
      const denials = denied.map(({ item, errorCode }) => ({ groupId: item.groupId, ...failure(errorCode) }));
      if (passed.length === 0) return { response: { groups: denials } };
      const deniedTopics = new Map<string, ReturnType<typeof topicDenied>[]>();
      const allowed = passed.map(({ groupId, topics }) => {
        if (topics === null) return { groupId, topics };
        const checked = split(topics, ({ topicName }) => rights.error("describe", "topic", topicName));
        deniedTopics.set(
          groupId,
          checked.denied.map(({ item, errorCode }) => topicDenied(item, errorCode)),
        );
        return { groupId, topics: checked.passed };
      });
      const complete = (response: OffsetsResponse): OffsetsResponse => {
        const groups = (response.groups ?? []).map((group) => {
          if (group.errorCode) return group;
          const { groupId = "", topics = [] } = group;
          const shown = topics.filter(({ topicName = "" }) => rights.may("describe", "topic", topicName));
          const hidden = deniedTopics.get(groupId) ?? [];
          // Report them once, even if the request repeats the group.
          deniedTopics.delete(groupId);
          return { ...group, topics: [...shown, ...hidden] };
        });
        return { ...response, groups: [...groups, ...denials] };
      };
      return { request: { groups: allowed }, complete };
    },
  };
}

function topicDenied(
  { topicName, partitions }: { topicName: string; partitions: readonly number[] },
  errorCode: number,
) {
  const denied = { startOffset: -1, ...failure(errorCode) };
  return { topicName, partitions: partitions.map((partitionIndex) => ({ partitionIndex, ...denied })) };
}

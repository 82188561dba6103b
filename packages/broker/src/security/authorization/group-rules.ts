import {
  consumerGroupDescribe,
  consumerGroupHeartbeat,
  deleteGroups,
  describeGroups,
  errorCodes,
  findCoordinator,
  heartbeat,
  joinGroup,
  leaveGroup,
  listGroups,
  offsetCommit,
  offsetDelete,
  type RequestOf,
  type ResponseInputOf,
  syncGroup,
} from "@chronik/kafka-protocol";
import type { ElementOf } from "../../requests/index.ts";
import type { Rights } from "./rights.ts";
import { both, failure, open, perItem, sinceVersion, whole } from "./rule.ts";

type DescribedGroup = ElementOf<ResponseInputOf<typeof consumerGroupDescribe>["groups"]>;

const GROUP_KEY_TYPE = 0;
const TRANSACTION_KEY_TYPE = 1;
const SHARE_KEY_TYPE = 2;

const readGroup = (rights: Rights, { groupId }: { readonly groupId: string }) => rights.error("read", "group", groupId);

/** Rules for group requests. OffsetFetch has its own file. */
export const GROUP_RULES = [
  whole(consumerGroupHeartbeat, heartbeatError),
  perItem(consumerGroupDescribe, "groupIds", "groups", {
    item: (rights, groupId) => rights.error("describe", "group", groupId),
    denied: (groupId, errorCode) => ({ groupId, ...NO_GROUP, ...failure(errorCode) }),
    shown: (group, rights) => shownGroup(group, rights),
  }),
  sinceVersion(
    4,
    perItem(findCoordinator, "coordinatorKeys", "coordinators", {
      item: (rights, key, request) => coordinatorError(rights, request, key),
      denied: (key, errorCode) => ({ key, ...noCoordinator(errorCode) }),
    }),
    whole(
      findCoordinator,
      (rights, request) => coordinatorError(rights, request, request.key),
      (_request, errorCode) => noCoordinator(errorCode),
    ),
  ),
  whole(joinGroup, readGroup, (_request, errorCode) => ({ errorCode })),
  whole(syncGroup, readGroup),
  whole(heartbeat, readGroup),
  whole(leaveGroup, readGroup),
  open(listGroups, (response, rights) => {
    if (rights.may("describe", "cluster")) return response;
    return { ...response, groups: response.groups?.filter(({ groupId }) => rights.may("describe", "group", groupId)) };
  }),
  perItem(describeGroups, "groups", "groups", {
    item: (rights, groupId) => rights.error("describe", "group", groupId),
    denied: (groupId, errorCode) => ({ groupId, errorCode, errorMessage: null }),
    shown: (group, rights) => ({
      ...group,
      authorizedOperations: rights.operations(group.authorizedOperations, "group", group.groupId),
    }),
  }),
  perItem(deleteGroups, "groupsNames", "results", {
    item: (rights, groupId) => rights.error("delete", "group", groupId),
    denied: (groupId, errorCode) => ({ groupId, ...failure(errorCode) }),
  }),
  perItem(offsetCommit, "topics", "topics", {
    whole: readGroup,
    item: (rights, topic) => rights.topicError("read", topic),
    denied: ({ name, topicId, partitions }, errorCode) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    }),
  }),
  offsetDeleteRule(),
] as const;

function coordinatorError(rights: Rights, { keyType }: RequestOf<typeof findCoordinator>, key: string): number {
  if (keyType === GROUP_KEY_TYPE) return rights.error("describe", "group", key);
  if (keyType === TRANSACTION_KEY_TYPE) return rights.error("describe", "transactionalId", key);
  if (keyType === SHARE_KEY_TYPE) return rights.error("clusterAction", "cluster");
  // The handler rejects other key types.
  return errorCodes.NONE;
}

/** Topics matched by a regular expression are omitted if the client may not describe them. */
function heartbeatError(rights: Rights, request: RequestOf<typeof consumerGroupHeartbeat>): number {
  const { context } = rights;
  context.maySee = (topic) => rights.may("describe", "topic", topic);
  return subscriptionError(rights, request);
}

/** A member needs to read its group and to describe the topics that it names. */
export function subscriptionError(
  rights: Rights,
  request: { readonly groupId: string; readonly subscribedTopicNames: readonly string[] | null },
): number {
  const ofGroup = readGroup(rights, request);
  if (ofGroup !== errorCodes.NONE) return ofGroup;
  const errors = request.subscribedTopicNames?.map((name) => rights.error("describe", "topic", name)) ?? [];
  return errors.find((error) => error !== errorCodes.NONE) ?? errorCodes.NONE;
}

const NO_GROUP = { groupState: "", groupEpoch: 0, assignmentEpoch: 0, assignorName: "", members: [] };

/** As in Kafka, the whole group is hidden if its members consume a topic that the client may not describe. */
function shownGroup(group: DescribedGroup, rights: Rights): DescribedGroup {
  const { groupId, authorizedOperations, members = [] } = group;
  const names = members.flatMap(({ assignment, targetAssignment, subscribedTopicNames = [] }) => [
    ...subscribedTopicNames,
    ...[assignment, targetAssignment].flatMap((some) => some?.topicPartitions?.map(({ topicName }) => topicName) ?? []),
  ]);
  const isHidden = names.some((name) => name !== undefined && !rights.may("describe", "topic", name));
  if (isHidden) return { groupId, ...NO_GROUP, ...failure(errorCodes.TOPIC_AUTHORIZATION_FAILED) };
  return { ...group, authorizedOperations: rights.operations(authorizedOperations, "group", groupId) };
}

function noCoordinator(errorCode: number) {
  return { ...failure(errorCode), nodeId: -1, host: "", port: -1 };
}

/** If the group is denied, the response has no topics. */
function offsetDeleteRule() {
  const group = whole(offsetDelete, (rights, { groupId }) => rights.error("delete", "group", groupId));
  const topics = perItem(offsetDelete, "topics", "topics", {
    item: (rights, topic) => rights.topicError("read", topic),
    denied: ({ name, partitions }, errorCode) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    }),
  });
  return both(group, topics);
}

import * as kafka from "@chronik/kafka-protocol";
import {
  type Case,
  NO_GROUP,
  NO_TRANSACTION,
  OPEN_ID,
  openWithPartitions,
  partition,
  partitions,
  SECRET_ID,
  secretDenied,
  when,
} from "./case.ts";

const NOT_IN_GROUP = { errorCode: NO_GROUP };
const groups = ["hidden", "g"].map((groupId) => ({ groupId }));
const commits = {
  groupId: "g",
  topics: [
    { name: "secret", partitions },
    { name: "open", partitions },
  ],
};
const wantedOffsets = ["secret", "open"].map((name) => ({ name, partitionIndexes: [0] }));

/** Cases for group requests. */
export const GROUP_CASES: readonly Case[] = [
  ...when(
    kafka.findCoordinator,
    {
      denied: ["describe group hidden"],
      request: { coordinatorKeys: ["hidden", "g"] },
      handled: { coordinatorKeys: ["g"] },
      response: { coordinators: [{ key: "hidden", ...NOT_IN_GROUP, nodeId: -1 }] },
    },
    {
      denied: ["describe transactionalId t"],
      request: { keyType: 1, coordinatorKeys: ["t"] },
      response: { coordinators: [{ key: "t", errorCode: NO_TRANSACTION }] },
    },
    {
      denied: ["clusterAction cluster"],
      request: { keyType: 2, coordinatorKeys: ["g:id:0"] },
      response: { coordinators: [{ key: "g:id:0", errorCode: kafka.errorCodes.CLUSTER_AUTHORIZATION_FAILED }] },
    },
    {
      version: 3,
      denied: ["describe group hidden"],
      request: { key: "hidden" },
      response: { ...NOT_IN_GROUP, nodeId: -1 },
    },
  ),
  ...when(kafka.syncGroup, {
    denied: ["read group hidden"],
    request: { groupId: "hidden", protocolType: "consumer", protocolName: "range" },
    response: NOT_IN_GROUP,
  }),
  ...[kafka.joinGroup, kafka.heartbeat, kafka.leaveGroup].flatMap((api) =>
    when(api as typeof kafka.heartbeat, {
      denied: ["read group hidden"],
      request: { groupId: "hidden" },
      response: NOT_IN_GROUP,
    }),
  ),
  ...when(
    kafka.listGroups,
    { denied: ["describe group hidden"], request: {}, handled: {}, handlerResponse: { groups }, response: { groups } },
    {
      denied: ["describe cluster", "describe group hidden"],
      request: {},
      handled: {},
      handlerResponse: { groups },
      response: { groups: [{ groupId: "g" }] },
    },
  ),
  ...when(
    kafka.consumerGroupHeartbeat,
    {
      denied: ["read group hidden"],
      request: { groupId: "hidden", memberId: "m", subscribedTopicNames: ["open"] },
      response: NOT_IN_GROUP,
    },
    {
      denied: ["describe topic secret"],
      request: { groupId: "g", memberId: "m", subscribedTopicNames: ["open", "secret"] },
      response: { errorCode: kafka.errorCodes.TOPIC_AUTHORIZATION_FAILED },
    },
  ),
  ...when(
    kafka.consumerGroupDescribe,
    {
      denied: ["describe group hidden"],
      request: { groupIds: ["hidden", "g"] },
      handled: { groupIds: ["g"] },
      response: { groups: [{ groupId: "hidden", ...NOT_IN_GROUP }] },
    },
    {
      denied: ["describe topic secret"],
      request: { groupIds: ["g"] },
      handled: {},
      handlerResponse: { groups: [{ groupId: "g", members: [{ subscribedTopicNames: ["secret"] }] }] },
      response: { groups: [{ groupId: "g", errorCode: kafka.errorCodes.TOPIC_AUTHORIZATION_FAILED, members: [] }] },
    },
  ),
  ...when(
    kafka.describeGroups,
    {
      denied: ["describe group hidden"],
      request: { groups: ["hidden", "g"] },
      handled: { groups: ["g"] },
      response: { groups: [{ groupId: "hidden", ...NOT_IN_GROUP }] },
    },
    {
      denied: ["delete group g"],
      request: { groups: ["g"], includeAuthorizedOperations: true },
      handled: {},
      handlerResponse: { groups: [{ groupId: "g", authorizedOperations: (1 << 3) | (1 << 6) }] },
      response: { groups: [{ groupId: "g", authorizedOperations: 1 << 3 }] },
    },
  ),
  ...when(kafka.deleteGroups, {
    denied: ["delete group hidden"],
    request: { groupsNames: ["hidden", "g"] },
    handled: { groupsNames: ["g"] },
    response: { results: [{ groupId: "hidden", ...NOT_IN_GROUP }] },
  }),
  ...when(
    kafka.offsetCommit,
    {
      version: 9,
      denied: ["read topic secret"],
      request: commits,
      handled: openWithPartitions,
      response: secretDenied,
    },
    {
      denied: ["read group hidden"],
      request: { groupId: "hidden", topics: [{ topicId: OPEN_ID, partitions }] },
      response: { topics: [{ topicId: OPEN_ID, partitions: [{ ...partition, ...NOT_IN_GROUP }] }] },
    },
  ),
  ...when(
    kafka.offsetDelete,
    { denied: ["read topic secret"], request: commits, handled: openWithPartitions, response: secretDenied },
    { denied: ["delete group g"], request: commits, response: { ...NOT_IN_GROUP, topics: [] } },
  ),
  ...when(
    kafka.offsetFetch,
    {
      version: 9,
      denied: ["describe topic secret", "describe group hidden"],
      request: { groups: groups.map((group) => ({ ...group, topics: wantedOffsets })) },
      handled: { groups: [{ groupId: "g", topics: [{ name: "open" }] }] },
      handlerResponse: { groups: [{ groupId: "g", topics: [{ name: "open" }] }] },
      response: {
        groups: [
          { groupId: "g", topics: [{ name: "open" }, ...secretDenied.topics] },
          { groupId: "hidden", ...NOT_IN_GROUP },
        ],
      },
    },
    {
      denied: ["describe topic secret"],
      request: { groups: [{ groupId: "g", topics: null }] },
      handled: { groups: [{ groupId: "g", topics: null }] },
      handlerResponse: { groups: [{ groupId: "g", topics: [{ topicId: SECRET_ID }, { topicId: OPEN_ID }] }] },
      response: { groups: [{ groupId: "g", topics: [{ topicId: OPEN_ID }] }] },
    },
    {
      version: 7,
      denied: ["describe topic secret"],
      request: { groupId: "g", topics: wantedOffsets },
      handled: { topics: [{ name: "open" }] },
      response: secretDenied,
    },
    {
      version: 7,
      denied: ["describe group g"],
      request: { groupId: "g", topics: wantedOffsets },
      response: NOT_IN_GROUP,
    },
    {
      version: 1,
      denied: ["describe group g"],
      request: { groupId: "g", topics: [{ name: "open", partitionIndexes: [0] }] },
      response: { topics: [{ name: "open", partitions: [{ ...partition, ...NOT_IN_GROUP }] }] },
    },
  ),
];

import * as kafka from "@chronik/kafka-protocol";
import { type Case, NO_GROUP, NO_TOPIC, partition, partitions, when } from "./case.ts";

const NOT_IN_GROUP = { errorCode: NO_GROUP };
const names = ["secret", "open"];
const secretDenied = { topicName: "secret", partitions: [{ ...partition, errorCode: NO_TOPIC }] };
const secretAssignment = { topicPartitions: [{ topicName: "secret" }] };

/** Cases for the share group requests. */
export const SHARE_GROUP_CASES: readonly Case[] = [
  ...[kafka.shareFetch, kafka.shareAcknowledge].map((api) => ({
    api,
    denied: ["read group hidden"],
    request: { groupId: "hidden", memberId: "m" },
    response: NOT_IN_GROUP,
  })),
  ...when(
    kafka.shareGroupHeartbeat,
    { denied: ["read group hidden"], request: { groupId: "hidden", memberId: "m" }, response: NOT_IN_GROUP },
    {
      denied: ["describe topic secret"],
      request: { groupId: "g", memberId: "m", subscribedTopicNames: names },
      response: { errorCode: NO_TOPIC },
    },
  ),
  ...when(
    kafka.shareGroupDescribe,
    {
      denied: ["describe group hidden"],
      request: { groupIds: ["hidden", "g"] },
      handled: { groupIds: ["g"] },
      response: { groups: [{ groupId: "hidden", ...NOT_IN_GROUP }] },
    },
    ...[{ subscribedTopicNames: ["secret"] }, { assignment: secretAssignment }].map((member) => ({
      denied: ["describe topic secret"],
      request: { groupIds: ["g"] },
      handled: {},
      handlerResponse: { groups: [{ groupId: "g", members: [member] }] },
      response: { groups: [{ groupId: "g", errorCode: NO_TOPIC, members: [] }] },
    })),
  ),
  ...when(
    kafka.describeShareGroupOffsets,
    {
      denied: ["describe group hidden"],
      request: { groups: [{ groupId: "hidden", topics: null }] },
      response: { groups: [{ groupId: "hidden", ...NOT_IN_GROUP }] },
    },
    {
      denied: ["describe topic secret"],
      request: { groups: [{ groupId: "g", topics: names.map((topicName) => ({ topicName, partitions: [0] })) }] },
      handled: { groups: [{ topics: [{ topicName: "open" }] }] },
      handlerResponse: { groups: [{ groupId: "g" }] },
      response: { groups: [{ topics: [{ ...secretDenied, topicId: kafka.ZERO_UUID }] }] },
    },
    {
      denied: ["describe topic secret"],
      request: { groups: [{ groupId: "g", topics: null }] },
      handled: { groups: [{ topics: null }] },
      handlerResponse: { groups: [{ groupId: "g", topics: names.map((topicName) => ({ topicName })) }] },
      response: { groups: [{ topics: [{ topicName: "open" }] }] },
    },
  ),
  ...when(
    kafka.alterShareGroupOffsets,
    { denied: ["read group hidden"], request: { groupId: "hidden" }, response: NOT_IN_GROUP },
    {
      denied: ["read topic secret"],
      request: { groupId: "g", topics: names.map((topicName) => ({ topicName, partitions })) },
      handled: { topics: [{ topicName: "open" }] },
      response: { responses: [secretDenied] },
    },
  ),
  ...when(
    kafka.deleteShareGroupOffsets,
    { denied: ["delete group hidden"], request: { groupId: "hidden" }, response: NOT_IN_GROUP },
    {
      denied: ["read topic secret"],
      request: { groupId: "g", topics: names.map((topicName) => ({ topicName })) },
      handled: { topics: [{ topicName: "open" }] },
      response: { responses: [{ topicName: "secret", errorCode: NO_TOPIC }] },
    },
  ),
];

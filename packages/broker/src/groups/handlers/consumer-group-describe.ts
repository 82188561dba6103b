import { consumerGroupDescribe, errorCodes } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import { GROUP_OPERATIONS, OPERATIONS_NOT_ASKED } from "../../security/index.ts";
import type { DescribedConsumerMember } from "../consumer/heartbeat-messages.ts";
import type { TopicPartitions } from "../consumer/owned-partitions.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { wrongTypeMessage } from "../share/share-messages.ts";

/** Kafka's member types. */
const CLASSIC_MEMBER = 0;
const CONSUMER_MEMBER = 1;

/**
 * ConsumerGroupDescribe (key 69, KIP-848).
 *
 * Behavior: describes each consumer protocol group, with its members' current and target assignments. A classic group
 * gets GROUP_ID_NOT_FOUND, which makes tools fall back to DescribeGroups.
 *
 * Version notes: v1 adds each member's protocol type.
 */
export function consumerGroupDescribeHandler(groups: GroupCoordinator): Handler<typeof consumerGroupDescribe> {
  return handler(consumerGroupDescribe, (request, _context, respond) => {
    const authorizedOperations = request.includeAuthorizedOperations ? GROUP_OPERATIONS : OPERATIONS_NOT_ASKED;
    respond({ groups: request.groupIds.map((groupId) => ({ ...described(groupId), groupId, authorizedOperations })) });
  });

  function described(groupId: string) {
    const group = groupId === "" ? errorCodes.INVALID_GROUP_ID : groups.describeConsumers(groupId);
    if (typeof group === "number") {
      const errorMessage = groups.shareGroups.has(groupId) ? wrongTypeMessage(groupId, "consumer") : null;
      return { errorCode: group, errorMessage };
    }
    const { state, epoch, assignor, members } = group;
    return {
      groupState: state,
      groupEpoch: epoch,
      assignmentEpoch: epoch,
      assignorName: assignor,
      members: members.map(describedMember),
    };
  }

  function describedMember({ memberId, memberEpoch, metadata, assignment, target }: DescribedConsumerMember) {
    return {
      ...metadata,
      memberId,
      memberEpoch,
      subscribedTopicNames: metadata.topicNames,
      subscribedTopicRegex: metadata.topicRegex,
      assignment: named(assignment),
      targetAssignment: named(target),
      memberType: metadata.classic === undefined ? CONSUMER_MEMBER : CLASSIC_MEMBER,
    };
  }

  function named(partitions: readonly TopicPartitions[]) {
    return {
      topicPartitions: partitions.map((topic) => ({ ...topic, topicName: groups.topics.nameOf(topic.topicId) ?? "" })),
    };
  }
}

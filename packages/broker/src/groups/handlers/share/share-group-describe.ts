import { shareGroupDescribe } from "@chronik/kafka-protocol";
import type { Services } from "../../../requests/index.ts";
import { type Handler, handler } from "../../../requests/index.ts";
import { GROUP_OPERATIONS, OPERATIONS_NOT_ASKED } from "../../../security/index.ts";
import { type DescribedShareMember, GroupFailure } from "../../share/share-messages.ts";
import { SHARE_ASSIGNOR } from "../../share/simple-assignor.ts";
import type { FindShareGroup } from "./share-group-lookup.ts";

/**
 * ShareGroupDescribe (key 77, KIP-932).
 *
 * Behavior: describes each share group, with its members and their assignments. A group of another type gets
 * GROUP_ID_NOT_FOUND.
 */
export function shareGroupDescribeHandler(
  find: FindShareGroup,
  { image }: Pick<Services, "image">,
): Handler<typeof shareGroupDescribe> {
  return handler(shareGroupDescribe, ({ groupIds, includeAuthorizedOperations }, _context, respond) => {
    const authorizedOperations = includeAuthorizedOperations ? GROUP_OPERATIONS : OPERATIONS_NOT_ASKED;
    respond({
      groups: groupIds.map((groupId) => ({ groupId, ...described(groupId, authorizedOperations) })),
    });
  });

  function described(groupId: string, authorizedOperations: number) {
    const group = find(groupId);
    if (group instanceof GroupFailure) return group;
    const { state, epoch, members } = group.describe();
    return {
      groupState: state,
      groupEpoch: epoch,
      assignmentEpoch: epoch,
      assignorName: SHARE_ASSIGNOR,
      members: members.map(describedMember),
      authorizedOperations,
    };
  }

  function describedMember({ topicNames, assignment, ...member }: DescribedShareMember) {
    const topicPartitions = assignment.flatMap((topic) => {
      const topicName = image().topics.get(topic.topicId)?.name;
      return topicName === undefined ? [] : [{ ...topic, topicName }];
    });
    return { ...member, subscribedTopicNames: topicNames, assignment: { topicPartitions } };
  }
}

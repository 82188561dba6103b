import { errorCodes, type RequestOf, shareGroupHeartbeat } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../../requests/index.ts";
import { LEAVE_GROUP_EPOCH } from "../../consumer/member.ts";
import { GroupFailure } from "../../share/share-messages.ts";
import { TOPIC_NAMES_LENGTH_MAX, toResponse } from "../consumer-group-heartbeat.ts";
import type { FindShareGroup } from "./share-group-lookup.ts";

/** Every change to a group looks up the topics of all its members. */
const TOPICS_MAX = 10_000;

/**
 * ShareGroupHeartbeat (key 76, KIP-932).
 *
 * Behavior: joins or leaves a share group, reports the member's subscription, and returns its assignment. The client
 * generates the member id. Fields that are unchanged since the last request are null. The heartbeat interval is shorter
 * while the member waits for partitions.
 */
export function shareGroupHeartbeatHandler(find: FindShareGroup): Handler<typeof shareGroupHeartbeat> {
  return handler(shareGroupHeartbeat, (request, { clientId, clientHost }, respond) => {
    const problem = problemOf(request);
    if (problem !== null) return respond({ errorCode: errorCodes.INVALID_REQUEST, errorMessage: problem });
    const group = find(request.groupId, { create: request.memberEpoch === 0 });
    if (group instanceof GroupFailure) return respond(group);
    const heartbeat = { ...request, clientId: clientId ?? "", clientHost, topicNames: request.subscribedTopicNames };
    group.heartbeat(heartbeat, (result) => respond({ ...toResponse(result), memberId: result.memberId || null }));
  });
}

function problemOf(request: RequestOf<typeof shareGroupHeartbeat>): string | null {
  const { groupId, memberId, memberEpoch, rackId } = request;
  const names = request.subscribedTopicNames ?? [];
  if (memberId.trim() === "") return "the member id is empty";
  if (groupId.trim() === "") return "the group id is empty";
  if (rackId?.trim() === "") return "the rack id must be null or non-empty";
  if (memberEpoch < LEAVE_GROUP_EPOCH) return `invalid member epoch ${memberEpoch}`;
  if (memberEpoch === 0 && names.length === 0) return "a joining member must subscribe to at least one topic";
  if (names.length > TOPICS_MAX) return `the subscription has more than ${TOPICS_MAX} topics`;
  const length = names.reduce((sum, name) => sum + name.length, 0);
  if (length <= TOPIC_NAMES_LENGTH_MAX) return null;
  return `the names of the subscribed topics have more than ${TOPIC_NAMES_LENGTH_MAX} characters in total`;
}

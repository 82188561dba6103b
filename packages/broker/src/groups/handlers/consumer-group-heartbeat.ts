import { consumerGroupHeartbeat, errorCodes, type RequestOf } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import { failedHeartbeat, type HeartbeatResult } from "../consumer/heartbeat-messages.ts";
import { LEAVE_STATIC_MEMBER_EPOCH } from "../consumer/member.ts";
import { partitionsOf } from "../consumer/owned-partitions.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";

/** A member's topic names are stored in one record, which must fit into a batch. */
export const TOPIC_NAMES_LENGTH_MAX = 256 * 1024;

type Request = RequestOf<typeof consumerGroupHeartbeat>;

/**
 * ConsumerGroupHeartbeat (key 68, KIP-848).
 *
 * Behavior: joins or leaves a consumer protocol group, reports the member's subscription and owned partitions, and
 * returns its assignment. Fields that are unchanged since the last request are null.
 *
 * Version notes: from v1 on the client generates the member id (KIP-1082) and may subscribe by regular expression.
 */
export function consumerGroupHeartbeatHandler(groups: GroupCoordinator): Handler<typeof consumerGroupHeartbeat> {
  return handler(consumerGroupHeartbeat, (request, context, respond) => {
    const { apiVersion, clientId, clientHost } = context;
    const rejection = validate(request, apiVersion, groups.assignors);
    if (rejection !== null) return respond(toResponse(rejection));
    const { rebalanceTimeoutMs, topicPartitions } = request;
    const heartbeat = {
      ...request,
      clientId: clientId ?? "",
      clientHost,
      maySee: (topic: string) => context.maySee?.(topic) ?? true,
      rebalanceTimeoutMs: rebalanceTimeoutMs === -1 ? null : rebalanceTimeoutMs,
      topicNames: request.subscribedTopicNames,
      topicRegex: request.subscribedTopicRegex,
      assignor: request.serverAssignor,
      owned: topicPartitions === null ? null : partitionsOf(topicPartitions),
    };
    groups.heartbeatOfConsumer(heartbeat, (result) => respond(toResponse(result)));
  });
}

export function toResponse({ assignment, ...result }: HeartbeatResult) {
  return { ...result, assignment: assignment === null ? null : { topicPartitions: assignment } };
}

/** Validates a request independently of its group. Returns the error response, or null. */
function validate(request: Request, apiVersion: number, assignors: readonly string[]): HeartbeatResult | null {
  const { memberEpoch, serverAssignor } = request;
  const problem = problemOf(request, apiVersion);
  if (problem !== null) return failedHeartbeat(errorCodes.INVALID_REQUEST, problem);
  if (memberEpoch < 0 || serverAssignor === null || assignors.includes(serverAssignor)) return null;
  const message = `assignor ${serverAssignor} is not in group.consumer.assignors; use one of: ${assignors.join(", ")}`;
  return failedHeartbeat(errorCodes.UNSUPPORTED_ASSIGNOR, message);
}

function problemOf(request: Request, apiVersion: number): string | null {
  const { memberId, memberEpoch, instanceId, rackId, subscribedTopicNames: names } = request;
  if (request.groupId.trim() === "") return "the group id is empty";
  if (instanceId === "" || rackId === "") return "the instance id and the rack id must be null or non-empty";
  if (memberId === "" && (memberEpoch !== 0 || apiVersion > 0)) return "the member id is empty";
  if (memberEpoch < LEAVE_STATIC_MEMBER_EPOCH) return `invalid member epoch ${memberEpoch}`;
  if (memberEpoch === LEAVE_STATIC_MEMBER_EPOCH && instanceId === null)
    return "only a static member can leave temporarily; the instance id is missing";
  if ((names ?? []).reduce((sum, name) => sum + name.length, 0) > TOPIC_NAMES_LENGTH_MAX) {
    return "the subscription has too many topics; use a regular expression";
  }
  if (memberEpoch !== 0) return null;
  if (request.rebalanceTimeoutMs === -1) return "a joining member must send its rebalance timeout";
  if (request.topicPartitions?.length !== 0) return "a joining member must send an empty list of owned partitions";
  // The subscription may be empty: the Java consumer joins while its java.util.regex.Pattern matches no topic.
  const hasSubscription = names !== null || request.subscribedTopicRegex !== null;
  return hasSubscription ? null : "a joining member must send topic names or a regular expression";
}

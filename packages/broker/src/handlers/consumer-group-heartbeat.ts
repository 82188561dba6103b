import { consumerGroupHeartbeat, errorCodes, type RequestOf } from "@chronik/kafka-protocol";
import { ASSIGNORS } from "../coordinator/groups/consumer/assignors.ts";
import { type HeartbeatAnswer, refusedHeartbeat } from "../coordinator/groups/consumer/heartbeat-messages.ts";
import { LEFT_FOR_A_WHILE } from "../coordinator/groups/consumer/member.ts";
import { partitionsOf } from "../coordinator/groups/consumer/owned-partitions.ts";
import type { GroupCoordinator } from "../coordinator/groups/group-coordinator.ts";
import { LEVELS } from "../metadata/feature-level.ts";
import { type Handler, handler } from "./handler.ts";
import type { Services } from "./services.ts";

/** Another node might not know what this one writes. */
const NOT_YET = refusedHeartbeat(
  errorCodes.UNSUPPORTED_VERSION,
  "groups of the consumer protocol begin when all nodes of the cluster run a version that knows them",
);

/** They are stored in one record, which has to fit a batch. */
const TOPIC_NAMES_LENGTH_MAX = 256 * 1024;

type Request = RequestOf<typeof consumerGroupHeartbeat>;

/**
 * ConsumerGroupHeartbeat (key 68, KIP-848).
 *
 * Behavior: joins a group of the consumer protocol, says what the member wants and owns, hears what it is to own, and leaves. What has not changed since the last
 * request is null.
 *
 * Version notes: from v1 on the client chooses the member's id (KIP-1082), and may subscribe by a regular expression.
 */
export function consumerGroupHeartbeatHandler(
  groups: GroupCoordinator,
  { image }: Pick<Services, "image">,
): Handler<typeof consumerGroupHeartbeat> {
  return handler(consumerGroupHeartbeat, (request, context, respond) => {
    const { apiVersion, clientId, clientHost } = context;
    const isOffered = image().featureLevel >= LEVELS.consumerGroups;
    const refusal = isOffered ? refusalOf(request, apiVersion) : NOT_YET;
    if (refusal !== null) return respond(toResponse(refusal));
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
    groups.heartbeatOfConsumer(heartbeat, (answer) => respond(toResponse(answer)));
  });
}

function toResponse({ assignment, ...answer }: HeartbeatAnswer) {
  return { ...answer, assignment: assignment === null ? null : { topicPartitions: assignment } };
}

/** What is wrong with a request, whatever the group; null for nothing. */
function refusalOf(request: Request, apiVersion: number): HeartbeatAnswer | null {
  const { memberEpoch, serverAssignor } = request;
  if (request.groupId === "") return refusedHeartbeat(errorCodes.INVALID_GROUP_ID, "the group id is empty");
  const problem = problemOf(request, apiVersion);
  if (problem !== null) return refusedHeartbeat(errorCodes.INVALID_REQUEST, problem);
  if (memberEpoch < 0 || serverAssignor === null || ASSIGNORS.has(serverAssignor)) return null;
  const names = [...ASSIGNORS.keys()].join(", ");
  return refusedHeartbeat(errorCodes.UNSUPPORTED_ASSIGNOR, `there is no assignor ${serverAssignor}, only: ${names}`);
}

function problemOf(request: Request, apiVersion: number): string | null {
  const { memberId, memberEpoch, instanceId, rackId, subscribedTopicNames: names } = request;
  if (instanceId === "" || rackId === "") return "an instance id or a rack is null, or not empty";
  if (memberId === "" && (memberEpoch !== 0 || apiVersion > 0)) return "the member id is empty";
  if (memberEpoch < LEFT_FOR_A_WHILE) return `there is no member epoch ${memberEpoch}`;
  if (memberEpoch === LEFT_FOR_A_WHILE && instanceId === null)
    return "only a member with an instance id can leave for a while";
  if ((names ?? []).reduce((sum, name) => sum + name.length, 0) > TOPIC_NAMES_LENGTH_MAX) {
    return "it subscribes to too many topics: use a regular expression";
  }
  if (memberEpoch !== 0) return null;
  if (request.rebalanceTimeoutMs === -1) return "who joins has to say its rebalance timeout";
  if (request.topicPartitions?.length !== 0) return "who joins owns no partitions";
  // The subscription may be empty: the Java consumer joins while its java.util.regex.Pattern matches no topic.
  const hasSubscription = names !== null || request.subscribedTopicRegex !== null;
  return hasSubscription ? null : "a member that joins has to send topic names or a regular expression";
}

import { deleteTopics, errorCodes, type ResponseInputOf, ZERO_UUID } from "@chronik/kafka-protocol";
import type { CommandResult } from "../../metadata/index.ts";
import { anyNodeBacksUp, topicNamed } from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import {
  type ElementOf,
  type Handler,
  handler,
  mapThrottled,
  type ProposeInTime,
  proposerFor,
} from "../../requests/index.ts";
import { overMutationQuota } from "./mutation-quota.ts";

type TopicResponse = ElementOf<ResponseInputOf<typeof deleteTopics>["responses"]>;

/**
 * DeleteTopics (key 20).
 *
 * Behavior: each topic is deleted by its own metadata log command, and the response is sent when this node has applied
 * them. Each node removes the logs when it applies the command or, if any node has a backup, once a restore point has
 * their last records. Protected topics cannot be deleted, and no topic can if `delete.topic.enable` is false.
 *
 * Version notes: from v5 on it may return THROTTLING_QUOTA_EXCEEDED (KIP-599). From v6 on a topic is identified by
 * either name or id, not both.
 */
export function deleteTopicsHandler(services: Services): Handler<typeof deleteTopics> {
  return handler(deleteTopics, (request, context, respond) => {
    const wanted =
      context.apiVersion >= 6 ? request.topics : request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }));
    const propose = proposerFor(services, request);
    const remove = (topic: (typeof wanted)[number], done: (response: TopicResponse) => void) =>
      deleteOne(services, topic, { context, propose }, done);
    mapThrottled(wanted, services, remove, (responses) => respond({ responses }));
  });
}

function deleteOne(
  services: Services,
  wanted: { name: string | null; topicId: string },
  { context, propose }: { readonly context: RequestContext; readonly propose: ProposeInTime },
  done: (response: TopicResponse) => void,
): void {
  if (services.config.options.deletesTopics === false) {
    const errorMessage = "delete.topic.enable is false in the configuration of this node";
    return done({ ...wanted, errorCode: errorCodes.TOPIC_DELETION_DISABLED, errorMessage });
  }
  const image = services.image();
  const byId = wanted.topicId !== ZERO_UUID;
  if (byId === (wanted.name !== null)) {
    const errorMessage = "specify exactly one of topic name and topic id";
    return done({ ...wanted, errorCode: errorCodes.INVALID_REQUEST, errorMessage });
  }
  const topic = byId ? image.topics.get(wanted.topicId) : topicNamed(image, wanted.name!);
  if (topic === undefined) {
    const errorCode = byId ? errorCodes.UNKNOWN_TOPIC_ID : errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    return done({ ...wanted, errorCode });
  }
  const { name, topicId } = topic;
  const hasBackup = services.hasBackup === true || anyNodeBacksUp(image, services.options.nodeId);
  const timeMs = Math.max(0, Math.round(services.ports.clock.nowMs()));
  const command = { kind: "deleteTopic", topicId, ...(hasBackup && { timeMs }) } as const;
  const finish = (result: CommandResult) =>
    done({ name, topicId, errorCode: result.error, errorMessage: result.message });
  const exceeded = overMutationQuota(services, context, command, topic.partitions.length);
  if (exceeded !== null) finish(exceeded);
  else propose(command, finish);
}

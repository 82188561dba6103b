import { shareAcknowledge, shareSessionEpochs } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import { type Acknowledged, acknowledgeAll, memberOf, type ShareNode } from "./share-request.ts";
import { ShareResponse } from "./share-response.ts";

/**
 * ShareAcknowledge (key 79).
 *
 * Behavior: requires a share session, and advances its epoch. Epoch -1 closes the session after the acknowledgements
 * and releases the member's other records. A partition's acknowledgements are applied together or not at all, and are
 * confirmed once they are committed. After COORDINATOR_NOT_AVAILABLE or NOT_LEADER_OR_FOLLOWER they may or may not have
 * taken effect.
 *
 * Version notes: v2 adds lock renewal (KIP-1222).
 */
export function shareAcknowledgeHandler(node: ShareNode): Handler<typeof shareAcknowledge> {
  const { services, delivery } = node;
  return handler(shareAcknowledge, (request, context, respond) => {
    const member = memberOf(services, request, context);
    if ("errorCode" in member) return respond(member);
    const session = delivery.resumeSession(member, request.shareSessionEpoch);
    if (typeof session === "number") return respond({ errorCode: session });
    acknowledgeAll(node, { session, context }, request, (results) => {
      const response = new ShareResponse<Omit<Acknowledged, "key">>();
      for (const { key, startOffset = -1, ...error } of results) {
        response.set(key, request.includeStartOffset ? { ...error, startOffset } : error);
      }
      const acquisitionLockTimeoutMs = delivery.settings(session.groupId).recordLockDurationMs;
      respond({ acquisitionLockTimeoutMs, ...response.build(services.image(), context.listener) });
    });
    if (request.shareSessionEpoch === shareSessionEpochs.close) delivery.closeSession(session);
  });
}

import { errorCodes, syncGroup } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { failedSync } from "../group-messages.ts";
import { untilClosed } from "./until-closed.ts";

/**
 * SyncGroup (key 14).
 *
 * Behavior: returns the member's assignment for the generation that it joined. The leader's request carries all
 * assignments, and responses are sent when they are committed.
 *
 * Version notes: v3 adds static members (KIP-345). From v5 on a member must name the protocol; a mismatch is
 * INCONSISTENT_GROUP_PROTOCOL (KIP-559).
 */
export function syncGroupHandler(groups: GroupCoordinator): Handler<typeof syncGroup> {
  return handler(syncGroup, (request, context, respond) => {
    const hasProtocol = request.protocolType !== null && request.protocolName !== null;
    if (context.apiVersion >= 5 && !hasProtocol) respond(failedSync(errorCodes.INCONSISTENT_GROUP_PROTOCOL));
    else groups.sync(request, untilClosed<typeof syncGroup>(context, respond));
  });
}

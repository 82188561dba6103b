import { heartbeat } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";

/**
 * Heartbeat (key 12).
 *
 * Behavior: renews a member's session. REBALANCE_IN_PROGRESS tells it to rejoin.
 *
 * Version notes: v3 adds static members (KIP-345).
 */
export function heartbeatHandler(groups: GroupCoordinator): Handler<typeof heartbeat> {
  return handler(heartbeat, (request, _context, respond) => respond({ errorCode: groups.heartbeat(request) }));
}

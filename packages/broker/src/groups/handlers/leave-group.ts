import { errorCodes, leaveGroup } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";

/**
 * LeaveGroup (key 13).
 *
 * Behavior: removes members, and the group rebalances without them. An admin client removes a static member by instance
 * id, with an empty member id.
 *
 * Version notes: up to v2 there is one member, whose error is the top-level error. From v3 on there are several, each
 * with its own error (KIP-345). v5 adds a reason (KIP-800).
 */
export function leaveGroupHandler(groups: GroupCoordinator): Handler<typeof leaveGroup> {
  return handler(leaveGroup, (request, { apiVersion }, respond) => {
    if (apiVersion >= 3) {
      return groups.removeMembers(request.groupId, request.members, ({ errorCode, outcomes }) => {
        respond({ errorCode, members: outcomes });
      });
    }
    const alone = { memberId: request.memberId, groupInstanceId: null, reason: null };
    groups.removeMembers(request.groupId, [alone], ({ errorCode, outcomes }) => {
      respond({ errorCode: errorCode === errorCodes.NONE ? (outcomes[0]?.errorCode ?? errorCode) : errorCode });
    });
  });
}

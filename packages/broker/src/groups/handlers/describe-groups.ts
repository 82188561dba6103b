import { describeGroups, errorCodes, errorInfo } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import { GROUP_OPERATIONS, OPERATIONS_NOT_ASKED } from "../../security/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { wrongTypeMessage } from "../share/share-messages.ts";

/**
 * DescribeGroups (key 15).
 *
 * Behavior: describes each group independently. Member metadata is included only while the group is Stable.
 *
 * Version notes: an unknown group is reported as Dead without an error up to v5, and as GROUP_ID_NOT_FOUND from v6 on
 * (KIP-1043). v3 adds the authorized operations, v4 the instance ids of static members.
 */
export function describeGroupsHandler(groups: GroupCoordinator): Handler<typeof describeGroups> {
  return handler(describeGroups, (request, { apiVersion }, respond) => {
    const authorizedOperations = request.includeAuthorizedOperations ? GROUP_OPERATIONS : OPERATIONS_NOT_ASKED;
    respond({ groups: request.groups.map((groupId) => ({ ...described(groupId), authorizedOperations })) });

    function described(groupId: string) {
      const description = groups.describe(groupId);
      if (typeof description === "number") {
        const message = groups.shareGroups.has(groupId) ? wrongTypeMessage(groupId, "classic") : undefined;
        return { groupId, ...undescribed(description, apiVersion, message) };
      }
      const { state, protocolType, protocolName, members } = description;
      return {
        groupId,
        groupState: state,
        protocolType,
        protocolData: protocolName,
        members: members.map((member) => ({
          ...member,
          memberMetadata: member.metadata,
          memberAssignment: member.assignment,
        })),
      };
    }
  });
}

function undescribed(errorCode: number, apiVersion: number, message = errorInfo(errorCode)?.message) {
  if (errorCode !== errorCodes.GROUP_ID_NOT_FOUND) return { errorCode };
  if (apiVersion < 6) return { groupState: "Dead" };
  return { groupState: "Dead", errorCode, errorMessage: message ?? null };
}

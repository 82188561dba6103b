import { deleteGroups, errorCodes, errorInfo, type ResponseInputOf } from "@chronik/kafka-protocol";
import { mapConcurrently } from "../../map-concurrently.ts";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { redriveProtection } from "../redrives.ts";

type Result = ElementOf<ResponseInputOf<typeof deleteGroups>["results"]>;

/**
 * DeleteGroups (key 42).
 *
 * Behavior: deletes each group with its offsets and responds after the commit. A group with members gets
 * NON_EMPTY_GROUP, an unknown one GROUP_ID_NOT_FOUND, and the redrive group of an existing queue POLICY_VIOLATION.
 *
 * Version notes: v3 adds error messages.
 */
export function deleteGroupsHandler(groups: GroupCoordinator): Handler<typeof deleteGroups> {
  return handler(deleteGroups, (request, _context, respond) => {
    const groupIds = [...new Set(request.groupsNames)];
    const remove = (groupId: string, done: (result: Result) => void) => {
      const errorMessage = redriveProtection(groups.topics, groupId);
      if (errorMessage !== null) return done({ groupId, errorCode: errorCodes.POLICY_VIOLATION, errorMessage });
      groups.deleteGroup(groupId, (errorCode) => {
        done({ groupId, errorCode, errorMessage: errorInfo(errorCode)?.message ?? null });
      });
    };
    mapConcurrently(groupIds, remove, (results) => respond({ results }));
  });
}

import { listGroups } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";

/**
 * ListGroups (key 16).
 *
 * Behavior: lists the groups that this node coordinates; admin clients query every node. While a partition is loading,
 * returns COORDINATOR_LOAD_IN_PROGRESS instead of a partial list.
 *
 * Version notes: v4 filters by state (KIP-518), v5 by type (KIP-848). Filters are case-insensitive, and an empty one
 * matches everything.
 */
export function listGroupsHandler(groups: GroupCoordinator): Handler<typeof listGroups> {
  return handler(listGroups, (request, _context, respond) => {
    const { errorCode, groups: all } = groups.list();
    const listed = all.filter(
      ({ state, type }) => passes(request.statesFilter, state) && passes(request.typesFilter, type),
    );
    respond({
      errorCode,
      groups: listed.map(({ groupId, protocolType, state, type }) => ({
        groupId,
        protocolType,
        groupState: state,
        groupType: type,
      })),
    });
  });
}

function passes(filter: readonly string[], value: string): boolean {
  return filter.length === 0 || filter.some((wanted) => wanted.toLowerCase() === value.toLowerCase());
}

import type { GroupDetails } from "../api.ts";
import { pathSegment } from "./address.ts";
import { useLiveEach } from "./live-each.ts";
import { requestJson } from "./request.ts";

/**
 * Polls the total lag of each group, or null if unknown. The group list omits it, because computing it queries every
 * topic.
 */
export function useLags(groupIds: readonly string[]): ReadonlyMap<string, string | null> {
  return useLiveEach(groupIds, lagOf);
}

async function lagOf(groupId: string, signal: AbortSignal): Promise<string | null> {
  const path = `groups/${pathSegment(groupId)}`;
  const { totalLag, isLagPartial } = await requestJson<GroupDetails>(path, { query: { limit: 1 }, signal });
  return isLagPartial ? null : totalLag;
}

import { useEffect, useState } from "preact/hooks";
import type { GroupDetails } from "../api.ts";
import { pathSegment } from "./address.ts";
import { repeat } from "./live.ts";
import { requestJson } from "./request.ts";

const EVERY_MS = 10_000;
const AT_ONCE = 4;

/**
 * Polls the total lag of each group, or null if unknown. The group list omits it, because computing it queries every
 * topic.
 */
export function useLags(groupIds: readonly string[]): ReadonlyMap<string, string | null> {
  const [lags, setLags] = useState<ReadonlyMap<string, string | null>>(new Map());
  const wanted = JSON.stringify(groupIds);
  useEffect(() => {
    return repeat(EVERY_MS, async (signal) => {
      const left: string[] = JSON.parse(wanted);
      const found = new Map<string, string | null>();
      const readSome = async () => {
        for (let id = left.shift(); id !== undefined && !signal.aborted; id = left.shift()) {
          found.set(id, await lagOf(id, signal));
        }
      };
      await Promise.all(Array.from({ length: AT_ONCE }, readSome));
      if (!signal.aborted) setLags(found);
    });
  }, [wanted]);
  return lags;
}

async function lagOf(groupId: string, signal: AbortSignal): Promise<string | null> {
  try {
    const path = `groups/${pathSegment(groupId)}`;
    return (await requestJson<GroupDetails>(path, { query: { limit: 1 }, signal })).totalLag;
  } catch {
    // The group was deleted or the viewer lacks permission. The group's own page shows which.
    return null;
  }
}

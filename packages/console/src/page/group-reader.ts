import type { GroupDetails } from "../api.ts";
import { requestJson } from "./request.ts";

const PAGE = 1000;
/** Limits the offsets shown for very large groups. The total lag still covers all of them. */
const PAGES_MAX = 10;

/** Fetches a group with all pages of its offsets. */
export async function readGroup(path: string, { signal }: { signal: AbortSignal }): Promise<GroupDetails> {
  const first = await requestJson<GroupDetails>(path, { query: { limit: PAGE }, signal });
  const offsets = [...first.offsets];
  for (let page = 1; page < PAGES_MAX && offsets.length < first.offsetCount; page++) {
    const next = await requestJson<GroupDetails>(path, { query: { offset: offsets.length, limit: PAGE }, signal });
    if (next.offsets.length === 0) break;
    offsets.push(...next.offsets);
  }
  return { ...first, offsets };
}

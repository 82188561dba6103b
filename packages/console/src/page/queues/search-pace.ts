import type { JobSearch } from "../../api.ts";

type Search = (path: string, options: { readonly signal: AbortSignal }) => Promise<JobSearch>;

/** A search is repeated only after this many times its duration. */
const PAUSE_FACTOR = 50;

/**
 * Makes polling reuse the result of a slow search, which may have read the whole queue. A delayed or dead job is always
 * read again, because the page's actions change it.
 */
export function paceSearches(search: Search, nowMs: () => number = () => performance.now()): Search {
  let last: { readonly path: string; readonly result: JobSearch; readonly untilMs: number } | null = null;
  return async (path, options) => {
    const startMs = nowMs();
    if (last?.path === path && startMs < last.untilMs) return last.result;
    const result = await search(path, options);
    const hasActions = result.job?.state === "delayed" || result.job?.state === "dead";
    last = hasActions ? null : { path, result, untilMs: nowMs() + (nowMs() - startMs) * PAUSE_FACTOR };
    return result;
  };
}

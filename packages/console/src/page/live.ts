import { useCallback, useEffect, useState } from "preact/hooks";
import { asRequestError, RequestError, requestJson } from "./request.ts";

/** Recent responses, so that navigating back renders immediately. */
const cache = new Map<string, Reading<unknown>>();
const CACHE_SIZE_MAX = 40;
const LATE_MS = 10_000;
/** The window event that is dispatched when the node responds with 401. */
export const SIGNED_OUT = "chronik-signed-out";

export interface Live<T> {
  /** The last successful response. Kept while the next request is pending or has failed. */
  readonly data: T | undefined;
  /** When `data` was requested. */
  readonly readAtMs: number | undefined;
  readonly error: RequestError | undefined;
  /** Whether `data` belongs to a previous path and the current one is still loading. */
  readonly isOld: boolean;
  readonly reload: () => void;
}

/** A custom reader, for paged responses. Must be a stable function, or every render refetches. */
type Read<T> = (path: string, options: { readonly signal: AbortSignal }) => Promise<T>;

interface Reading<T> {
  readonly data: T;
  readonly readAtMs: number;
}

interface Known<T> {
  readonly path: string;
  readonly reading?: Reading<T>;
  readonly error?: RequestError;
}

/**
 * Fetches a path, and polls it `everyMs` after each response while the tab is visible. The previous data stays until
 * new data arrives, which avoids layout shifts.
 *
 * Give the component a `key` if it must not show the data of a previous path.
 */
export function useLive<T>(path: string, everyMs: number | null = null, read: Read<T> = requestJson): Live<T> {
  const [known, setKnown] = useState<Known<T>>({ path });
  const [round, setRound] = useState(0);
  const reload = useCallback(() => setRound((before) => before + 1), []);

  useEffect(() => {
    return repeat(everyMs, async (signal) => {
      // A frozen node keeps the connection open, and the page must not show its old data as current.
      const late = () => {
        const error = new RequestError(`The node has not responded for ${LATE_MS / 1000} seconds.`, 0);
        if (!signal.aborted) setKnown((before) => ({ ...before, error }));
      };
      const timer = everyMs === null ? undefined : setTimeout(late, LATE_MS);
      try {
        const readAtMs = Date.now();
        const reading = { data: await read(path, { signal }), readAtMs };
        remember(path, reading);
        setKnown({ path, reading });
      } catch (error) {
        if (signal.aborted) return;
        const failure = asRequestError(error);
        setKnown((before) => ({ ...before, error: failure }));
        if (failure.status === 401) dispatchEvent(new Event(SIGNED_OUT));
      } finally {
        clearTimeout(timer);
      }
    });
  }, [path, everyMs, round, read]);

  const current = (known.path === path ? known.reading : undefined) ?? (cache.get(path) as Reading<T> | undefined);
  const { data, readAtMs } = current ?? known.reading ?? {};
  return { data, readAtMs, error: known.error, isOld: current === undefined && data !== undefined, reload };
}

/**
 * Runs `read` now, and again `everyMs` after each completion while the tab is visible. Returns a function that stops
 * it.
 */
export function repeat(everyMs: number | null, read: (signal: AbortSignal) => Promise<void>): () => void {
  const abort = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isReading = false;
  const run = async () => {
    if (isReading) return;
    isReading = true;
    await read(abort.signal);
    isReading = false;
    if (everyMs !== null && !document.hidden && !abort.signal.aborted) timer = setTimeout(run, everyMs);
  };
  const wake = () => {
    if (document.hidden || everyMs === null) return;
    clearTimeout(timer);
    void run();
  };
  document.addEventListener("visibilitychange", wake);
  void run();
  return () => {
    abort.abort();
    clearTimeout(timer);
    document.removeEventListener("visibilitychange", wake);
  };
}

function remember(path: string, reading: Reading<unknown>): void {
  cache.delete(path);
  cache.set(path, reading);
  for (const oldest of cache.keys()) {
    if (cache.size <= CACHE_SIZE_MAX) break;
    cache.delete(oldest);
  }
}

/** Clears the cache, so that one user's data is not shown to the next. */
export function clearCache(): void {
  cache.clear();
}

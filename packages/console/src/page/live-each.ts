import { useEffect, useState } from "preact/hooks";
import { repeat } from "./live.ts";

const EVERY_MS = 10_000;
const AT_ONCE = 4;

/**
 * Polls a detail of each row of a list, a few at a time. The result is null for a row whose request failed, because its
 * subject was deleted or the viewer lacks a permission. The subject's own page shows which.
 *
 * @param read Must be a stable function, or every render refetches.
 */
export function useLiveEach<T>(
  keys: readonly string[],
  read: (key: string, signal: AbortSignal) => Promise<T>,
): ReadonlyMap<string, T | null> {
  const [results, setResults] = useState<ReadonlyMap<string, T | null>>(new Map());
  const wanted = JSON.stringify(keys);
  useEffect(() => {
    return repeat(EVERY_MS, async (signal) => {
      const left: string[] = JSON.parse(wanted);
      const found = new Map<string, T | null>();
      const readSome = async () => {
        for (let key = left.shift(); key !== undefined && !signal.aborted; key = left.shift()) {
          found.set(key, await read(key, signal).catch(() => null));
        }
      };
      await Promise.all(Array.from({ length: AT_ONCE }, readSome));
      if (!signal.aborted) setResults(found);
    });
  }, [wanted, read]);
  return results;
}

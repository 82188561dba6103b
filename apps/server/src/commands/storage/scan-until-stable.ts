import { setTimeout as sleep } from "node:timers/promises";
import { systemErrorCode } from "@chronik/common";

const ATTEMPTS_MAX = 5;
const PAUSE_MS = 200;

/** Gives a running node time to finish a write. */
const shortPause = () => sleep(PAUSE_MS);

/**
 * Scans files that a running node may be changing. Partial writes and renames disappear on the next scan, while real
 * corruption is found again at the same position.
 *
 * @param scan Returns its result and one string per problem, identifying its position.
 * @returns The first result that is clean or confirms the previous one, or else the last attempt's.
 */
export async function scanUntilStable<Result>(
  scan: () => { readonly result: Result; readonly problems: readonly string[] },
  pause: () => Promise<void> = shortPause,
): Promise<Result> {
  let before: ReadonlySet<string> | null = null;
  for (let attempt = 1; ; attempt++) {
    try {
      const { result, problems } = scan();
      const same = before !== null && problems.every((what) => before!.has(what));
      if (problems.length === 0 || same || attempt === ATTEMPTS_MAX) return result;
      before = new Set(problems);
    } catch (error) {
      if (!isMissing(error) || attempt === ATTEMPTS_MAX) throw error;
    }
    await pause();
  }
}

/** Whether the error means that a file was renamed or removed during the scan, as a running node does. */
export function isMissing(error: unknown): boolean {
  return systemErrorCode(error) === "ENOENT";
}

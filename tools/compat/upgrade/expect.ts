/** Comparisons and waits whose errors say what is wrong. */
import { setTimeout as sleep } from "node:timers/promises";
import { inspect, isDeepStrictEqual } from "node:util";

/** Only ends a run that hangs. No check measures time. */
export const WAIT_MS_MAX = 120_000;
const POLL_MS = 100;

const show = (value: unknown) =>
  inspect(value, { breakLength: Infinity, compact: true, depth: 4, maxStringLength: 200 });

/** @throws Error with both values if they differ, or for two arrays, with the first items that differ. */
export function expectSame(what: string, actual: unknown, expected: unknown): void {
  if (isDeepStrictEqual(actual, expected)) return;
  if (Array.isArray(actual) && Array.isArray(expected)) {
    const longer = actual.length > expected.length ? actual : expected;
    const at = longer.findIndex((_, index) => !isDeepStrictEqual(actual[index], expected[index]));
    expectSame(`${what}, item ${at} (${expected.length} expected, ${actual.length} found)`, actual[at], expected[at]);
  }
  throw new Error(`${what}: expected ${show(expected)}, found ${show(actual)}`);
}

/** Polls until the condition holds. An error that the condition throws ends the wait. */
export async function until(what: string | (() => string), holds: () => boolean | Promise<boolean>): Promise<void> {
  for (const startMs = performance.now(); !(await holds()); await sleep(POLL_MS)) {
    if (performance.now() - startMs < WAIT_MS_MAX) continue;
    throw new Error(`timed out after ${WAIT_MS_MAX / 1000} s waiting for ${typeof what === "string" ? what : what()}`);
  }
}

/** Prefixes the message of an error with the activity that failed. */
export async function during<Result>(activity: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (cause) {
    throw new Error(`${activity}: ${(cause as Error).message}`, { cause });
  }
}

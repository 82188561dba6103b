/** Comparisons and waits whose errors say what is wrong. */
import { inspect, isDeepStrictEqual } from "node:util";
import { FatalError, waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";

/**
 * Ends a wait that hangs. Other limits are shorter, so an overloaded machine can fail a check: clients retry a request
 * for 30 s, and a node has 15 s to shut down.
 */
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

/** Polls until the condition holds. Unlike in `waitFor`, an error that the condition throws ends the wait. */
export async function until(
  signal: AbortSignal,
  what: string | (() => string),
  holds: () => boolean | Promise<boolean>,
): Promise<void> {
  const wait = {
    get what() {
      return typeof what === "string" ? what : what();
    },
    timeoutMs: WAIT_MS_MAX,
    pollMs: POLL_MS,
    signal,
  };
  await waitFor(wait, async () => {
    try {
      return (await holds()) || undefined;
    } catch (cause) {
      throw new FatalError((cause as Error).message, { cause });
    }
  });
}

/** Prefixes the message of an error with the activity that failed. */
export async function during<Result>(activity: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (cause) {
    throw new Error(`${activity}: ${(cause as Error).message}`, { cause });
  }
}

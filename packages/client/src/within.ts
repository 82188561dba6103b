import { setTimeout as sleep } from "node:timers/promises";
import { ClientError } from "./client-error.ts";

/**
 * Adds a timeout to a promise, such as a request including its connection setup.
 *
 * @throws ClientError TIMED_OUT
 */
export async function within<Result>(msMax: number, result: Promise<Result>): Promise<Result> {
  const settled = new AbortController();
  const timeout = sleep(msMax, undefined, { signal: settled.signal }).then(() => {
    throw new ClientError("TIMED_OUT", `no response within ${msMax / 1000} s`);
  });
  // Avoid an unhandled rejection when the timer is aborted.
  timeout.catch(() => {});
  try {
    return await Promise.race([result, timeout]);
  } finally {
    settled.abort();
  }
}

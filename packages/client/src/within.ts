import { ClientError } from "./client-error.ts";

/**
 * Adds a timeout to a promise, such as a request including its connection setup.
 *
 * @throws ClientError TIMED_OUT
 */
export async function within<Result>(
  msMax: number,
  result: Promise<Result>,
  timeoutError: () => ClientError = () => new ClientError("TIMED_OUT", `no response within ${msMax / 1000} s`),
): Promise<Result> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(timeoutError()), msMax);
  });
  try {
    return await Promise.race([result, timeout]);
  } finally {
    clearTimeout(timer);
  }
}

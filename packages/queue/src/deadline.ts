import { ClientError, within, withRetries } from "@chronik/client";

/**
 * Retries `attempt` until the deadline, and does not wait beyond it for an attempt that is in flight.
 *
 * @throws ClientError. After a timeout, it describes the last failure.
 */
export async function withDeadline<Result>(timeoutMs: number, attempt: () => Promise<Result>): Promise<Result> {
  let last: unknown;
  const observed = () =>
    attempt().catch((error) => {
      last = error;
      throw error;
    });
  try {
    return await within(timeoutMs, withRetries(observed, { timeoutMs }));
  } catch (error) {
    if (error === last || !(error instanceof ClientError) || !(last instanceof ClientError)) throw error;
    const options = { cause: last, ...(last.kafkaCode && { kafkaCode: last.kafkaCode }) };
    throw new ClientError("TIMED_OUT", `no success within ${timeoutMs / 1000} s: ${last.message}`, options);
  }
}

/** How reads of a queue fail: soon, and with the cause, because they often serve to diagnose an outage. */
import { errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { isRetriableError, withDeadline } from "../cluster.ts";

/** Outlasts a routine election, and is shorter than the timeouts of the console and of a queue's calls. */
export const INSPECTION_TIMEOUT_MS = 5000;

/**
 * Retries a small read until the timeout.
 *
 * @param what The subject of the read, for the error.
 * @throws ClientError
 */
export async function readSoon<Result>(
  what: string,
  attempt: () => Promise<Result>,
  timeoutMs: number = INSPECTION_TIMEOUT_MS,
): Promise<Result> {
  try {
    return await withDeadline(timeoutMs, attempt);
  } catch (error) {
    if (!(error instanceof ClientError) || !isRetriableError(error)) throw error;
    const { code, message, kafkaCode } = error.cause instanceof ClientError ? error.cause : error;
    throw new ClientError(code, `cannot read ${what}: ${message}`, { cause: error, ...(kafkaCode && { kafkaCode }) });
  }
}

/** Resolves to null if the client lacks a permission for the topics or groups that `reading` needs. */
export async function unlessDenied<Result>(reading: Promise<Result>): Promise<Result | null> {
  try {
    return await reading;
  } catch (error) {
    const code = error instanceof ClientError ? error.kafkaCode : null;
    if (code === errorCodes.TOPIC_AUTHORIZATION_FAILED || code === errorCodes.GROUP_AUTHORIZATION_FAILED) return null;
    throw error;
  }
}

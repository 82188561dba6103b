/** How reads of a queue fail: soon, and with the cause, because they often serve to diagnose an outage. */
import { errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, withDeadline, withRetries } from "../cluster.ts";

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

/**
 * Retries a read that needs every live node. It waits for a failed node to be fenced, but fails soon if there is no
 * metadata quorum to do that.
 *
 * @param what The subject of the read, for the error.
 * @throws ClientError
 */
export async function readFromAllNodes<Result>(
  cluster: Cluster,
  what: string,
  attempt: () => Promise<Result>,
): Promise<Result> {
  let timer: NodeJS.Timeout | undefined;
  let isOver = false;
  const quorumLost = new Promise<never>((_, reject) => {
    const check = async () => {
      if (!(await cluster.describe([])).mayBeOutdated) return;
      const cause = "no reachable node knows a controller; is a majority of the voters up?";
      throw new ClientError("NOT_NOW", `cannot read ${what}: ${cause}`);
    };
    timer = setInterval(() => check().catch(reject), INSPECTION_TIMEOUT_MS);
  });
  try {
    const isRetriable = (error: unknown) => !isOver && isRetriableError(error);
    return await Promise.race([withRetries(attempt, { isRetriable }), quorumLost]);
  } finally {
    isOver = true;
    clearInterval(timer);
  }
}

/** Resolves to null if the client lacks a permission for the topics or groups that `reading` needs. */
export async function unlessDenied<Result>(reading: Promise<Result>): Promise<Result | null> {
  try {
    return await reading;
  } catch (error) {
    if (isDenied(error)) return null;
    throw error;
  }
}

/** Returns whether the client lacks a permission for a topic or a group. */
export function isDenied(error: unknown): boolean {
  const code = error instanceof ClientError ? error.kafkaCode : null;
  return code === errorCodes.TOPIC_AUTHORIZATION_FAILED || code === errorCodes.GROUP_AUTHORIZATION_FAILED;
}

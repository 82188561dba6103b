/** Handles requests that the broker does not support, such as Chronik's own operations on Apache Kafka. */
import { errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "./client-error.ts";

export function isUnsupported(error: unknown): boolean {
  return error instanceof ClientError && error.kafkaCode === errorCodes.UNSUPPORTED_VERSION;
}

/** Resolves to null if the broker does not support the request. */
export async function unlessUnsupported<Result>(request: Promise<Result>): Promise<Result | null> {
  try {
    return await request;
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
}

/**
 * Explains the failure of one of Chronik's own operations on a broker that does not have it.
 *
 * @param task What the caller tries to do, such as "list the delayed jobs of emails".
 */
export async function requireSupport<Result>(task: string, request: Promise<Result>): Promise<Result> {
  try {
    return await request;
  } catch (cause) {
    if (!isUnsupported(cause)) throw cause;
    const message = `cannot ${task}: the node is Apache Kafka, or an older Chronik that needs an upgrade`;
    throw new ClientError("REFUSED", message, { cause, kafkaCode: errorCodes.UNSUPPORTED_VERSION });
  }
}

import { errorInfo } from "@chronik/kafka-protocol";

export type ClientErrorCode =
  /** No broker can be reached. */
  | "UNREACHABLE"
  /** The broker returned a retriable error. */
  | "NOT_NOW"
  | "REFUSED"
  | "TIMED_OUT";

/** A failed request to the cluster. The message is a single sentence that is shown to the user. */
export class ClientError extends Error {
  override readonly name = "ClientError";
  readonly code: ClientErrorCode;
  /** The Kafka error code, or null if the error did not come from a broker. */
  readonly kafkaCode: number | null;

  constructor(code: ClientErrorCode, message: string, options: { kafkaCode?: number; cause?: unknown } = {}) {
    super(message, options);
    this.code = code;
    this.kafkaCode = options.kafkaCode ?? null;
  }
}

/** The server at an address is not a Kafka broker, or belongs to another cluster. */
export class ForeignServerError extends ClientError {}

/**
 * Builds the error for a response's error code.
 *
 * @param what Subject of the message, such as "topic orders".
 * @param message The broker's error message, if any.
 */
export function responseError(what: string, errorCode: number, message?: string | null): ClientError {
  const info = errorInfo(errorCode);
  const general = info?.message ?? `Error ${errorCode}`;
  const words = message || `${general[0]!.toLowerCase()}${general.slice(1)}`;
  const sentence = `${what}: ${words.replace(/\.$/, "")} (${info?.name ?? errorCode})`;
  return new ClientError(info?.retriable ? "NOT_NOW" : "REFUSED", sentence, { kafkaCode: errorCode });
}

/** Builds the error for a call that has reached its deadline. It keeps the Kafka error code of the last failure. */
export function timedOut(what: string, deadlineMs: number, lastFailure: unknown): ClientError {
  const message = `${what} within ${deadlineMs / 1000} s`;
  if (!(lastFailure instanceof ClientError)) return new ClientError("TIMED_OUT", message);
  const { kafkaCode } = lastFailure;
  const options = { cause: lastFailure, ...(kafkaCode !== null && { kafkaCode }) };
  return new ClientError("TIMED_OUT", `${message}: ${lastFailure.message}`, options);
}

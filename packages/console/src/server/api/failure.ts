import { ClientError } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import type { ApiError } from "../../api.ts";
import { RequestError } from "./api-request.ts";

export interface Failure {
  readonly status: number;
  readonly body: ApiError;
}

/** A retriable error persisted until the retry timeout. It is the `cause`. */
export class RetryTimeout extends Error {
  override readonly name = "RetryTimeout";
}

const DENIALS: ReadonlySet<number> = new Set([
  errorCodes.CLUSTER_AUTHORIZATION_FAILED,
  errorCodes.GROUP_AUTHORIZATION_FAILED,
  errorCodes.TOPIC_AUTHORIZATION_FAILED,
]);

const INVALID: ReadonlySet<number> = new Set([
  errorCodes.INVALID_TOPIC_EXCEPTION,
  errorCodes.INVALID_GROUP_ID,
  errorCodes.INVALID_REQUEST,
  errorCodes.INVALID_RECORD,
  errorCodes.INVALID_CONFIG,
  errorCodes.INVALID_PARTITIONS,
  errorCodes.INVALID_REPLICATION_FACTOR,
]);

const TOO_LARGE: ReadonlySet<number> = new Set([errorCodes.MESSAGE_TOO_LARGE, errorCodes.RECORD_LIST_TOO_LARGE]);

const STATUS: Readonly<Record<ClientError["code"], number>> = {
  UNREACHABLE: 503,
  NOT_NOW: 503,
  TIMED_OUT: 504,
  REFUSED: 409,
};

/** Converts an error into a response for the viewer. Returns null for internal errors. */
export function failureOf(error: unknown, isAuthenticated: boolean): Failure | null {
  if (error instanceof RetryTimeout) return failureOf(error.cause, isAuthenticated);
  if (error instanceof RequestError) return { status: error.status, body: { error: withPeriod(error.message) } };
  if (!(error instanceof ClientError)) return null;
  const { code, kafkaCode, message, cause } = error;
  if (isDenial(error)) {
    return { status: 403, body: { error: withPeriod(message), signIn: isAuthenticated } };
  }
  if (kafkaCode === errorCodes.SASL_AUTHENTICATION_FAILED) {
    const why = cause instanceof Error ? cause.message : message;
    return { status: 401, body: { error: withPeriod(`authentication failed: ${why}`), signIn: true } };
  }
  return { status: statusOf(code, kafkaCode), body: { error: withPeriod(withoutFlags(message)) } };
}

/** Like {@link failureOf}, for a request that changes something. A change that was sent cannot be withdrawn. */
export function failureOfChange(error: unknown, isAuthenticated: boolean): Failure | null {
  const failure = failureOf(error, isAuthenticated);
  if (failure === null || !isOutcomeUnknown(error)) return failure;
  return { ...failure, body: { ...failure.body, isOutcomeUnknown: true } };
}

function isOutcomeUnknown(error: unknown): boolean {
  // Any of the attempts may have reached the cluster.
  if (error instanceof RetryTimeout) return true;
  if (!(error instanceof ClientError)) return false;
  const { code, kafkaCode } = error;
  if (code === "TIMED_OUT" || code === "UNREACHABLE") return true;
  return kafkaCode === errorCodes.REQUEST_TIMED_OUT || kafkaCode === errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
}

/** Returns whether the broker rejected a request because of an ACL. */
export function isDenial({ kafkaCode }: ClientError): boolean {
  return kafkaCode !== null && DENIALS.has(kafkaCode);
}

function statusOf(code: ClientError["code"], kafkaCode: number | null): number {
  if (kafkaCode !== null && INVALID.has(kafkaCode)) return 400;
  return kafkaCode !== null && TOO_LARGE.has(kafkaCode) ? 413 : STATUS[code];
}

/** Removes the parts of a client error that refer to CLI flags and commands, which do not apply in a browser. */
function withoutFlags(message: string): string {
  return message
    .split(/(?<=[^;]); /)
    .filter((part, at) => at === 0 || !/--[a-z]|\bchronik (start|topics|groups)\b/.test(part))
    .join("; ");
}

function withPeriod(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}

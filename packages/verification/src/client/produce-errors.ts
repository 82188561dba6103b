import { errorCodes, errorInfo } from "@chronik/kafka-protocol";

/**
 * Errors that guarantee that the attempt wrote nothing. Any other error leaves the outcome open. For example, a leader
 * that is deposed while a batch awaits replication returns NOT_LEADER_OR_FOLLOWER, but the batch may still be
 * committed.
 */
const REJECTIONS: ReadonlySet<number> = new Set([
  errorCodes.CORRUPT_MESSAGE,
  errorCodes.MESSAGE_TOO_LARGE,
  errorCodes.INVALID_TOPIC_EXCEPTION,
  errorCodes.RECORD_LIST_TOO_LARGE,
  errorCodes.NOT_ENOUGH_REPLICAS,
  errorCodes.INVALID_REQUIRED_ACKS,
  errorCodes.INVALID_TIMESTAMP,
  errorCodes.UNSUPPORTED_VERSION,
  errorCodes.INVALID_REQUEST,
  errorCodes.UNSUPPORTED_FOR_MESSAGE_FORMAT,
  errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER,
  errorCodes.INVALID_PRODUCER_EPOCH,
  errorCodes.UNKNOWN_PRODUCER_ID,
  errorCodes.INVALID_TXN_STATE,
  errorCodes.UNSUPPORTED_COMPRESSION_TYPE,
  errorCodes.INVALID_RECORD,
]);

/** Returns whether the error guarantees that the attempt wrote nothing. */
export function isRejection(error: number): boolean {
  return REJECTIONS.has(error);
}

/** Returns whether a producer retries after the error. */
export function isRetriable(error: number): boolean {
  return errorInfo(error)?.retriable === true;
}

/** The name of an error code, for the history. */
export function errorName(error: number): string {
  return errorInfo(error)?.name ?? `error ${error}`;
}

import { errorCodes } from "@chronik/kafka-protocol";
import { isRetriable } from "../produce-errors.ts";

/**
 * How a transactional producer reacts to a response, following Kafka's `TransactionManager`: continue, retry, abort the
 * transaction, or fail permanently.
 */
export type Verdict = "ok" | "retry" | "abort" | "fatal";

/** Errors from any coordinator request that only abort the transaction. */
const ABORTABLE: ReadonlySet<number> = new Set([
  errorCodes.TRANSACTION_ABORTABLE,
  errorCodes.UNKNOWN_PRODUCER_ID,
  errorCodes.GROUP_AUTHORIZATION_FAILED,
  errorCodes.FENCED_INSTANCE_ID,
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.ILLEGAL_GENERATION,
]);

/** Classifies the error of a coordinator request. */
export function coordinatorVerdict(error: number): Verdict {
  if (error === errorCodes.NONE) return "ok";
  if (isRetriable(error)) return "retry";
  return ABORTABLE.has(error) ? "abort" : "fatal";
}

/** Classifies the per-partition errors of AddPartitionsToTxn, which succeeds only if all partitions were added. */
export function additionVerdict(errors: readonly number[]): Verdict {
  const causes = errors.filter((error) => error !== errorCodes.NONE && error !== errorCodes.OPERATION_NOT_ATTEMPTED);
  if (causes.length === 0) return errors.every((error) => error === errorCodes.NONE) ? "ok" : "abort";
  const verdicts = causes.map(coordinatorVerdict);
  return verdicts.find((verdict) => verdict === "retry") ?? verdicts[0]!;
}

const FATAL_TO_PRODUCE: ReadonlySet<number> = new Set([
  errorCodes.PRODUCER_FENCED,
  errorCodes.UNSUPPORTED_VERSION,
  errorCodes.INVALID_PRODUCER_ID_MAPPING,
  errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  errorCodes.CLUSTER_AUTHORIZATION_FAILED,
]);

/**
 * Classifies a Produce error. `isNext` means that all earlier batches are acknowledged, so no in-flight batch can fill
 * a sequence gap.
 */
export function produceVerdict(error: number, isNext: boolean): Verdict {
  // DUPLICATE_SEQUENCE_NUMBER means that the batch is in the log, but the broker no longer knows its offset.
  if (error === errorCodes.NONE || error === errorCodes.DUPLICATE_SEQUENCE_NUMBER) return "ok";
  if (error === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER && !isNext) return "retry";
  if (isRetriable(error)) return "retry";
  return FATAL_TO_PRODUCE.has(error) ? "fatal" : "abort";
}

import { errorCodes } from "@chronik/kafka-protocol";

/** Whether an error of the share coordinator means that the state in memory is obsolete. Other errors are retried. */
export function isFenced(error: number): boolean {
  return (
    error === errorCodes.FENCED_LEADER_EPOCH ||
    error === errorCodes.FENCED_STATE_EPOCH ||
    error === errorCodes.UNKNOWN_TOPIC_OR_PARTITION
  );
}

/** Returns the error for clients, which do not expect the share coordinator's fencing errors. */
export function clientError(error: number): number {
  const isEpochError = error === errorCodes.FENCED_LEADER_EPOCH || error === errorCodes.FENCED_STATE_EPOCH;
  return isEpochError ? errorCodes.NOT_LEADER_OR_FOLLOWER : error;
}

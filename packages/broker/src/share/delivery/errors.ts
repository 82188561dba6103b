import { errorCodes } from "@chronik/kafka-protocol";

export interface ShareError {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export function invalidRequest(errorMessage: string): ShareError {
  return { errorCode: errorCodes.INVALID_REQUEST, errorMessage };
}

export function invalidRecordState(errorMessage: string): ShareError {
  return { errorCode: errorCodes.INVALID_RECORD_STATE, errorMessage };
}

/** Returns the error for clients, which do not expect the share coordinator's fencing errors. */
export function clientError(error: number): number {
  const isEpochError = error === errorCodes.FENCED_LEADER_EPOCH || error === errorCodes.FENCED_STATE_EPOCH;
  return isEpochError ? errorCodes.NOT_LEADER_OR_FOLLOWER : error;
}

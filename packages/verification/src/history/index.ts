/** The history of client operations, and the consistency checks on it. */
export { checkHistory } from "./check-history.ts";
export type { Evidence, Expiry, FinalLog, Loss, LossEvidence } from "./evidence.ts";
export { offsetExpiries } from "./expiry-checks.ts";
export { History } from "./history.ts";
export { awaitsCommit, describe, type OperationOf, type OperationValue, type PolledRecord } from "./operation.ts";
export { type TimeQuery, type TimeResult, timeQueries, whyTimeIsWrong } from "./time-checks.ts";

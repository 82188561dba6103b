/** Truncation of a corrupt log. The WAL must be closed. */

export { type LostPart, planTruncation, type TruncationPlan } from "./plan-truncation.ts";
export { backUpTruncatedData, type TruncationInit, truncateLog } from "./truncate-log.ts";

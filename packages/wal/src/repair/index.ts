export * from "./deprecated.ts";
export { type LostPart, planTruncation, type TruncationPlan } from "./plan-truncation.ts";
export { BACKUP_DIRECTORY, backUpTruncatedData, type TruncationInit, truncateLog } from "./truncate-log.ts";

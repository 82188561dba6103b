/** Released names that remain available as aliases. */

export type {
  /** @deprecated Use `TruncationPlan`. */
  TruncationPlan as CutPlan,
} from "./plan-truncation.ts";
export {
  /** @deprecated Use `planTruncation`. */
  planTruncation as planCut,
} from "./plan-truncation.ts";
export type {
  /** @deprecated Use `TruncationInit`. */
  TruncationInit as CutInit,
} from "./truncate-log.ts";
export {
  /** @deprecated Use `BACKUP_DIRECTORY`. */
  BACKUP_DIRECTORY as CUT_OFF_FOLDER,
  /** @deprecated Use `backUpTruncatedData`. */
  backUpTruncatedData as keepCutOff,
  /** @deprecated Use `truncateLog`. */
  truncateLog as cutLog,
} from "./truncate-log.ts";

/** Released names that remain available from this entry point. */
import type { TruncationInit } from "./truncate-log.ts";

export {
  /** @deprecated Use `planTruncation`. */ planTruncation as planCut,
  /** @deprecated Use `TruncationPlan`. */ type TruncationPlan as CutPlan,
} from "./plan-truncation.ts";
export {
  /** @deprecated Not part of the public API. */ BACKUP_DIRECTORY,
  /** @deprecated Not part of the public API. */ BACKUP_DIRECTORY as CUT_OFF_FOLDER,
  /** @deprecated Use `backUpTruncatedData`. */ backUpTruncatedData as keepCutOff,
  /** @deprecated Use `truncateLog`. */ truncateLog as cutLog,
} from "./truncate-log.ts";

/** @deprecated Use `TruncationInit`. */
export interface CutInit extends TruncationInit {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}

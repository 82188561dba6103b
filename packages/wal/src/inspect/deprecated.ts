/** Released names that remain available as aliases. */
import type { InspectJournalOptions } from "./journal.ts";
import type { InspectLogOptions } from "./log.ts";

export type { /** @deprecated Use `TruncationPoint`. */ TruncationPoint as CutPlace } from "./log.ts";
export type { /** @deprecated Use `CheckpointedLog`. */ CheckpointedLog as VouchedLog } from "./wal-directory.ts";

/** @deprecated Use `InspectJournalOptions`. */
export interface JournalInspection extends InspectJournalOptions {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}

/** @deprecated Use `InspectLogOptions`. */
export interface LogInspection extends InspectLogOptions {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}

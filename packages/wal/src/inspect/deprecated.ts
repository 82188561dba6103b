/** Released names that remain available as aliases. */

export type {
  /** @deprecated Use `TruncationPoint`. */
  TruncationPoint as CutPlace,
} from "./log.ts";
export type {
  /** @deprecated Use `CheckpointedLog`. */
  CheckpointedLog as VouchedLog,
} from "./wal-directory.ts";

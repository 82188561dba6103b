/**
 * Released names that remain available as aliases. The `node` and `raft` entry points keep their own, because the main
 * entry point must not depend on Node.js or on the optional `@chronik/raft-core`.
 *
 * The option types here require `folder`, so that code which reads it as a `string` still compiles.
 */
import type { InspectJournalOptions } from "./inspect/journal.ts";
import type { InspectLogOptions } from "./inspect/log.ts";
import type { OpenJournalOptions } from "./journal/journal-init.ts";
import type { TruncationInit } from "./repair/truncate-log.ts";
import type { OpenWalOptions } from "./wal.ts";

export {
  /** @deprecated Use `adoptedLogDirectory`. */
  adoptedLogDirectory as adoptedFolder,
} from "./adopt/adopt-logs.ts";
export type {
  /** @deprecated Use `CorruptionLocation`. */
  CorruptionLocation as DamagePlace,
} from "./errors.ts";
export {
  /** @deprecated Use `CorruptionError`. */
  CorruptionError as DamageError,
} from "./errors.ts";
export type {
  /** @deprecated Use `TruncationPoint`. */
  TruncationPoint as CutPlace,
} from "./inspect/log.ts";
export type {
  /** @deprecated Use `CheckpointedLog`. */
  CheckpointedLog as VouchedLog,
} from "./inspect/wal-directory.ts";
export type {
  /** @deprecated Use `BatchInfo`. */
  BatchInfo as BatchPlace,
} from "./log/types.ts";
export type {
  /** @deprecated Use `TruncationPlan`. */
  TruncationPlan as CutPlan,
} from "./repair/plan-truncation.ts";
export {
  /** @deprecated Use `planTruncation`. */
  planTruncation as planCut,
} from "./repair/plan-truncation.ts";
export {
  /** @deprecated Use `BACKUP_DIRECTORY`. */
  BACKUP_DIRECTORY as CUT_OFF_FOLDER,
  /** @deprecated Use `backUpTruncatedData`. */
  backUpTruncatedData as keepCutOff,
  /** @deprecated Use `truncateLog`. */
  truncateLog as cutLog,
} from "./repair/truncate-log.ts";

/** @deprecated Use `OpenWalOptions`. */
export interface WalInit extends OpenWalOptions {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}

/** @deprecated Use `OpenJournalOptions`. */
export interface JournalInit extends OpenJournalOptions {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}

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

/** @deprecated Use `TruncationInit`. */
export interface CutInit extends TruncationInit {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}

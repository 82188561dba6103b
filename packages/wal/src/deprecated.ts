/**
 * Released names that remain available from the main entry point. The other entry points keep their own.
 *
 * The deprecated option types require `folder`, so that code which reads it as a `string` still compiles.
 */
import type { OpenJournalOptions } from "./journal/journal-init.ts";
import type { OpenWalOptions } from "./wal.ts";

export {
  /** @deprecated Not part of the public API. */ type AdoptedLog,
  /** @deprecated Not part of the public API. */ adoptedLogDirectory as adoptedFolder,
  /** @deprecated Not part of the public API. */ adoptLogs,
  /** @deprecated Not part of the public API. */ completeAdoptedLog,
} from "./adopt/adopt-logs.ts";
export {
  /** @deprecated Not part of the public API. */ SegmentSurvey,
} from "./adopt/segment-survey.ts";
export {
  /** @deprecated Not part of the public API. */ replaceFile,
} from "./checkpoint/replace-file.ts";
export {
  /** @deprecated Use `CorruptionError`. */ CorruptionError as DamageError,
  /** @deprecated Use `CorruptionLocation`. */ type CorruptionLocation as DamagePlace,
} from "./errors.ts";
export type * from "./inspect/deprecated.ts";
export {
  /** @deprecated Import from `@chronik/wal/inspect`. */ type BatchReport,
  /** @deprecated Import from `@chronik/wal/inspect`. */ inspectJournal,
  /** @deprecated Import from `@chronik/wal/inspect`. */ inspectLog,
  /** @deprecated Import from `@chronik/wal/inspect`. */ inspectWal,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalControl,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalEnd,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalFileReport,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalFileRole,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalFrameReport,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalGroupReport,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalReport,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type JournalVisitor,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type LogFinding,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type LogReport,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type LogVisitor,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type SegmentReport,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type StoredLog,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type StoredWal,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type WalFrame,
  /** @deprecated Import from `@chronik/wal/inspect`. */ WalFrameReader,
  /** @deprecated Import from `@chronik/wal/inspect`. */ type WalFrameReport,
} from "./inspect/index.ts";
export type {
  /** @deprecated Not part of the public API. */ SegmentState,
} from "./log/segment-state.ts";
export type { /** @deprecated Use `BatchInfo`. */ BatchInfo as BatchPlace } from "./log/types.ts";
export { CUT_OFF_FOLDER, type CutInit, type CutPlan, cutLog, keepCutOff, planCut } from "./repair/deprecated.ts";
export type { /** @deprecated Import from `@chronik/wal/repair`. */ LostPart } from "./repair/index.ts";
export {
  /** @deprecated Not part of the public API. */ type DivergencePoint,
  /** @deprecated Not part of the public API. */ divergencePoint,
  /** @deprecated Not part of the public API. */ type LogEnd,
  /** @deprecated Not part of the public API. */ logEndOf,
  /** @deprecated Not part of the public API. */ NO_EPOCH,
  /** @deprecated Not part of the public API. */ type Repair,
  /** @deprecated Not part of the public API. */ repairFor,
} from "./replication/divergence.ts";
export {
  /** @deprecated Not part of the public API. */ PartitionMap,
} from "./replication/partition-map.ts";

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

/** Read-only inspection, which also works while another process has the directory open. */

// A WAL directory

export { inspectRetained } from "../retained/retained-logs.ts";
export { type CheckpointedLog, inspectWal, type StoredLog, type StoredWal } from "./wal-directory.ts";

// The segments of one log

export {
  type BatchReport,
  type InspectLogOptions,
  inspectLog,
  type LogFinding,
  type LogReport,
  type LogVisitor,
  type SegmentReport,
  type TruncationPoint,
} from "./log.ts";

// A journal and its frames

export {
  type InspectJournalOptions,
  inspectJournal,
  type JournalControl,
  type JournalEnd,
  type JournalFileReport,
  type JournalFileRole,
  type JournalFrameReport,
  type JournalGroupReport,
  type JournalReport,
  type JournalVisitor,
} from "./journal.ts";
export { type WalFrame, WalFrameReader, type WalFrameReport } from "./wal-frames.ts";

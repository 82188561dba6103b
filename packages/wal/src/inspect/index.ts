export type { CutPlace, VouchedLog } from "./deprecated.ts";
export {
  inspectJournal,
  type JournalControl,
  type JournalEnd,
  type JournalFileReport,
  type JournalFileRole,
  type JournalFrameReport,
  type JournalGroupReport,
  type JournalInspection,
  type JournalReport,
  type JournalVisitor,
} from "./journal.ts";
export {
  type BatchReport,
  inspectLog,
  type LogFinding,
  type LogInspection,
  type LogReport,
  type LogVisitor,
  type SegmentReport,
  type TruncationPoint,
} from "./log.ts";
export { type CheckpointedLog, inspectWal, type StoredLog, type StoredWal } from "./wal-directory.ts";
export { type WalFrame, WalFrameReader, type WalFrameReport } from "./wal-frames.ts";

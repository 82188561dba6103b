export { Bucket } from "./bucket/bucket.ts";
export { findBackup, lastPointOf, listPoints, type PointName, timeText } from "./bucket/catalog.ts";
export { unlistedPointsProblem } from "./bucket/listing-checks.ts";
export { BackupError } from "./error.ts";
export type { OffsetRange } from "./messages.ts";
export { holdForFork } from "./ownership/fork-holds.ts";
export type { NodePlace } from "./ownership/moves.ts";
export type * from "./ports.ts";
export { requireUnambiguousPoint } from "./restore/ambiguity.ts";
export { claimRestore, RANDOM_SCHEMA_IDS } from "./restore/claims.ts";
export { readFinalPoints } from "./restore/deleted-topics.ts";
export { deletionWarnings } from "./restore/deletion-warnings.ts";
export {
  describeRestoredTopic,
  describeTopic,
  earlierBackupsOf,
  originalDefaults,
  planRestore,
  type RestoreChoice,
  type RestorePlan,
  sizeWarnings,
} from "./restore/plan.ts";
export { restoreCluster } from "./restore/restore-cluster.ts";
export { randomStart } from "./restore/schema-ranges.ts";
export { type PartitionProgress, type VerifyProgress, verifyLogs } from "./restore/verify.ts";
export { planVerification } from "./restore/verify-plan.ts";
export { Backup, type BackupOptions } from "./service.ts";
export { backupScope } from "./task-errors.ts";
export { BorrowingReader } from "./tiering/borrowing-reader.ts";

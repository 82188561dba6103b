/** Internals that other Chronik packages use. They have no stability guarantee and may change in any release. */
export { type AdoptedLog, adoptedLogDirectory, adoptLogs, completeAdoptedLog } from "./adopt/adopt-logs.ts";
export { SegmentSurvey } from "./adopt/segment-survey.ts";
export { replaceFile } from "./checkpoint/replace-file.ts";
export { assert, InvariantError, isCorruptBatch, onViolation, rethrowViolation } from "./errors.ts";
export { readFile } from "./file-io.ts";
export type { CorruptRange } from "./log/corrupt-ranges.ts";
export { isLogFileName, segmentFileName } from "./log/kafka-files.ts";
export type { SegmentState } from "./log/segment-state.ts";
export { dropBatches } from "./repair/drop-batches.ts";
export { type DropPlan, planDrop, storedSnapshots } from "./repair/plan-drop.ts";
export { truncatedLogs, unmarkTruncated } from "./repair/truncation-marks.ts";
export * from "./replication/divergence.ts";
export { PartitionMap } from "./replication/partition-map.ts";
export { scanKnownFile } from "./scrub/known-file-scan.ts";
export type { LogCorruption, LogVerdict } from "./scrub/log-scan.ts";
export type { ScanPosition } from "./scrub/next-batch.ts";
export type { Corruption, Scan, ScanStep } from "./scrub/scan.ts";
export { asciiBytes, asciiText, withChecksum, withoutChecksum } from "./text.ts";

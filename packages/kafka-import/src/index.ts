/** Reads the data directories of a stopped Apache Kafka broker and writes Chronik's logs and metadata. */

// Messages for the operator
export { ImportRejectedError } from "./import-rejected-error.ts";
// The steps of an import: open, plan, write
export { type ImportOptions, planImport, requireComplete } from "./plan/plan-import.ts";
export { printPlan, printResult, printStartCommand } from "./report.ts";
export { untilNextCheckpoint } from "./source/kafka-running.ts";
export { openKafkaLogDirs } from "./source/kafka-source.ts";
export { readKafkaUsers } from "./source/kafka-users.ts";
export { syncTree } from "./write/sync-tree.ts";
export { writeImport } from "./write/write-import.ts";

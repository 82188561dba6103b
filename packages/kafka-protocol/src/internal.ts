/** Internals that other Chronik packages use. They have no stability guarantee and may change in any release. */

export { allApis } from "./all-apis.ts";
export { DELETION_PROTECTION, howToUnprotect } from "./config/deletion-protection.ts";
export type { ParsedConfig } from "./config/parsed-config.ts";
export * from "./config/queues.ts";
export { RECORD_TOPIC_CONFIGS } from "./config/record-topic-configs.ts";
export * from "./config/redrive-progress.ts";
export * from "./config/scheduling.ts";
export { THROTTLE_MARKER } from "./config/throttle-marker.ts";
export * from "./config/topic-lineage.ts";
export * from "./operations/index.ts";
export { AbortedTransactions } from "./records/aborted-transactions.ts";
export {
  crcOfWholeBatch,
  OFFSET_ATTRIBUTES,
  OFFSET_CRC,
  removeDeleteHorizon,
  removeProducer,
  stampExactTimestamp,
  stampFrame,
} from "./records/batch-header.ts";
export {
  RecordsCheck,
  type RecordsSummary,
  reportFromSummary,
  summarizeBatchRecords,
} from "./records/check-records.ts";
export type { CompressionTarget } from "./records/compression.ts";
export { encodeBatchOf } from "./records/encode-batch.ts";
export { partitionOf } from "./records/partitioner.ts";
export { decompressPayload, lazyRecords } from "./records/record.ts";
export { producerSnapshotSize } from "./storage/producer-snapshot.ts";
export * from "./storage/transaction-snapshot.ts";
export * from "./topic-patterns.ts";

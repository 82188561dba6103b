/** Internals that other Chronik packages use. They have no stability guarantee and may change in any release. */
export { crcOfWholeBatch, OFFSET_ATTRIBUTES, OFFSET_CRC, stampExactTimestamp } from "./records/batch-header.ts";
export { RecordsCheck } from "./records/check-records.ts";
export { decompressPayload } from "./records/record.ts";
export { producerSnapshotSize } from "./storage/producer-snapshot.ts";
export * from "./storage/transaction-snapshot.ts";

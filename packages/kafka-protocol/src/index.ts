/**
 * Each Kafka API is a constant such as `produce` or `fetch`, listed under [Messages](#messages). Pass it to {@link
 * encodeRequest}, {@link decodeRequestBody}, {@link encodeResponse} or {@link decodeResponse}. For record batches,
 * start with {@link encodeBatch}, {@link readBatches} and {@link decodeRecords}. To declare a new message, use {@link
 * defineApi}.
 *
 * These rules apply to all messages:
 *
 * - When you encode, omitted fields get Kafka's defaults. A field that the version lacks must have its default value,
 *   unless Kafka's schema marks it as ignorable. Otherwise encoding fails with `FIELD_NOT_IN_VERSION`, as it does in
 *   Kafka.
 * - A decoded value has every field: those that the version lacks get their defaults. Unknown tagged fields are
 *   skipped.
 * - For any input, a decoder returns a value or throws a {@link ProtocolError}. It checks lengths and counts against
 *   the remaining bytes before it allocates memory, and by default accepts at most 5,000,000 array elements. Trailing
 *   bytes are an error, except after a request body.
 * - A 64-bit integer is a JavaScript number. It is exact up to ±2⁵³ and for ±2⁶³, and {@link INT64_MAX} represents the
 *   largest int64. Other values are rounded to the nearest double.
 * - A UUID is 32 lowercase hexadecimal digits. {@link uuidToBase64} converts it to the form that Kafka's tools print.
 * - Kafka's null is `null`.
 */

export type {
  AnyApi,
  ApiDeclaration,
  ApiDefinition,
  RequestInputOf,
  RequestOf,
  ResponseInputOf,
  ResponseOf,
} from "./api.ts";
export { defineApi } from "./api.ts";
export {
  type ApiVersionRange,
  advertisedVersions,
  isClientSoftwareText,
  unsupportedApiVersions,
} from "./api-versions.ts";
export { apis } from "./apis.ts";
export { consumerProtocolAssignment, consumerProtocolSubscription } from "./consumer-protocol.ts";
export { ProtocolError, type ProtocolErrorCode } from "./error.ts";
export { type ErrorCode, type ErrorInfo, type ErrorName, errorCodes, errorInfo } from "./errors.ts";
export {
  decodeCorrelationId,
  decodeRequest,
  decodeRequestBody,
  decodeResponse,
  encodeRequest,
  encodeResponse,
  type RequestHeader,
  type RequestMessage,
  type ResponseFrame,
  type ResponseMessage,
} from "./frame.ts";
export * from "./messages/index.ts";
export {
  BATCH_HEADER_BYTES,
  BATCH_MAGIC,
  type BatchAttributes,
  type BatchHeader,
  type BatchHeaderProblem,
  type BatchHeaderResult,
  batchAttributes,
  batchCompression,
  hasDeleteHorizon,
  isControlBatch,
  isLogAppendTime,
  isTransactionalBatch,
  NO_PRODUCER_EPOCH,
  NO_PRODUCER_ID,
  NO_SEQUENCE,
  NO_TIMESTAMP,
  readBatchHeader,
  stampBaseOffset,
  stampCrc,
  stampLogAppendTime,
  stampPartitionLeaderEpoch,
  stampTimestamps,
  verifyBatchCrc,
} from "./records/batch-header.ts";
export { type LocatedBatch, readBatches } from "./records/batches.ts";
export {
  checkBatchRecords,
  checkRecords,
  type RecordFault,
  type RecordRules,
  type RecordsDecompression,
  type RecordsReport,
} from "./records/check-records.ts";
export {
  type Compression,
  type CompressionCodec,
  compressionCodecs,
  type Decompression,
} from "./records/compression.ts";
export {
  decodeEndTxnMarker,
  type EndTxnMarker,
  type EndTxnMarkerBatch,
  encodeEndTxnMarker,
  type TransactionResult,
} from "./records/control-record.ts";
export { type BatchInput, encodeBatch, type RecordInput } from "./records/encode-batch.ts";
export { type RecompressOptions, recompressBatch } from "./records/recompress-batch.ts";
export {
  DECOMPRESSED_BYTES_MAX,
  type DecodedRecord,
  type DecodeRecordsOptions,
  decodeRecords,
  type RecordHeader,
} from "./records/record.ts";
export type { SchemaIdRules, SchemaIdUse } from "./records/schema-ids.ts";
export { Codec, type CodecOptions } from "./schema/codec.ts";
export {
  type ArrayField,
  array,
  bool,
  bytes,
  type Field,
  type FieldOptions,
  type Fields,
  float64,
  INT64_MAX,
  type Infer,
  type InferInput,
  int8,
  int16,
  int32,
  int64,
  records,
  type StructField,
  string,
  struct,
  uint16,
  uint32,
  uuid,
} from "./schema/field.ts";
export { KeyCodec } from "./schema/keyed.ts";
export { type Versioned, VersionedCodec } from "./schema/versioned.ts";
export type { VersionRange, Versions } from "./schema/versions.ts";
export {
  consumerGroupCurrentMemberAssignmentKey,
  consumerGroupCurrentMemberAssignmentValue,
  consumerGroupMemberMetadataKey,
  consumerGroupMemberMetadataValue,
  consumerGroupMetadataKey,
  consumerGroupMetadataValue,
  consumerGroupTargetAssignmentMemberKey,
  consumerGroupTargetAssignmentMemberValue,
  consumerGroupTargetAssignmentMetadataKey,
  consumerGroupTargetAssignmentMetadataValue,
} from "./storage/consumer-groups.ts";
export { groupMetadataKey, groupMetadataValue, offsetCommitKey, offsetCommitValue } from "./storage/offsets-topic.ts";
export {
  decodeProducerSnapshot,
  encodeProducerSnapshot,
  type ProducerSnapshotEntry,
  type ProducerSnapshotEntryInput,
} from "./storage/producer-snapshot.ts";

export {
  shareGroupCurrentMemberAssignmentKey,
  shareGroupCurrentMemberAssignmentValue,
  shareGroupMemberMetadataKey,
  shareGroupMemberMetadataValue,
  shareGroupMetadataKey,
  shareGroupMetadataValue,
  shareGroupStatePartitionMetadataKey,
  shareGroupStatePartitionMetadataValue,
  shareGroupTargetAssignmentMemberKey,
  shareGroupTargetAssignmentMemberValue,
  shareGroupTargetAssignmentMetadataKey,
  shareGroupTargetAssignmentMetadataValue,
} from "./storage/share-groups.ts";

export { shareSnapshotKey, shareSnapshotValue, shareUpdateKey, shareUpdateValue } from "./storage/share-state-topic.ts";

export { transactionLogKey, transactionLogValue } from "./storage/transactions-topic.ts";
export { Reader } from "./wire/reader.ts";
export { isUuid, uuidFromBase64, uuidToBase64, ZERO_UUID } from "./wire/uuid.ts";
export { Writer } from "./wire/writer.ts";

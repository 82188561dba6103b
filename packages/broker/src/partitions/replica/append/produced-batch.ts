import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  batchCompression,
  checkRecords,
  errorCodes,
  isControlBatch,
  isLogAppendTime,
  isTransactionalBatch,
  NO_PRODUCER_ID,
  NO_SEQUENCE,
  NO_TIMESTAMP,
  type RecordFault,
  type RecordRules,
  type RecordsReport,
  readBatchHeader,
  stampTimestamps,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import type { RecordsSummary } from "@chronik/kafka-protocol/internal";
import type { AppendOrigin, LeaderBatch } from "../log/replica-state.ts";
import type { PartitionConfig } from "../partition-host.ts";

export type CheckedBatch =
  { readonly kind: "accepted"; readonly batch: LeaderBatch; readonly appendTimeMs: number } | RejectedBatch;

/** A batch with a valid header and checksum. */
export interface FramedBatch {
  readonly kind: "framed";
  readonly bytes: Uint8Array;
  readonly header: BatchHeader;
  /** See `BatchRules.summary`. */
  readonly summary?: RecordsSummary | undefined;
}

export interface RejectedBatch {
  readonly kind: "refused";
  readonly error: number;
  readonly message: string | null;
  /** The invalid records, by index in the batch; empty if the batch as a whole is invalid. */
  readonly records: readonly { readonly index: number; readonly message: string }[];
}

/** The result of validating the records of a batch, including their schema ids. */
export type IntakeReport = RecordsReport | (RejectedBatch & { readonly ok: false });

/** Returns the size limits for the batches that are produced to a partition. */
export type SizeLimitsOf = (partition: {
  readonly config: PartitionConfig;
}) => Pick<PartitionConfig, "maxMessageBytes" | "segmentBytes">;

export const topicSizeLimits: SizeLimitsOf = ({ config }) => config;

export interface BatchRules {
  /** `max.message.bytes`. */
  readonly bytesMax: number;
  /** `segment.bytes`: a batch must fit in one segment. */
  readonly segmentBytesMax: number;
  /** Whether the request version supports zstd (KIP-110). */
  readonly zstd: boolean;
  /** Whether the topic uses LogAppendTime. */
  readonly logAppendTime: boolean;
  /** The result of the checksum verification, if it was already done. */
  readonly isIntact?: boolean | undefined;
  /** Set if a network thread has verified the checksum and the records. */
  readonly summary?: RecordsSummary | undefined;
  /** The origin of the batch. Default `client`. */
  readonly origin?: AppendOrigin;
}

/**
 * Checks, by header and checksum, that a producer sent exactly one record batch, as Produce v3 and later require. The
 * records are validated next, followed by {@link acceptBatch}.
 */
export function frameProducedBatch(records: Uint8Array | null, rules: BatchRules): FramedBatch | RejectedBatch {
  const read = records === null ? null : readBatchHeader(records, 0);
  if (records === null || read === null) return rejected(errorCodes.INVALID_RECORD, "the request has no record batch");
  if (!read.ok) return rejectHeader(records, read.problem);
  const { header } = read;
  const problem = sizeProblem(records, header, rules) ?? headerProblem(header, rules);
  return problem ?? { kind: "framed", bytes: records, header, summary: rules.summary };
}

/**
 * Accepts or rejects a batch based on the validation of its records. Rewrites the header's maximum timestamp, on which
 * retention and lookups depend, because clients do not set it reliably.
 *
 * @param appendTimeMs The timestamp for all records, in milliseconds since the Unix epoch; null to keep the producer's.
 */
export function acceptBatch(
  { bytes, header }: FramedBatch,
  report: IntakeReport,
  appendTimeMs: number | null,
): CheckedBatch {
  if (!report.ok) return report.kind === "refused" ? report : rejectRecords(report);
  const maxTimestamp = appendTimeMs ?? report.maxTimestamp;
  stampTimestamps(bytes, 0, { maxTimestamp, logAppendTime: appendTimeMs !== null });
  const { producerId, producerEpoch, baseSequence, recordsCount: recordCount } = header;
  const isTransactional = isTransactionalBatch(header.attributes);
  return {
    kind: "accepted",
    batch: { bytes, recordCount, maxTimestamp, producerId, producerEpoch, baseSequence, isTransactional },
    appendTimeMs: appendTimeMs ?? NO_TIMESTAMP,
  };
}

const ANY_RECORDS: RecordRules = {
  timestampMin: Number.NEGATIVE_INFINITY,
  timestampMax: Number.POSITIVE_INFINITY,
  keysNeeded: false,
};

/** Runs all checks on a batch that this node created. Batches written on behalf of a producer have no sequence. */
export function checkProducedBatch(bytes: Uint8Array, { bytesMax }: { readonly bytesMax: number }): CheckedBatch {
  const origin = "coordinator";
  const rules = {
    bytesMax,
    segmentBytesMax: Number.POSITIVE_INFINITY,
    zstd: true,
    logAppendTime: false,
    origin,
  } as const;
  const framed = frameProducedBatch(bytes, rules);
  if (framed.kind === "refused") return framed;
  const report = checkRecords(bytes.subarray(BATCH_HEADER_BYTES), framed.header, ANY_RECORDS);
  const checked = acceptBatch(framed, report, null);
  if (checked.kind === "refused" || framed.header.baseSequence !== NO_SEQUENCE) return checked;
  return { ...checked, batch: { ...checked.batch, origin } };
}

/** Malformed input gets a non-retriable error, and input that may have been corrupted in transit a retriable one. */
function rejectHeader(
  records: Uint8Array,
  problem: "TRUNCATED" | "UNSUPPORTED_MAGIC" | "INVALID_LENGTH",
): RejectedBatch {
  const magic = records[16] ?? -1;
  if (problem === "UNSUPPORTED_MAGIC" && magic < 2) {
    return rejected(errorCodes.INVALID_RECORD, `record batches must have magic 2, not ${magic}`);
  }
  if (problem === "TRUNCATED") return rejected(errorCodes.INVALID_RECORD, "the record batch is incomplete");
  return rejected(errorCodes.CORRUPT_MESSAGE, "not a record batch");
}

/** Requires exactly one batch, within the size limits and with a valid checksum. */
function sizeProblem(records: Uint8Array, header: BatchHeader, rules: BatchRules): RejectedBatch | null {
  const { sizeBytes } = header;
  if (sizeBytes > rules.bytesMax) {
    return rejected(
      errorCodes.MESSAGE_TOO_LARGE,
      `the batch has ${sizeBytes} bytes; max.message.bytes is ${rules.bytesMax}`,
    );
  }
  if (sizeBytes > rules.segmentBytesMax) {
    return rejected(
      errorCodes.RECORD_LIST_TOO_LARGE,
      `the batch has ${sizeBytes} bytes; segment.bytes is ${rules.segmentBytesMax}`,
    );
  }
  if (sizeBytes < records.byteLength) {
    return rejected(errorCodes.INVALID_RECORD, "more than one record batch for a partition");
  }
  if (sizeBytes > records.byteLength) return rejected(errorCodes.INVALID_RECORD, "the record batch is incomplete");
  if (rules.summary === undefined && !(rules.isIntact ?? verifyBatchCrc(records, 0))) {
    return rejected(errorCodes.CORRUPT_MESSAGE, "the batch's CRC does not match its contents");
  }
  return null;
}

/** Rejects well-formed headers that clients are not allowed to send. */
function headerProblem(header: BatchHeader, rules: BatchRules): RejectedBatch | null {
  const { attributes, recordsCount, lastOffsetDelta } = header;
  if (isControlBatch(attributes)) return rejected(errorCodes.INVALID_RECORD, "clients may not write control batches");
  if (recordsCount < 1 || lastOffsetDelta !== recordsCount - 1) {
    return rejected(errorCodes.INVALID_RECORD, "the batch's record count does not match its offsets");
  }
  const codec = batchCompression(attributes);
  if (codec === null) return rejected(errorCodes.UNSUPPORTED_COMPRESSION_TYPE, "unknown compression");
  if (codec === "zstd" && !rules.zstd) {
    return rejected(errorCodes.UNSUPPORTED_COMPRESSION_TYPE, "zstd needs Produce version 7");
  }
  if (isLogAppendTime(attributes) && rules.logAppendTime) {
    return rejected(errorCodes.INVALID_TIMESTAMP, "a producer cannot set the log append time");
  }
  return producerProblem(header, rules);
}

function producerProblem(
  { producerId, producerEpoch, baseSequence, attributes }: BatchHeader,
  { origin }: BatchRules,
): RejectedBatch | null {
  if (producerId === NO_PRODUCER_ID) {
    return isTransactionalBatch(attributes)
      ? rejected(errorCodes.INVALID_RECORD, "a batch of a transaction needs a producer id")
      : null;
  }
  if (producerId < 0 || !Number.isSafeInteger(producerId)) {
    return rejected(errorCodes.INVALID_RECORD, `invalid producer id ${producerId}`);
  }
  if (producerEpoch >= 0 && (baseSequence >= 0 || origin === "coordinator")) return null;
  return rejected(errorCodes.INVALID_RECORD, "the batch has a producer id but no epoch and sequence");
}

function rejectRecords(report: RecordsReport & { ok: false }): RejectedBatch {
  if (report.kind === "tooLarge") return rejected(errorCodes.INVALID_RECORD, report.message);
  return report.kind === "broken" ? rejectMalformed(report) : rejectInvalid(report);
}

function rejectMalformed({ index, message }: { readonly index: number; readonly message: string }): RejectedBatch {
  if (index < 0) return rejected(errorCodes.INVALID_RECORD, message);
  return rejected(errorCodes.INVALID_RECORD, `record ${index} of the batch is malformed: ${message}`, [
    { index, message },
  ]);
}

const TIMESTAMP_HELP =
  "timestamps are milliseconds since 1970, within message.timestamp.before.max.ms and " +
  "message.timestamp.after.max.ms of the broker's clock";

function rejectInvalid({
  faults,
  count,
}: {
  readonly faults: readonly RecordFault[];
  readonly count: number;
}): RejectedBatch {
  const first = faults.find(({ kind }) => kind === "timestamp") ?? faults[0]!;
  const isTimestamp = first.kind === "timestamp";
  const help = isTimestamp ? `; ${TIMESTAMP_HELP}` : "";
  const record = `record ${first.index} of the batch`;
  const which = count === 1 ? `${record} is invalid` : `${count} records are invalid, such as ${record}`;
  const message = `${which}: ${first.message}${help}`;
  return rejected(isTimestamp ? errorCodes.INVALID_TIMESTAMP : errorCodes.INVALID_RECORD, message, faults);
}

export function rejected(error: number, message: string, records: RejectedBatch["records"] = []): RejectedBatch {
  return { kind: "refused", error, message, records };
}

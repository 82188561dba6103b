/**
 * Converts a produced batch to the stored format. Each record becomes exactly one stored record, so the batch keeps its
 * producer and sequence numbers, and a retry is detected as in any other topic.
 */
import {
  type DecodedRecord,
  type Decompression,
  decodeRecords,
  encodeBatch,
  errorCodes,
  ProtocolError,
  readBatches,
} from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import { type FramedBatch, type RejectedBatch, rejected } from "../partitions/index.ts";
import { type DecisionContext, Decisions } from "./decisions.ts";
import { InvalidRequest, parseRequest, type ScheduleRequest } from "./schedule-request.ts";
import { encodeKey, encodeValue, KEYS } from "./stored-records.ts";

/** These limits bound how long one batch holds the event loop. A cron expression takes up to a millisecond. */
const BATCH_BYTES_MAX = 16 * 1024 * 1024;
const RECORDS_MAX = 20_000;
export const CRON_RECORDS_MAX = 250;

export interface ConvertContext extends DecisionContext {
  readonly decompression: Decompression;
  /** The limit on the uncompressed records. */
  readonly bytesMax: number;
  /** Returns false if this many more cron expressions must wait for a later event loop turn. */
  readonly admitsCron: (count: number) => boolean;
  /** Whether all nodes can read `KEYS.notFound`. */
  readonly keepsCancellations: boolean;
}

export interface Conversion extends FramedBatch {
  readonly requests: readonly ScheduleRequest[];
}

export function convertBatch(batch: FramedBatch, context: ConvertContext): Conversion | RejectedBatch {
  const records = decode(batch, context);
  if (!Array.isArray(records)) return records;
  const decisions = new Decisions(context);
  const requests: ScheduleRequest[] = [];
  const converted = [];
  for (const [index, record] of records.entries()) {
    const reject = (error: number, message: string) => rejected(error, message, [{ index, message }]);
    let request: ScheduleRequest;
    try {
      request = parseRequest(record, context.nowMs);
    } catch (error) {
      if (error instanceof InvalidRequest) return reject(errorCodes.INVALID_RECORD, error.message);
      throw error;
    }
    const offset = context.state.endOffset + index;
    const decision = decisions.decide(request, offset);
    if (typeof decision === "string") return reject(errorCodes.POLICY_VIOLATION, decision);
    requests.push(request);
    const { stored } = decision;
    const missed = context.keepsCancellations && decision.key === KEYS.ignored(offset) ? canceledKeyOf(request) : null;
    const key = missed === null ? decision.key : KEYS.notFound(offset, missed);
    converted.push({ timestamp: context.timestampMs, key: encodeKey(key), value: stored && encodeValue(stored) });
  }
  const { producerId, producerEpoch, baseSequence } = batch.header;
  const bytes = encodeBatch({ producerId, producerEpoch, baseSequence, records: converted });
  const [stored] = readBatches(bytes);
  return { kind: "framed", bytes, header: stored!.header, requests };
}

/** Returns the key of the job or schedule that a request cancels or removes, or null. */
function canceledKeyOf(request: ScheduleRequest): string | null {
  if (request.kind === "cancelRepeating") return KEYS.repeating(request.id);
  const isRemoval = request.kind === "freeJobId" && request.ifVersion === null && request.afterMs === 0;
  if (request.kind === "cancelJob" || isRemoval) return KEYS.job(request.id);
  return request.kind === "freeDedupId" && request.jobId !== null ? KEYS.job(request.jobId) : null;
}

function decode({ bytes, header }: FramedBatch, context: ConvertContext): DecodedRecord[] | RejectedBatch {
  const bytesMax = Math.min(context.bytesMax, BATCH_BYTES_MAX);
  const tooLarge = (limit: string) =>
    rejected(errorCodes.MESSAGE_TOO_LARGE, `a batch of scheduled records can have at most ${limit}`);
  const tooManyBytes = () => tooLarge(`${bytesMax} bytes before compression; see max.message.bytes of both topics`);
  if (header.recordsCount > RECORDS_MAX) return tooLarge(`${RECORDS_MAX} records`);
  if (header.sizeBytes > bytesMax) return tooManyBytes();
  let records: DecodedRecord[];
  try {
    records = decodeRecords(bytes, 0, {
      compression: context.decompression,
      decompressedBytesMax: bytesMax,
      lossless: true,
    });
  } catch (error) {
    // The batch has been validated, so only the limit can fail.
    if (error instanceof ProtocolError && error.cause instanceof RangeError) return tooManyBytes();
    throw error;
  }
  const withCron = records.filter(({ headers }) => headers.some(({ key }) => key === SCHEDULE_HEADERS.cron));
  if (withCron.length > CRON_RECORDS_MAX) return tooLarge(`${CRON_RECORDS_MAX} cron expressions`);
  if (withCron.length === 0 || context.admitsCron(withCron.length)) return records;
  return rejected(errorCodes.NOT_ENOUGH_REPLICAS, "too many cron expressions have arrived at once");
}

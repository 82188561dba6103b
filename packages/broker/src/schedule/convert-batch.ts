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
import { SCHEDULE_JOBS_MAX } from "../config/index.ts";
import { type FramedBatch, type RejectedBatch, rejected } from "../partitions/index.ts";
import { isSameRepeat, nextOccurrence } from "./repeat.ts";
import { InvalidRequest, parseRequest, type ScheduleRequest } from "./schedule-request.ts";
import type { ScheduleState } from "./schedule-state.ts";
import { encodeKey, encodeValue, KEYS, type Stored, TYPES } from "./stored-records.ts";

/** These limits bound how long one batch holds the event loop. A cron expression takes up to a millisecond. */
const BATCH_BYTES_MAX = 16 * 1024 * 1024;
const RECORDS_MAX = 20_000;
export const CRON_RECORDS_MAX = 250;
/** Repeating jobs are kept in memory as objects. */
const REPEATING_MAX = 10_000;

export interface ConvertContext {
  readonly state: ScheduleState;
  readonly decompression: Decompression;
  /** The time for due times, which includes time skipped by a test, and the time for timestamps. */
  readonly nowMs: number;
  readonly timestampMs: number;
  /** The limit on the uncompressed records. */
  readonly bytesMax: number;
  readonly jobsMax: number;
  /** Why the target topic cannot receive records, if so. */
  readonly targetProblem: string | null;
  /** Returns false if this many more cron expressions must wait for a later event loop turn. */
  readonly admitsCron: (count: number) => boolean;
}

export interface Conversion extends FramedBatch {
  /** Whether the producer wants to know if the record at each index is ignored. */
  readonly reportsIgnored: readonly boolean[];
}

export function convertBatch(batch: FramedBatch, context: ConvertContext): Conversion | RejectedBatch {
  const records = decode(batch, context);
  if (!Array.isArray(records)) return records;
  const decisions = new Decisions(context);
  const reportsIgnored: boolean[] = [];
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
    const decision = decisions.decide(request, context.state.endOffset + index);
    if (typeof decision === "string") return reject(errorCodes.POLICY_VIOLATION, decision);
    reportsIgnored.push(request.reportsIgnored);
    const { key, stored } = decision;
    converted.push({ timestamp: context.timestampMs, key: encodeKey(key), value: stored && encodeValue(stored) });
  }
  const { producerId, producerEpoch, baseSequence } = batch.header;
  const bytes = encodeBatch({ producerId, producerEpoch, baseSequence, records: converted });
  const [stored] = readBatches(bytes);
  return { kind: "framed", bytes, header: stored!.header, reportsIgnored };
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

interface Decision {
  readonly key: string;
  /** Null for a tombstone. */
  readonly stored: Stored | null;
}

function ignored(offset: number): Decision {
  return { key: KEYS.ignored(offset), stored: null };
}

/** Decides the effect of each record of one batch, without changing the state: the append may still be rejected. */
class Decisions {
  readonly #context: ConvertContext;
  /** The effects of the batch's earlier records, by key. */
  readonly #earlier = new Map<string, Stored | null>();
  #addedJobs = 0;
  #addedRepeating = 0;

  constructor(context: ConvertContext) {
    this.#context = context;
  }

  /** Returns a message if the record is rejected. */
  decide(request: ScheduleRequest, offset: number): Decision | string {
    const decision = this.#decide(request, offset);
    if (typeof decision !== "string") this.#earlier.set(decision.key, decision.stored);
    return decision;
  }

  #decide(request: ScheduleRequest, offset: number): Decision | string {
    if (request.kind === "job" || request.kind === "repeating") {
      return (
        this.#context.targetProblem ?? (request.kind === "job" ? this.#job(request, offset) : this.#repeating(request))
      );
    }
    const key = request.kind === "cancelJob" ? KEYS.job(request.id) : KEYS.repeating(request.id);
    const current = this.#current(key);
    return current === null || current.type === TYPES.takenId ? ignored(offset) : { key, stored: null };
  }

  #job({ id, dueMs, dedupMs, payload }: ScheduleRequest & { kind: "job" }, offset: number): Decision | string {
    const { state, nowMs, jobsMax } = this.#context;
    const key = id === null ? KEYS.anonymous(offset) : KEYS.job(id);
    const current = id === null ? null : this.#current(key);
    const isTaken = current !== null && (current.type === TYPES.job || current.dueMs > nowMs);
    if (isTaken && dedupMs !== null) return ignored(offset);
    if (current === null && state.index.size - state.index.count(TYPES.repeating) + this.#addedJobs++ >= jobsMax) {
      return `the schedule topic holds ${jobsMax} waiting jobs and remembered ids; raise its ${SCHEDULE_JOBS_MAX}`;
    }
    return { key, stored: { type: TYPES.job, dueMs, dedupMs: dedupMs ?? 0, payload } };
  }

  /** Repeating the rule, as an application does at every start, must neither skip nor repeat an occurrence. */
  #repeating({ id, dueMs, hasStart, repeat, payload }: ScheduleRequest & { kind: "repeating" }): Decision | string {
    const { state, nowMs } = this.#context;
    const key = KEYS.repeating(id);
    const earlier = this.#earlier.get(key);
    const entry = earlier === undefined ? state.find(encodeKey(key)) : undefined;
    const job = entry && state.repeatingJobOf(entry);
    const current = job === undefined ? (earlier ?? null) : { dueMs: job.nextAtMs, repeat: job };
    if (current === null && state.index.count(TYPES.repeating) + this.#addedRepeating++ >= REPEATING_MAX) {
      return `a schedule topic holds at most ${REPEATING_MAX} repeating jobs; remove one first`;
    }
    const stored = { type: TYPES.repeating, dueMs, id, repeat, payload };
    if (current === null || !("repeat" in current)) return { key, stored };
    // A change of the rule must not discard an occurrence that is waiting for its delivery.
    const isOverdue = !hasStart && current.dueMs <= nowMs;
    if (isOverdue || isSameRepeat(current.repeat, repeat)) return { key, stored: { ...stored, dueMs: current.dueMs } };
    // The old rule has covered the time up to here, so a start in the past could repeat one of its occurrences.
    const coveredMs = Math.min(nowMs, current.dueMs) - 1;
    if (dueMs > coveredMs) return { key, stored };
    return { key, stored: { ...stored, dueMs: nextOccurrence(repeat, coveredMs, dueMs) ?? dueMs } };
  }

  #current(key: string): { readonly type: number; readonly dueMs: number } | null {
    const earlier = this.#earlier.get(key);
    return earlier === undefined ? (this.#context.state.find(encodeKey(key)) ?? null) : earlier;
  }
}

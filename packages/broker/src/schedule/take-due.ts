/** Turns records that are due into records for the target topic, and into their next state in the schedule topic. */
import type { RecordHeader } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import { nextOccurrence } from "./repeat.ts";
import type { DueRecord } from "./schedule-log.ts";
import {
  encodeValue,
  type Payload,
  type Stored,
  type StoredRecord,
  type StoredRepeating,
  TYPES,
} from "./stored-records.ts";
import type { TargetBatches } from "./target-batches.ts";

/** Occurrences that a failover delayed are all delivered. Older ones, missed in an outage, are delivered as one. */
const CATCH_UP_MS = 60_000;
const INVALID_RETRY_MS = 60_000;
/** Bounds how long a round holds the event loop. */
const CRON_EVALUATIONS_MAX = 20;

const encoder = new TextEncoder();

export interface TakeContext {
  readonly batches: TargetBatches;
  /** Includes `skippedMs`, the time that a test has skipped. Skipped time is not an outage. */
  readonly nowMs: number;
  readonly skippedMs: number;
  /** A compacted topic rejects records without a key. */
  readonly needsKeys: boolean;
  /** Called if this node cannot compute the next occurrence, for example because it does not know the time zone. */
  readonly onInvalid: (job: StoredRepeating, error: Error) => void;
}

export interface Taken {
  readonly records: StoredRecord[];
  readonly deliveredCount: number;
  /** The earliest due time of the records for the target. */
  readonly dueMs: number;
}

/** Takes records in order until the batches are full. */
export function takeDue(dueRecords: readonly DueRecord[], context: TakeContext): Taken {
  const { batches, nowMs, needsKeys } = context;
  const taken = { records: [] as StoredRecord[], deliveredCount: 0, dueMs: Number.POSITIVE_INFINITY };
  let cronCount = 0;
  const isFull = () => batches.isFull || cronCount >= CRON_EVALUATIONS_MAX;
  const deliver = (storedKey: Uint8Array, { key, value, headers }: Payload, dueMs: number, added: RecordHeader[]) => {
    const all = [...headers, ...added, header(SCHEDULE_HEADERS.dueAt, String(dueMs))];
    // The due time keeps one occurrence from superseding another.
    const ownKey = key ?? (needsKeys ? Uint8Array.from([...storedKey, ...encoder.encode(`:${dueMs}`)]) : null);
    batches.add({ key: ownKey, value, headers: all });
    taken.deliveredCount++;
    taken.dueMs = Math.min(taken.dueMs, dueMs);
  };
  const repeat = (key: Uint8Array, job: StoredRepeating): Stored | null => {
    const { id, payload } = job;
    let dueMs: number | null = job.dueMs;
    while (dueMs !== null && dueMs <= nowMs && !isFull()) {
      if (job.repeat.cron !== null) cronCount++;
      let next: number | null;
      try {
        next = nextOccurrence(job.repeat, Math.max(dueMs, nowMs - context.skippedMs - CATCH_UP_MS), dueMs);
      } catch (error) {
        context.onInvalid(job, error as Error);
        return { ...job, dueMs: Math.ceil(nowMs) + INVALID_RETRY_MS };
      }
      deliver(key, payload, dueMs, [
        header(SCHEDULE_HEADERS.scheduleId, id),
        header(SCHEDULE_HEADERS.jobId, `${id}:${dueMs}`),
      ]);
      dueMs = next;
    }
    return dueMs === null ? null : { ...job, dueMs };
  };
  for (const due of dueRecords) {
    if (isFull()) break;
    const { key, stored } = due.record!;
    let next: Stored | null = null;
    if (stored.type === TYPES.repeating) next = repeat(key, stored);
    else if (stored.type === TYPES.job) {
      deliver(key, stored.payload, stored.dueMs, []);
      if (stored.dedupMs > 0) next = { type: TYPES.takenId, dueMs: Math.ceil(nowMs) + stored.dedupMs };
    }
    taken.records.push({ key, value: next && encodeValue(next) });
  }
  return taken;
}

function header(key: string, text: string): RecordHeader {
  return { key, value: encoder.encode(text) };
}

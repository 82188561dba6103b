/** Turns records that are due into records for the target topic, and into their next state in the schedule topic. */
import type { RecordHeader } from "@chronik/kafka-protocol";
import {
  parseDedupJobId,
  parseKeepIdTimes,
  RETRY_HEADERS,
  RETRY_ID_PREFIX,
  SCHEDULE_HEADERS,
  UNTIL_FINISHED_MS,
} from "@chronik/kafka-protocol/internal";
import { charge, findDenial, findRepeatLimit } from "./authors.ts";
import type { IndexEntry } from "./due-index.ts";
import type { Blocker } from "./held-jobs.ts";
import { nextOccurrence } from "./repeat.ts";
import type { DueRecord } from "./schedule-log.ts";
import type { ScheduleState } from "./schedule-state.ts";
import { nowMsOf, type ScheduleServices } from "./services.ts";
import {
  decodeText,
  encodeKey,
  encodeValue,
  headerText,
  jobIdIn,
  KEYS,
  type Payload,
  type Stored,
  type StoredJob,
  type StoredRecord,
  type StoredRepeating,
  TYPES,
  textHeader,
} from "./stored-records.ts";
import type { TargetBatches } from "./target-batches.ts";

/** Occurrences that a failover delayed are all delivered. Older ones, missed in an outage, are delivered as one. */
const CATCH_UP_MS = 60_000;
/** Time for the delivery of a job that is due. */
const JOB_WAIT_MS = 10_000;
/** Bounds how long a round holds the event loop. */
const CRON_EVALUATIONS_MAX = 20;

export interface TakeContext {
  readonly services: ScheduleServices;
  readonly state: ScheduleState;
  readonly target: string;
  readonly batches: TargetBatches;
  /** A compacted topic rejects records without a key. */
  readonly needsKeys: boolean;
  /** Returns a blocker while a partition of the target can take no further batch. */
  readonly partitionBlocker: (partition: number) => Blocker | null;
}

/** One round of the dispatcher. It changes the state only by setting aside what cannot be taken yet. */
export class DueRound {
  /** The records for the schedule topic. */
  readonly records: StoredRecord[] = [];
  deliveredCount = 0;
  /** The earliest due time of the records for the target. */
  dueMs: number = Number.POSITIVE_INFINITY;
  readonly #context: TakeContext;
  readonly #nowMs: number;
  #cronCount = 0;

  constructor(context: TakeContext) {
    this.#context = context;
    this.#nowMs = nowMsOf(context.services);
  }

  /** Takes current records in order until the batches are full. */
  take(dueRecords: readonly DueRecord[]): void {
    for (const { entry, record } of dueRecords) {
      if (this.#isFull) break;
      const { key, stored } = record!;
      let blocker: Blocker | null = null;
      if (stored.type === TYPES.repeating) blocker = this.#takeRepeating(key, stored);
      else if (stored.type === TYPES.job) blocker = this.#takeJob(key, stored);
      else this.#takeId(entry, key);
      if (blocker === null) continue;
      SIMULATION: globalThis.chronikSometimes?.("a scheduled job is held");
      this.#context.state.hold(entry, blocker);
    }
  }

  get #isFull(): boolean {
    return this.#context.batches.isFull || this.#cronCount >= CRON_EVALUATIONS_MAX;
  }

  /** The record that has freed a deduplication id must outlast the job's own, which still claims the id. */
  #takeId(entry: IndexEntry, key: Uint8Array): void {
    const { state } = this.#context;
    const jobId = decodeText(key);
    const job = parseDedupJobId(jobId) === null ? undefined : state.find(encodeKey(KEYS.job(jobId)));
    if (job === undefined) this.#store(key, null);
    else state.postpone(entry, Math.max(job.dueMs, Math.ceil(this.#nowMs)) + JOB_WAIT_MS);
  }

  #takeJob(key: Uint8Array, job: StoredJob): Blocker | null {
    const heldKey = this.#heldKeyOf(key, job);
    // The offset of the next record, because the round is appended in this turn.
    const version = String(this.#context.state.endOffset + this.records.length);
    const added = heldKey === null ? [] : [textHeader(RETRY_HEADERS.idVersion, version)];
    const record = this.#toRecord(key, job.payload, job.dueMs, added);
    const blocker = this.#findBlocker(job, record);
    if (blocker !== null) return blocker;
    this.#deliver(record, job.dueMs);
    if (heldKey !== null)
      this.#store(heldKey, { type: TYPES.takenId, dueMs: UNTIL_FINISHED_MS, keepMs: keepMsOf(job) });
    if (heldKey !== key) {
      this.#store(key, job.dedupMs > 0 ? { type: TYPES.takenId, dueMs: Math.ceil(this.#nowMs) + job.dedupMs } : null);
    }
    if (job.payload.headers.length > 0) this.#keepHolder(jobIdIn(decodeText(key)), job);
    return null;
  }

  /**
   * Returns the key of the job id that a job holds until it has finished, or null. A retry writes that record again,
   * which tells `DedupSweep` of the delivery.
   */
  #heldKeyOf(key: Uint8Array, { dedupMs, payload }: StoredJob): Uint8Array | null {
    if (dedupMs === UNTIL_FINISHED_MS) return key;
    const version = headerText(payload, RETRY_HEADERS.idVersion);
    const jobId = version === null ? null : headerText(payload, RETRY_HEADERS.originalId);
    if (jobId === null) return null;
    const heldKey = encodeKey(KEYS.job(jobId));
    const held = this.#context.state.find(heldKey);
    return held?.dueMs === UNTIL_FINISHED_MS && String(held.offset) === version ? heldKey : null;
  }

  /** Keeps a deduplication id beyond the job's own record. After a retry, this tells `DedupSweep` of the delivery. */
  #keepHolder(storedId: string | null, { payload }: StoredJob): void {
    const jobId = storedId?.startsWith(RETRY_ID_PREFIX) ? headerText(payload, RETRY_HEADERS.originalId) : storedId;
    const job = jobId === null ? null : parseDedupJobId(jobId);
    const holder = job && this.#context.state.holders.get(job.dedupId);
    if (holder === null || holder.generation !== job!.generation || holder.untilMs <= this.#nowMs) return;
    this.#store(encodeKey(KEYS.holder(jobId!)), { type: TYPES.takenId, dueMs: holder.untilMs });
  }

  #takeRepeating(key: Uint8Array, job: StoredRepeating): Blocker | null {
    let next: number | Blocker | null = job.dueMs;
    let dueMs = job.dueMs;
    while (typeof next === "number") {
      dueMs = next;
      if (dueMs > this.#nowMs || this.#isFull) break;
      next = this.#takeOccurrence(key, job, dueMs);
    }
    if (typeof next === "object" && next !== null && dueMs === job.dueMs) return next;
    const computedAtMs = Math.floor(this.#context.services.ports.clock.nowMs());
    this.#store(key, next === null ? null : { ...job, dueMs, computedAtMs });
    return null;
  }

  /** Returns the next due time, null if there is none, or what blocks this occurrence. */
  #takeOccurrence(key: Uint8Array, job: StoredRepeating, dueMs: number): number | Blocker | null {
    const { services } = this.#context;
    const { id, author, repeat } = job;
    const ids = [textHeader(SCHEDULE_HEADERS.scheduleId, id), textHeader(SCHEDULE_HEADERS.jobId, `${id}:${dueMs}`)];
    const record = this.#toRecord(key, job.payload, dueMs, ids);
    const blocker = (author && findRepeatLimit(services, author)) ?? this.#findBlocker(job, record);
    if (blocker !== null) return blocker;
    if (repeat.cron !== null) this.#cronCount++;
    // Time that a test has skipped is not an outage.
    const missedMs = this.#nowMs - (services.ports.clientTime?.skippedMs ?? 0) - CATCH_UP_MS;
    let next: number | null;
    try {
      next = nextOccurrence(repeat, Math.max(dueMs, missedMs), dueMs);
    } catch (error) {
      // For example, another node knew the time zone, and this one does not.
      const reason = `this node cannot compute the next occurrence: ${(error as Error).message}`;
      return { id: reason, reason, isActive: () => true };
    }
    const sizeBytes = this.#deliver(record, dueMs);
    if (author !== null) charge(services, author, sizeBytes);
    return next;
  }

  #findBlocker({ author }: StoredJob | StoredRepeating, { key }: Payload): Blocker | null {
    const { services, target, batches, partitionBlocker } = this.#context;
    return (author && findDenial(services, author, target)) ?? partitionBlocker(batches.partitionOf(key));
  }

  #toRecord(storedKey: Uint8Array, { key, value, headers }: Payload, dueMs: number, added: RecordHeader[]): Payload {
    // The due time keeps one occurrence from superseding another.
    const ownKey = key ?? (this.#context.needsKeys ? Uint8Array.from([...storedKey, ...encodeKey(`:${dueMs}`)]) : null);
    const kept = added[0]?.key === RETRY_HEADERS.idVersion ? headers.filter(isNoVersion) : headers;
    return { key: ownKey, value, headers: [...kept, ...added, textHeader(SCHEDULE_HEADERS.dueAt, String(dueMs))] };
  }

  /** Returns the size of the record. */
  #deliver(record: Payload, dueMs: number): number {
    this.deliveredCount++;
    this.dueMs = Math.min(this.dueMs, dueMs);
    return this.#context.batches.add(record);
  }

  #store(key: Uint8Array, stored: Stored | null): void {
    this.records.push({ key, value: stored && encodeValue(stored) });
  }
}

/** The broker does not learn whether a job has completed or failed, so the shorter of the two times applies. */
function keepMsOf({ payload }: StoredJob): number {
  const times = parseKeepIdTimes(headerText(payload, RETRY_HEADERS.keepIdMs));
  return times === null ? 0 : Math.min(times.completedMs, times.failedMs);
}

function isNoVersion({ keyBytes }: RecordHeader): boolean {
  return decodeText(keyBytes!) !== RETRY_HEADERS.idVersion;
}

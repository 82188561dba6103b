import {
  formatDedupJobId,
  parseDedupJobId,
  SCHEDULE_HEADERS,
  UNTIL_FINISHED_MS,
} from "@chronik/kafka-protocol/internal";
import { SCHEDULE_JOBS_MAX } from "../config/index.ts";
import type { Holder } from "./dedup-holders.ts";
import { isSameRepeat, nextOccurrence } from "./repeat.ts";
import type { ScheduleRequest } from "./schedule-request.ts";
import type { ScheduleState } from "./schedule-state.ts";
import { type Author, encodeKey, KEYS, type Stored, TYPES, textHeader } from "./stored-records.ts";

/** Repeating jobs are kept in memory as objects. */
const REPEATING_MAX = 10_000;

export interface DecisionContext {
  readonly state: ScheduleState;
  /** The time for due times, which includes time skipped by a test, and the time for timestamps. */
  readonly nowMs: number;
  readonly timestampMs: number;
  readonly author: Author | null;
  readonly jobsMax: number;
  /** Why the target topic cannot receive records, if so. */
  readonly targetProblem: string | null;
}

interface Decision {
  readonly key: string;
  /** Null for a tombstone. */
  readonly stored: Stored | null;
}

type RequestOf<Kind> = ScheduleRequest & { readonly kind: Kind };

function ignored(offset: number, holderId?: string): Decision {
  return { key: KEYS.ignored(offset, holderId), stored: null };
}

/** Decides the effect of each record of one batch, without changing the state: the append may still be rejected. */
export class Decisions {
  readonly #context: DecisionContext;
  /** The effects of the batch's earlier records, by key and by deduplication id. */
  readonly #earlier = new Map<string, Stored | null>();
  readonly #earlierHolders = new Map<string, Holder | null>();
  #addedJobs = 0;
  #addedRepeating = 0;

  constructor(context: DecisionContext) {
    this.#context = context;
  }

  /** Returns a message if the record is rejected. */
  decide(request: ScheduleRequest, offset: number): Decision | string {
    const decision = this.#decide(request, offset);
    if (typeof decision !== "string") this.#earlier.set(decision.key, decision.stored);
    return decision;
  }

  #decide(request: ScheduleRequest, offset: number): Decision | string {
    const { targetProblem } = this.#context;
    if (request.kind === "job") return targetProblem ?? this.#job(request, offset);
    if (request.kind === "dedupJob") return targetProblem ?? this.#dedupJob(request, offset);
    if (request.kind === "repeating") return targetProblem ?? this.#repeating(request);
    if (request.kind === "freeDedupId") return this.#free(request, offset);
    if (request.kind === "freeJobId") return this.#freeJobId(request, offset);
    const key = request.kind === "cancelJob" ? KEYS.job(request.id) : KEYS.repeating(request.id);
    const current = this.#current(key);
    if (current === null || current.type === TYPES.takenId) return ignored(offset);
    const holder = request.kind === "cancelJob" ? this.#asHolder(request.id) : null;
    if (holder !== null) this.#earlierHolders.set(holder.dedupId, null);
    return { key, stored: null };
  }

  #job({ id, dueMs, dedupMs, ifVersion, payload }: RequestOf<"job">, offset: number): Decision | string {
    const { nowMs, author } = this.#context;
    const key = id === null ? KEYS.anonymous(offset) : KEYS.job(id);
    const current = id === null ? null : this.#current(key);
    const isWaiting = current?.type === TYPES.job;
    const isTaken = dedupMs !== null && current !== null && (isWaiting || current.dueMs > nowMs);
    if (ifVersion === null ? isTaken : !isWaiting || current.offset !== ifVersion) return ignored(offset);
    const dedupUntilMs = (isWaiting ? this.#asHolder(id!)?.untilMs : 0) ?? 0;
    const stored = { type: TYPES.job, dueMs, dedupMs: dedupMs ?? 0, payload, author, dedupUntilMs };
    return (current === null ? this.#countJob() : null) ?? { key, stored };
  }

  #dedupJob(request: RequestOf<"dedupJob">, offset: number): Decision | string {
    const { dedupId, ttlMs } = request;
    const { nowMs } = this.#context;
    const current = this.#holder(dedupId);
    if (current === null) {
      const untilMs = ttlMs === 0 ? UNTIL_FINISHED_MS : nowMs + ttlMs;
      const generation = this.#context.state.holders.generationAt(offset);
      return this.#countJob() ?? this.#storeHolder(request, { dedupId, generation, untilMs });
    }
    const jobId = formatDedupJobId(current);
    const holder = request.isExtending && ttlMs > 0 ? { ...current, untilMs: nowMs + ttlMs } : current;
    if (!request.isReplacing) return holder === current ? ignored(offset, jobId) : this.#changeHolder(holder);
    const isWaiting = this.#current(KEYS.job(jobId))?.type === TYPES.job;
    if (!isWaiting) return ignored(offset, jobId);
    return this.#storeHolder(request, ttlMs === 0 ? { ...holder, untilMs: UNTIL_FINISHED_MS } : holder);
  }

  #storeHolder(request: RequestOf<"dedupJob">, holder: Holder): Decision {
    const jobId = formatDedupJobId(holder);
    const headers = [...request.payload.headers, textHeader(SCHEDULE_HEADERS.jobId, jobId)];
    if (holder.untilMs === UNTIL_FINISHED_MS) headers.push(textHeader(SCHEDULE_HEADERS.dedupId, holder.dedupId));
    this.#earlierHolders.set(holder.dedupId, holder);
    const job = { dueMs: request.dueMs, payload: { ...request.payload, headers }, author: this.#context.author };
    return { key: KEYS.job(jobId), stored: { type: TYPES.job, ...job, dedupMs: 0, dedupUntilMs: holder.untilMs } };
  }

  #changeHolder(holder: Holder): Decision {
    this.#earlierHolders.set(holder.dedupId, holder);
    return { key: KEYS.holder(formatDedupJobId(holder)), stored: { type: TYPES.takenId, dueMs: holder.untilMs } };
  }

  #free({ dedupId, jobId }: RequestOf<"freeDedupId">, offset: number): Decision {
    const holder = this.#holder(dedupId);
    if (holder === null) return ignored(offset);
    const mayFree = jobId === null || jobId === formatDedupJobId(holder);
    return mayFree ? this.#changeHolder({ ...holder, untilMs: this.#context.nowMs }) : ignored(offset);
  }

  /** The version keeps a job that finishes twice from freeing the id of a later one. */
  #freeJobId({ id, afterMs, ifVersion }: RequestOf<"freeJobId">, offset: number): Decision {
    const key = KEYS.job(id);
    const current = this.#current(key);
    if (current?.type !== TYPES.takenId) return ignored(offset);
    if (ifVersion === null ? current.dueMs === UNTIL_FINISHED_MS : current.offset !== ifVersion) return ignored(offset);
    return { key, stored: afterMs === 0 ? null : { type: TYPES.takenId, dueMs: this.#context.nowMs + afterMs } };
  }

  /** Repeating the rule, as an application does at every start, must neither skip nor repeat an occurrence. */
  #repeating({ id, dueMs, hasStart, repeat, payload }: RequestOf<"repeating">): Decision | string {
    const { state, nowMs, timestampMs, author } = this.#context;
    const key = KEYS.repeating(id);
    const earlier = this.#earlier.get(key);
    const entry = earlier === undefined ? state.find(encodeKey(key)) : undefined;
    const job = entry && state.repeatingJobOf(entry);
    const current = job === undefined ? (earlier ?? null) : { ...job, dueMs: job.nextAtMs, repeat: job };
    if (current === null && state.index.count(TYPES.repeating) + this.#addedRepeating++ >= REPEATING_MAX) {
      return `a schedule topic holds at most ${REPEATING_MAX} repeating jobs; remove one first`;
    }
    const stored = { type: TYPES.repeating, dueMs, id, repeat, payload, author, computedAtMs: timestampMs };
    // A canceled job is forgotten, so writing it again with a start in the last minute can repeat that occurrence.
    if (current === null || !("repeat" in current)) return { key, stored };
    // A change of the rule must not discard an occurrence that is waiting for its delivery.
    const isOverdue = !hasStart && current.dueMs <= nowMs;
    const kept = { ...stored, dueMs: current.dueMs };
    if (isOverdue || isSameRepeat(current.repeat, repeat)) {
      return { key, stored: { ...kept, computedAtMs: current.computedAtMs } };
    }
    // The old rule has covered the time up to here, so a start in the past could repeat one of its occurrences.
    const coveredMs = Math.min(nowMs, current.dueMs) - 1;
    if (dueMs > coveredMs) return { key, stored };
    return { key, stored: { ...stored, dueMs: nextOccurrence(repeat, coveredMs, dueMs) ?? dueMs } };
  }

  /** Counts one more job. Returns a message if that is too many. */
  #countJob(): string | null {
    const { state, jobsMax } = this.#context;
    if (state.index.size - state.index.count(TYPES.repeating) + this.#addedJobs++ < jobsMax) return null;
    return `the schedule topic holds ${jobsMax} waiting jobs and remembered ids; raise its ${SCHEDULE_JOBS_MAX}`;
  }

  /** Returns null if the deduplication id is free. */
  #holder(dedupId: string): Holder | null {
    const earlier = this.#earlierHolders.get(dedupId);
    const holder = earlier === undefined ? this.#context.state.holders.get(dedupId) : earlier;
    return holder !== null && holder.untilMs > this.#context.nowMs ? holder : null;
  }

  /** Returns null unless the job holds a deduplication id. */
  #asHolder(jobId: string): Holder | null {
    const job = parseDedupJobId(jobId);
    const holder = job && this.#holder(job.dedupId);
    return holder !== null && holder.generation === job!.generation ? holder : null;
  }

  /** A record of this batch has no offset yet. */
  #current(key: string): { readonly type: number; readonly dueMs: number; readonly offset?: number } | null {
    const earlier = this.#earlier.get(key);
    return earlier === undefined ? (this.#context.state.find(encodeKey(key)) ?? null) : earlier;
  }
}

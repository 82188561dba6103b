/*
 * The rule of a job queue: a job that was acknowledged to its producer ends as completed, canceled, removed or a dead
 * letter, and in no other way. Retention deletes the queue's log during the run, so the checks use only what clients saw.
 */
import type { DeadLetter } from "./evidence.ts";
import type { History } from "./history.ts";

/**
 * What the producer was told last. Only an `accepted` job must run, and an `unknown` one may: the report of a retried
 * request can be compacted away.
 */
export type JobFate = "accepted" | "unknown" | "canceled" | "replaced" | "ignored" | "rejected";

/** Times are simulated time. */
export interface QueueJob {
  /** Unique in the run. */
  readonly value: string;
  readonly sentAtMs: number;
  /** The earliest time at which any version of it is due; null if it is written to the queue directly. */
  dueAtMs: number | null;
  fate: JobFate;
  /** Set if it holds this deduplication id for longer than the run, unless it is canceled. */
  lastingDedupId?: string;
  /** Set if it was written to the queue directly. */
  position?: { readonly partition: number; readonly offset: number };
  /** When its removal was confirmed. */
  removedAtMs?: number;
  /** Whether a removal of it has an unknown result. */
  mayBeRemoved?: boolean;
}

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface QueueEvidence {
  readonly history: History;
  readonly jobs: readonly QueueJob[];
  readonly deadLetters: readonly DeadLetter[];
  readonly deliveryLimit: number;
  readonly lockMs: number;
  /** From request to response, each write that the schedule topic acknowledged. */
  readonly scheduledWrites: readonly Period[];
  /** The periods in which every running node had the queue paused, or denied Write on it. */
  readonly pauses: readonly Period[];
  readonly denials: readonly Period[];
  /** Whether a fault has changed a clock, so that nothing is known about due times. */
  readonly hasClockFaults: boolean;
}

/** The name and the details of an anomaly. */
type QueueAnomaly = readonly [string, string];

/** What happened to one record of the queue. */
interface RecordFacts {
  readonly position: string;
  readonly value: string;
  /** The fetches that acquired it. */
  readonly fetches: Period[];
  /** When each release was sent. */
  readonly releasesMs: number[];
  isCompleted: boolean;
  isRejected: boolean;
  deadLetter?: DeadLetter;
}

/** Exceeds the drift of the clocks during a run. */
const CLOCK_ERROR_MS = 100;

/** Returns the first anomaly, or null. */
export function checkQueue(evidence: QueueEvidence): QueueAnomaly | null {
  const jobs = new Map(evidence.jobs.map((job) => [job.value, job]));
  const byValue = new Map<string, RecordFacts>();
  for (const record of recordFacts(evidence)) {
    const other = byValue.get(record.value);
    if (other !== undefined) return ["a job is in the queue twice", JSON.stringify([other, record])];
    if (!jobs.has(record.value)) return ["a job runs that was never added", JSON.stringify(record)];
    byValue.set(record.value, record);
  }
  for (const job of evidence.jobs) {
    const record = byValue.get(job.value);
    const name = whyEndIsWrong(job, record, evidence) ?? (record && whyTimeIsWrong(job, record, evidence));
    if (name) return [name, JSON.stringify({ job, record })];
  }
  const write = evidence.scheduledWrites.find((each) => isWithin(each, evidence.denials));
  if (write !== undefined) return ["a denied write is acknowledged", JSON.stringify(write)];
  return evidence.hasClockFaults ? null : acceptedDuplicate(evidence.jobs);
}

function recordFacts({ history, deadLetters }: QueueEvidence): Iterable<RecordFacts> {
  const records = new Map<string, RecordFacts>();
  const factsOf = (partition: number, { offset, value }: { offset: number; value: string }) => {
    const position = `${partition}:${offset}`;
    return records.getOrInsertComputed(position, () => ({
      position,
      value,
      fetches: [],
      releasesMs: [],
      isCompleted: false,
      isRejected: false,
    }));
  };
  for (const { acquired = [], invokedAtMs: fromMs, completedAtMs: toMs } of history.of("share-fetch")) {
    for (const { partition, records } of acquired) {
      for (const record of records) factsOf(partition, record).fetches.push({ fromMs, toMs });
    }
  }
  for (const letter of deadLetters) {
    const facts = factsOf(letter.partition, letter);
    // A dead letter without the job's data cannot be run again.
    if (letter.value === facts.value) facts.deadLetter = letter;
  }
  for (const { partition, acknowledgements, type: outcome, invokedAtMs } of history.of("share-acknowledge")) {
    for (const { offset, type } of acknowledgements) {
      const facts = records.get(`${partition}:${offset}`);
      if (facts === undefined || outcome === "fail") continue;
      facts.isCompleted ||= type === "accept";
      facts.isRejected ||= type === "reject";
      if (type === "release") facts.releasesMs.push(invokedAtMs);
    }
  }
  return records.values();
}

/** A worker counts a lock from when it sent the fetch, and starts no job whose lock has expired. */
function whyRemovalIsWrong(removedAtMs: number, record: RecordFacts, { lockMs }: QueueEvidence): string | null {
  if (record.deadLetter !== undefined) return "a removed job is a dead letter";
  for (const { fromMs } of record.fetches) {
    if (fromMs >= removedAtMs) return "a removed job runs";
    const isReleased = record.releasesMs.some((atMs) => atMs > fromMs && atMs < removedAtMs);
    if (!isReleased && fromMs + lockMs - CLOCK_ERROR_MS > removedAtMs)
      return "a job is removed while a worker holds it";
  }
  return null;
}

function whyEndIsWrong(job: QueueJob, record: RecordFacts | undefined, evidence: QueueEvidence): string | null {
  const { fate, removedAtMs, mayBeRemoved = false } = job;
  if (removedAtMs !== undefined) return record === undefined ? null : whyRemovalIsWrong(removedAtMs, record, evidence);
  if (record === undefined) return fate === "accepted" && !mayBeRemoved ? "a job is lost" : null;
  if (fate !== "accepted" && fate !== "unknown") return `a job runs although it was ${fate}`;
  const { isCompleted, isRejected, deadLetter } = record;
  if (deadLetter === undefined)
    return isCompleted || mayBeRemoved ? null : "a job is neither completed nor a dead letter";
  return isRejected || deadLetter.deliveryCount >= evidence.deliveryLimit ? null : "a job is dead before it has failed";
}

function whyTimeIsWrong(job: QueueJob, { fetches }: RecordFacts, evidence: QueueEvidence): string | null {
  const dueAtMs = job.dueAtMs === null || evidence.hasClockFaults ? null : job.dueAtMs - CLOCK_ERROR_MS;
  const notBeforeMs = Math.max(job.sentAtMs, dueAtMs ?? 0);
  for (const { fromMs, toMs } of fetches) {
    if (toMs < notBeforeMs) return "a job runs early";
    // A fetch that began before the pause may have waited for this job.
    if (isWithin({ fromMs: Math.max(fromMs, notBeforeMs), toMs }, evidence.pauses)) return "a paused queue runs a job";
    if (job.dueAtMs !== null && isWithin({ fromMs: notBeforeMs, toMs }, evidence.denials)) {
      return "a job is delivered although its author may not write";
    }
  }
  return null;
}

function acceptedDuplicate(jobs: readonly QueueJob[]): QueueAnomaly | null {
  const holders = new Map<string, QueueJob>();
  for (const job of jobs) {
    if (job.lastingDedupId === undefined || job.fate !== "accepted") continue;
    const holder = holders.get(job.lastingDedupId);
    if (holder !== undefined) return ["a duplicate job is accepted", JSON.stringify([holder, job])];
    holders.set(job.lastingDedupId, job);
  }
  return null;
}

function isWithin(inner: Period, periods: readonly Period[]): boolean {
  return periods.some(({ fromMs, toMs }) => fromMs < inner.fromMs && inner.toMs < toMs);
}

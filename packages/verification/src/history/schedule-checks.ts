/** Checks what a schedule topic delivered against what its client was told. */
import type { PolledRecord } from "./polled-record.ts";

/** Whether a request had an effect. `unknown` if the report of a retry may have been compacted away. */
export type Effect = "applied" | "ignored" | "unknown";

export interface ScheduledJob {
  readonly id: string;
  /** No correct clock showed this time before the job was due. */
  readonly notBeforeMs: number;
  /** Whether it is due long before the end of the run. */
  readonly isSoon: boolean;
  /** The results of the attempts to add it again, and to cancel it. */
  readonly duplicates: Effect[];
  readonly cancellations: Effect[];
  /** Whether it was still waiting at the end. */
  finalCancellation?: Effect;
}

export interface ScheduleEvidence {
  /** Acknowledged jobs. The value of each is its id. */
  readonly jobs: readonly ScheduledJob[];
  readonly everyMs: number;
  /** All records of the target topic. */
  readonly delivered: readonly PolledRecord[];
  /** How far two clocks can be apart; Infinity if one has jumped. */
  readonly clockErrorMs: number;
  /**
   * The id of each job in a batch that was written again after its producer had expired, once per extra copy: by the
   * client to the schedule topic, or by the scheduler to the target. Each allows one more delivery. Default: none.
   */
  readonly rewritten?: { readonly requests: readonly string[]; readonly deliveries: readonly string[] };
}

/** Occurrences that are later than this may be delivered as one. */
const CATCH_UP_MS = 60_000;

/** Returns the name and the details of the first anomaly, or null. */
export function checkSchedule(evidence: ScheduleEvidence): readonly [string, string] | null {
  const { jobs, delivered, clockErrorMs, rewritten = { requests: [], deliveries: [] } } = evidence;
  const allowedCopies = [...rewritten.requests, ...rewritten.deliveries];
  const byId = new Map<string, PolledRecord>();
  for (const record of delivered) {
    const id = record.headers?.["chronik-job-id"] ?? record.value;
    if (!byId.has(id)) byId.set(id, record);
    else if (allowedCopies.includes(id)) allowedCopies.splice(allowedCopies.indexOf(id), 1);
    else return ["a scheduled job is delivered twice", JSON.stringify([byId.get(id), record])];
    if (record.timestamp! < dueMsOf(record) - clockErrorMs) return ["a scheduled job is early", JSON.stringify(record)];
  }
  for (const job of jobs) {
    const record = byId.get(job.id);
    const name = rewritten.requests.includes(job.id)
      ? anomalyOfRewritten(job, record)
      : anomalyOf(job, record, clockErrorMs);
    if (name !== null) return [name, JSON.stringify({ job, record })];
    byId.delete(job.id);
  }
  const others = [...byId.values()].sort((one, other) => dueMsOf(one) - dueMsOf(other));
  const unknown = others.find(({ headers }) => headers?.["chronik-schedule-id"] === undefined);
  if (unknown !== undefined) return ["a job is delivered that was never scheduled", JSON.stringify(unknown)];
  return checkOccurrences(others, evidence);
}

function anomalyOf(job: ScheduledJob, record: PolledRecord | undefined, clockErrorMs: number): string | null {
  const cancellations = [...job.cancellations, job.finalCancellation];
  if (job.duplicates.includes("applied")) return "a duplicate job is accepted";
  if (record === undefined) {
    if (!cancellations.some((effect) => effect === "applied" || effect === "unknown")) return "a scheduled job is lost";
    const isOverdue = job.isSoon && job.finalCancellation === "applied" && Number.isFinite(clockErrorMs);
    return isOverdue ? "a job that is due keeps waiting" : null;
  }
  if (cancellations.includes("applied")) return "a canceled job is delivered";
  if (record.value !== job.id) return "a duplicate job is delivered";
  return dueMsOf(record) < job.notBeforeMs - clockErrorMs ? "a scheduled job is early" : null;
}

/** The responses describe only one copy of the requests. The other may have added the job again, or canceled it. */
function anomalyOfRewritten(job: ScheduledJob, record: PolledRecord | undefined): string | null {
  const mayBeCanceled = job.cancellations.length > 0 || job.finalCancellation !== "ignored";
  return record !== undefined || mayBeCanceled ? null : "a scheduled job is lost";
}

function checkOccurrences(
  occurrences: readonly PolledRecord[],
  { everyMs, clockErrorMs }: ScheduleEvidence,
): readonly [string, string] | null {
  if (occurrences.length === 0 && Number.isFinite(clockErrorMs))
    return ["a repeating job never fires", "no occurrence"];
  for (const [index, record] of occurrences.slice(1).entries()) {
    const before = occurrences[index]!;
    const gapMs = dueMsOf(record) - dueMsOf(before);
    const maySkip = before.timestamp! - dueMsOf(before) >= CATCH_UP_MS - clockErrorMs;
    if (gapMs === everyMs || (maySkip && gapMs % everyMs === 0)) continue;
    return ["a repeating job misses an occurrence", JSON.stringify([before, record])];
  }
  return null;
}

function dueMsOf({ headers }: PolledRecord): number {
  return Number(headers?.["chronik-due-at"]);
}

import type { JournalEntry } from "./journal.ts";
import type { DelayedJob } from "./schedule-sender.ts";

/** What is known about scheduling at the end of a run. */
export interface ScheduleHistory {
  readonly delayed: ReadonlyMap<number, DelayedJob>;
  /** Whether the cluster still had the repeating job after the last fault. */
  readonly hasKeptSchedule: boolean;
  /** By `Date.now()`. */
  readonly faultsEndedMs: number;
}

export interface ScheduleCounts {
  /** Acknowledged delayed jobs, including the canceled ones. */
  readonly delayed: number;
  readonly canceled: number;
  /** Occurrences of the repeating job. */
  readonly repetitions: number;
}

/**
 * Returns the jobs that violate each guarantee of scheduling, and the occurrences, by their due time, that do.
 *
 * @param delivered The jobs that reached a worker or the dead-letter topic.
 */
export function auditSchedules(
  { delayed, hasKeptSchedule, faultsEndedMs }: ScheduleHistory,
  journal: readonly JournalEntry[],
  delivered: ReadonlySet<number>,
): { jobs: Record<string, number[]>; repeating: Record<string, (number | string)[]>; counts: ScheduleCounts } {
  const select = (holds: (each: DelayedJob, job: number) => boolean) =>
    [...delayed].filter(([job, each]) => holds(each, job)).map(([job]) => job);
  const isEarly = ({ event, job, wallMs }: JournalEntry) =>
    event === "started" && wallMs! < (delayed.get(job)?.earliestMs ?? 0);
  const repetitions = journal.filter(({ event }) => event === "repeated");
  const positions = new Map(repetitions.map(({ dueMs, id }) => [dueMs, id]));
  const dueTimes = (holds: (entry: JournalEntry) => boolean) => repetitions.filter(holds).map(({ dueMs }) => dueMs!);
  const hasContinued = repetitions.some(({ dueMs }) => dueMs! >= faultsEndedMs);
  return {
    jobs: {
      "lost delayed jobs": select(({ state }, job) => state === "added" && !delivered.has(job)),
      "jobs that ran early": [...new Set(journal.filter(isEarly).map(({ job }) => job))],
      "canceled jobs that ran": select(({ state }, job) => state === "canceled" && delivered.has(job)),
      "jobs that were not deduplicated": select(({ isAddedTwice }) => isAddedTwice),
    },
    repeating: {
      "occurrences that ran early": dueTimes(({ wallMs, dueMs }) => !(wallMs! >= dueMs!)),
      "occurrences stored at more than one offset": dueTimes(({ dueMs, id }) => positions.get(dueMs) !== id),
      "the repeating job": hasKeptSchedule ? (hasContinued ? [] : ["did not run after the last fault"]) : ["was lost"],
    },
    counts: {
      delayed: select(({ state }) => state !== "unknown").length,
      canceled: select(({ state }) => state === "canceled").length,
      repetitions: positions.size,
    },
  };
}

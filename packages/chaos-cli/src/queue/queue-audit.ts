import {
  describeLocations,
  Locations,
  locationsMember,
  type ProblemLocation,
  type RecordPosition,
} from "../locations.ts";
import { mustBeDeadLettered, REPEATING_JOB } from "./jobs.ts";
import type { JournalEntry } from "./journal.ts";
import { auditSchedules, type ScheduleCounts, type ScheduleHistory } from "./schedule-audit.ts";

const EXAMPLES_MAX = 5;

/** What is known at the end of a run. */
export interface QueueHistory {
  readonly topic?: string;
  /** Jobs are numbered from 0 to below this count. */
  readonly sentCount: number;
  /** The id of each acknowledged job that was not delayed. */
  readonly acked: ReadonlyMap<number, string>;
  /** The entries of all workers, in any order. */
  readonly journal: readonly JournalEntry[];
  /** The values in the dead-letter topic. */
  readonly deadLetters: readonly string[];
  /** Where each of `deadLetters` was read. */
  readonly deadLetterPositions?: readonly RecordPosition[];
  /** The group's final lag, or undefined if it was unavailable. */
  readonly lag: number | undefined;
  readonly unexpectedExits: readonly string[];
  readonly scheduling?: ScheduleHistory;
}

export interface QueueVerdict {
  readonly passed: boolean;
  /** One description for each guarantee that was violated. */
  readonly violations: readonly string[];
  /** Where the affected jobs and dead letters are stored. Includes the duplicates that do not fail the run. */
  readonly locations?: readonly ProblemLocation[];
  /** Acknowledged jobs. */
  readonly jobs: number;
  readonly unacknowledged: number;
  /** Jobs whose handler succeeded at least once. */
  readonly completed: number;
  /** Starts of a job after its first. */
  readonly redeliveries: number;
  /** Successes of a job after its first, which at-least-once delivery allows. */
  readonly duplicates: number;
  /** Jobs in the dead-letter topic. */
  readonly deadLetters: number;
  /** Those of them that could succeed, but used up their attempts in faults. */
  readonly exhausted: number;
  /** Dead letters of a job after its first, which a failover can cause. */
  readonly duplicateDeadLetters: number;
  readonly scheduling?: ScheduleCounts;
}

/** Checks the guarantees of a queue. A missing `confirmed` entry never causes a violation. */
export function auditQueue(history: QueueHistory): QueueVerdict {
  const { sentCount, acked, journal, deadLetters, lag, unexpectedExits } = history;
  const starts = journal.filter(({ event }) => event === "started");
  const successes = journal.filter(({ event }) => event === "succeeded");
  const started = new Set(starts.map(({ job }) => job));
  const completed = new Set(successes.map(({ job }) => job));
  const isJob = (value: string) => /^\d+$/.test(value) && Number(value) < sentCount;
  const letters = deadLetters.filter(isJob).map(Number);
  const dead = new Set(letters);
  // An occurrence of the repeating job can use up its attempts in faults too.
  const isCorrupt = (value: string) => !isJob(value) && value !== String(REPEATING_JOB);
  const scheduling = history.scheduling && auditSchedules(history.scheduling, journal, new Set([...started, ...dead]));
  const ackedCount = acked.size + (scheduling?.counts.delayed ?? 0);
  // A job that a worker has received is in the topic, even if the sender got no acknowledgment.
  const stored = [...new Set([...acked.keys(), ...started])];
  const findings = Object.entries({
    "lost jobs": stored.filter((job) => !completed.has(job) && !dead.has(job)),
    "jobs started after their completion was confirmed": findRestarted(journal),
    "failing jobs without a dead letter": stored.filter((job) => mustBeDeadLettered(job) && !dead.has(job)),
    "jobs stored at more than one offset": findMoved(acked, starts),
    ...scheduling?.jobs,
  });
  const locations = locateJobs(history, [...findings, ["duplicate completions", findRepeated(successes)]]);
  const seen = new Set<string>();
  for (const [index, position] of (history.deadLetterPositions ?? []).entries()) {
    const value = deadLetters[index]!;
    if (isCorrupt(value)) locations.add("corrupt dead letters", position);
    else if (isJob(value) && seen.has(value)) locations.add("duplicate dead letters", position);
    seen.add(value);
  }
  const violations = [
    ...findings.flatMap(([what, jobs]) => describe(what, jobs)),
    ...describe(
      "corrupt dead letters",
      deadLetters.filter(isCorrupt).map((value) => JSON.stringify(value)),
    ),
    ...Object.entries(scheduling?.repeating ?? {}).flatMap(([what, cases]) => describe(what, cases)),
    ...describe("workers that exited on their own", unexpectedExits),
    ...(lag === 0 ? [] : [`the group did not drain: its lag is ${lag ?? "unknown"}`]),
    ...(completed.size > 0 ? [] : ["no job was completed"]),
  ];
  return {
    passed: violations.length === 0,
    violations,
    ...locationsMember(locations),
    jobs: ackedCount,
    unacknowledged: sentCount - ackedCount,
    completed: completed.size,
    redeliveries: starts.length - started.size,
    duplicates: successes.length - completed.size,
    deadLetters: dead.size,
    exhausted: [...dead].filter((job) => !mustBeDeadLettered(job)).length,
    duplicateDeadLetters: letters.length - dead.size,
    ...(scheduling && { scheduling: scheduling.counts }),
  };
}

/** Returns every position at which the jobs of each problem were acknowledged or delivered. */
function locateJobs(
  { topic, acked, journal }: QueueHistory,
  findings: readonly (readonly [problem: string, jobs: readonly number[]])[],
): Locations {
  const locations = new Locations();
  const sightings = [...acked, ...journal.map(({ job, id }) => [job, id] as const)];
  for (const [problem, jobs] of findings) {
    const affected = new Set(jobs);
    for (const [, id] of sightings.filter(([job]) => affected.has(job))) {
      const [partition, offset] = id.split(":").map(Number);
      locations.add(problem, { topic, partition: partition!, offset });
    }
  }
  return locations;
}

/** Returns the jobs that have more than one entry. */
function findRepeated(entries: readonly JournalEntry[]): number[] {
  const lastIndex = new Map(entries.map(({ job }, index) => [job, index]));
  return entries.filter(({ job }, index) => lastIndex.get(job) !== index).map(({ job }) => job);
}

/**
 * Returns the jobs whose record reached a worker after its first confirmation. The copy that a worker writes for a
 * retry is another record: if that worker is killed before it acknowledges the original, both run.
 */
function findRestarted(journal: readonly JournalEntry[]): number[] {
  const confirmedMs = new Map<string, number>();
  for (const { event, id, atMs } of journal) {
    if (event === "confirmed") confirmedMs.set(id, Math.min(atMs, confirmedMs.get(id) ?? atMs));
  }
  const late = journal.filter(({ event, id, atMs }) => event === "started" && atMs > (confirmedMs.get(id) ?? atMs));
  return [...new Set(late.map(({ job }) => job))];
}

/** Returns the jobs whose first attempts had different positions. A retry can be a copy. */
function findMoved(acked: ReadonlyMap<number, string>, starts: readonly JournalEntry[]): number[] {
  const ids = new Map(acked);
  const moved = new Set<number>();
  for (const { job, id } of starts.filter(({ isRetry }) => isRetry !== true)) {
    if ((ids.get(job) ?? id) !== id) moved.add(job);
    ids.set(job, id);
  }
  return [...moved];
}

function describe(what: string, cases: readonly (number | string)[]): string[] {
  if (cases.length === 0) return [];
  const more = cases.length > EXAMPLES_MAX ? ` and ${cases.length - EXAMPLES_MAX} more` : "";
  return [`${what}: ${cases.slice(0, EXAMPLES_MAX).join(", ")}${more}`];
}

export function formatQueueVerdict(verdict: QueueVerdict): string {
  const { jobs, unacknowledged, completed, redeliveries, duplicates } = verdict;
  const { deadLetters, exhausted, duplicateDeadLetters, violations, scheduling } = verdict;
  const scheduled = scheduling && [
    `${scheduling.delayed} jobs were delayed and ${scheduling.canceled} of them canceled, ${scheduling.repetitions} repetitions`,
  ];
  const counts =
    `${jobs} jobs acknowledged, ${unacknowledged} unacknowledged, ${completed} completed, ` +
    `${deadLetters} dead letters (${exhausted} caused by faults), ${redeliveries} redeliveries, ` +
    `${duplicates} duplicate completions, ${duplicateDeadLetters} duplicate dead letters`;
  return [
    ...violations,
    ...(verdict.passed ? [] : describeLocations(verdict.locations)),
    counts,
    ...(scheduled ?? []),
  ].join("; ");
}

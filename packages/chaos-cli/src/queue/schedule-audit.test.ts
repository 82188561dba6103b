import { expect, it } from "vitest";
import type { JournalEntry } from "./journal.ts";
import { auditQueue, formatQueueVerdict } from "./queue-audit.ts";
import type { ScheduleHistory } from "./schedule-audit.ts";
import type { DelayedJob } from "./schedule-sender.ts";

const [ADDED, CANCELED, UNKNOWN, OTHER] = [5, 6, 7, 8];

function run(job: number, wallMs: number): JournalEntry[] {
  return (["started", "succeeded"] as const).map((event) => ({ event, job, id: `0:${job}`, atMs: 0, wallMs }));
}

function occurrence(dueMs: number, wallMs: number, id: string): JournalEntry {
  return { event: "repeated", job: -1, id, atMs: 0, wallMs, dueMs };
}

function audit(entries: JournalEntry[], other?: Partial<DelayedJob>, changes?: Partial<ScheduleHistory>) {
  const job = (state: DelayedJob["state"]) => ({ earliestMs: 100, state, isAddedTwice: false });
  const delayed = new Map([
    [ADDED, job("added")],
    [CANCELED, job("canceled")],
    [UNKNOWN, job("unknown")],
  ]);
  if (other !== undefined) delayed.set(OTHER, { ...job("added"), ...other });
  return auditQueue({
    sentCount: 9,
    acked: new Map(),
    journal: [...run(ADDED, 100), occurrence(500, 500, "1:0"), occurrence(500, 900, "1:0"), ...entries],
    deadLetters: [],
    lag: 0,
    unexpectedExits: [],
    scheduling: { delayed, hasKeptSchedule: true, faultsEndedMs: 400, ...changes },
  });
}

it("passes whether or not a job of unknown state runs, and if an occurrence is redelivered", () => {
  expect(audit(run(UNKNOWN, 100)).violations).toEqual([]);
  expect(audit([]).violations).toEqual([]);
  expect(formatQueueVerdict(audit([]))).toContain("2 jobs were delayed and 1 of them canceled, 1 repetitions");
});

it.for([
  ["lost delayed jobs: 8", audit([], {})],
  ["jobs that ran early: 8", audit(run(OTHER, 99), {})],
  ["canceled jobs that ran: 6", audit(run(CANCELED, 100))],
  ["jobs that were not deduplicated: 8", audit(run(OTHER, 100), { isAddedTwice: true })],
  ["occurrences that ran early: 1000", audit([occurrence(1000, 999, "1:1")])],
  ["occurrences stored at more than one offset: 500, 500", audit([occurrence(500, 500, "1:1")])],
  ["the repeating job: was lost", audit([], undefined, { hasKeptSchedule: false })],
  ["the repeating job: did not run after the last fault", audit([], undefined, { faultsEndedMs: 501 })],
] as const)("reports %s", ([violation, verdict]) => {
  expect(verdict.violations).toEqual([violation]);
});

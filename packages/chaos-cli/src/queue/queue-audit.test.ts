import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { kindOf } from "./jobs.ts";
import { type JournalEntry, readJournal } from "./journal.ts";
import { auditQueue, formatQueueVerdict, type QueueHistory } from "./queue-audit.ts";

const [PLAIN, SLOW, FAILING, REJECTED] = [0, 1, 2, 3];

function entry(event: JournalEntry["event"], job: number, atMs: number, id = `0:${job}`): JournalEntry {
  return { event, job, id, atMs };
}

const HEALTHY: QueueHistory = {
  sentCount: 5,
  acked: new Map([PLAIN, SLOW, FAILING, REJECTED].map((job) => [job, `0:${job}`])),
  journal: [
    ...[PLAIN, SLOW, FAILING, FAILING, REJECTED].map((job) => entry("started", job, 10)),
    entry("succeeded", PLAIN, 20),
    entry("confirmed", PLAIN, 30),
    // This worker was killed before it could record the confirmation.
    entry("succeeded", SLOW, 20),
  ],
  deadLetters: ["2", "3"],
  lag: 0,
  unexpectedExits: [],
};

const plus = (...entries: JournalEntry[]) => ({ journal: [...entries, ...HEALTHY.journal] });
const unfinished = { journal: HEALTHY.journal.filter(({ event, job }) => job !== SLOW || event === "started") };

describe("auditQueue", () => {
  it("passes without the confirmations of killed workers and the jobs that were never acknowledged", () => {
    expect([PLAIN, SLOW, FAILING, REJECTED].map(kindOf)).toEqual(["succeeds", "slow", "alwaysFails", "rejected"]);
    const verdict = auditQueue(HEALTHY);
    expect(verdict.passed).toBe(true);
    expect(formatQueueVerdict(verdict)).toBe(
      "4 jobs acknowledged, 1 unacknowledged, 2 completed, 2 dead letters (0 caused by faults), 1 redeliveries, " +
        "0 duplicate completions, 0 duplicate dead letters",
    );
  });

  it("counts the duplicates that at-least-once delivery allows", () => {
    const again = plus(entry("started", PLAIN, 25), entry("succeeded", PLAIN, 40), entry("confirmed", PLAIN, 50));
    const verdict = auditQueue({ ...HEALTHY, ...again, deadLetters: ["2", "3", "2"] });
    expect(verdict).toMatchObject({ passed: true, redeliveries: 2, duplicates: 1, duplicateDeadLetters: 1 });
  });

  it("accepts the copy of a retried job at another offset, even after the original was confirmed", () => {
    const copy = plus({ ...entry("started", PLAIN, 40, "1:9"), isRetry: true });
    expect(auditQueue({ ...HEALTHY, ...copy }).violations).toEqual([]);
  });

  it("accepts a dead letter for a job that faults kept from completing", () => {
    const verdict = auditQueue({ ...HEALTHY, ...unfinished, deadLetters: ["1", "2", "3"] });
    expect(verdict).toMatchObject({ passed: true, deadLetters: 3, exhausted: 1 });
  });

  it("names the partitions and offsets of the affected jobs and dead letters", () => {
    const verdict = auditQueue({
      ...HEALTHY,
      ...plus(entry("started", SLOW, 10, "2:9"), entry("succeeded", PLAIN, 40)),
      topic: "jobs",
      acked: new Map([...HEALTHY.acked, [4, "1:17"]]),
      deadLetters: ["2", "3", "3", "x"],
      deadLetterPositions: [0, 1, 2, 3].map((offset) => ({ topic: "dlq", partition: 0, offset })),
    });
    expect(formatQueueVerdict(verdict).split("; ")).toEqual(
      expect.arrayContaining([
        "lost jobs at jobs partition 1 offset 17",
        "jobs stored at more than one offset at jobs partition 0 offset 1 and jobs partition 2 offset 9",
        "duplicate completions at jobs partition 0 offset 0",
        "duplicate dead letters at dlq partition 0 offset 2",
        "corrupt dead letters at dlq partition 0 offset 3",
      ]),
    );
  });

  it.each<[string, Partial<QueueHistory>]>([
    ["lost jobs: 1", unfinished],
    ["lost jobs: 4", { acked: new Map([...HEALTHY.acked, [4, "0:4"]]) }],
    ["lost jobs: 4", plus(entry("started", 4, 10))],
    [
      "jobs started after their completion was confirmed: 0",
      plus(entry("confirmed", PLAIN, 50), entry("started", PLAIN, 31)),
    ],
    ["failing jobs without a dead letter: 2, 3", { deadLetters: [] }],
    ["jobs stored at more than one offset: 1", plus(entry("started", SLOW, 10, "0:9"))],
    ['corrupt dead letters: "", "5"', { deadLetters: ["2", "3", "", "5"] }],
    ["workers that exited on their own: worker-1 (exit code 0)", { unexpectedExits: ["worker-1 (exit code 0)"] }],
    ["the group did not drain: its lag is 7", { lag: 7 }],
    ["the group did not drain: its lag is unknown", { lag: undefined }],
    ["no job was completed", { acked: new Map(), journal: [], deadLetters: [] }],
  ])("reports %s", (violation, change) => {
    const verdict = auditQueue({ ...HEALTHY, ...change });
    expect(verdict.passed).toBe(false);
    expect(verdict.violations).toContain(violation);
    expect(formatQueueVerdict(verdict)).toContain(violation);
  });
});

describe("readJournal", () => {
  it("ignores a truncated last line", () => {
    const directory = mkdtempSync(join(tmpdir(), "chronik-journal-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const file = join(directory, "worker.jsonl");
    appendFileSync(file, `${JSON.stringify(entry("started", 0, 1))}\n{"event":"succ`);
    expect(readJournal(file)).toEqual([entry("started", 0, 1)]);
  });
});

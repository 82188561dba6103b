import { expect, test } from "vitest";
import { WalFixture } from "../../test/wal-fixture.ts";
import { MANY_LOGS } from "./pause-trigger.ts";

/** A WAL with the default intervals and many logs, which the first checkpoint has covered. */
function withManyLogs() {
  const fixture = new WalFixture({ options: { journal: { fileBytes: 1024 * 1024 } } });
  const logs = Array.from({ length: MANY_LOGS }, (_, partition) => fixture.create(partition));
  fixture.checkpoint();
  let checkpoints = 0;
  const rename = fixture.disk.rename.bind(fixture.disk);
  fixture.disk.rename = (from, to) => {
    if (to.endsWith("/checkpoint")) checkpoints++;
    rename(from, to);
  };
  /** Appends to this many logs, then lets the time pass. Returns the number of checkpoints so far. */
  const appendAndWait = (logCount: number, waitMs: number): number => {
    for (const log of logs.slice(0, logCount)) fixture.append(log, {});
    fixture.scheduler.advance(waitMs);
    return checkpoints;
  };
  return { fixture, appendAndWait };
}

test("checkpoints many changed logs once appends pause, and then leaves the disk alone", () => {
  const { fixture, appendAndWait } = withManyLogs();
  for (let second = 0; second < 10; second++) expect(appendAndWait(MANY_LOGS, 1000)).toBe(0);
  expect(appendAndWait(0, 4000)).toBe(1);
  const { operations } = fixture.disk;
  expect(appendAndWait(0, 600_000)).toBe(1);
  expect(fixture.disk.operations).toBe(operations);
});

test("leaves fewer changed logs to the periodic checkpoint", () => {
  const { appendAndWait } = withManyLogs();
  expect([appendAndWait(MANY_LOGS - 1, 59_000), appendAndWait(0, 2000)]).toEqual([0, 1]);
});

test("checkpoints a second burst soon after the first", () => {
  const { appendAndWait } = withManyLogs();
  expect([appendAndWait(MANY_LOGS, 5000), appendAndWait(MANY_LOGS, 7000)]).toEqual([1, 2]);
});

test("adds no checkpoints under regular bursts, and reacts quickly again after an idle interval", () => {
  const { appendAndWait } = withManyLogs();
  const burstsOfOneInterval = (): number => Array.from({ length: 6 }, () => appendAndWait(MANY_LOGS, 10_000)).at(-1)!;
  const first = burstsOfOneInterval();
  // Only the periodic checkpoints.
  expect([burstsOfOneInterval(), burstsOfOneInterval()]).toEqual([first + 1, first + 2]);
  const rested = appendAndWait(0, 125_000);
  expect(appendAndWait(MANY_LOGS, 4000)).toBe(rested + 1);
});

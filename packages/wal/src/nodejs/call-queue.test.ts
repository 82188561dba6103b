import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { makeMachine } from "../../test/rig.ts";
import { simEntryLog, storedTexts } from "../../test/sim-entry-log.ts";
import { SMALL } from "../../test/wal-rig.ts";
import type { WalError } from "../errors.ts";

/** Its journal is overloaded by two of the `large` entries. */
function openSmallLog() {
  const machine = makeMachine(1);
  const open = () => simEntryLog(machine, { ...SMALL, journal: { ...SMALL.journal, pendingBytesMax: 2500 } });
  const opened = open();
  machine.scheduler.drain();
  /** Runs the machine until all calls have settled, and returns their results or error codes. */
  const outcomes = async (calls: readonly Promise<unknown>[]): Promise<unknown[]> => {
    const all = Promise.all(calls.map((call) => call.catch((error: WalError) => error.code ?? error.name)));
    for (;;) {
      machine.scheduler.drain();
      const results = await Promise.race([all, nextTurn()]);
      if (results !== undefined) return results;
    }
  };
  return { ...machine, ...opened, open, outcomes };
}

const large = (count: number): string[] => Array.from({ length: count }, (_, at) => `${at}`.padEnd(1000, "x"));

test("appends wait while the journal is overloaded, and keep their order and their bytes", async () => {
  const { entryLog, log, outcomes } = openSmallLog();
  const reused = Buffer.from("end");
  const calls = [...large(9), reused].map((entry) => entryLog.append(entry));
  reused.fill(0);
  expect(await outcomes(calls)).toEqual([...calls.keys()]);
  expect(storedTexts(log)).toEqual([...large(9), "end"]);
});

test("a truncation, a deletion and close take effect after the appends that wait", async () => {
  const { entryLog, open, outcomes } = openSmallLog();
  const calls = [
    ...large(6).map((entry) => entryLog.append(entry)),
    entryLog.truncateFrom(5),
    entryLog.truncateFrom(Number.NaN),
    entryLog.deleteBefore(4),
    entryLog.append("end"),
    entryLog.close(),
    entryLog.append("late"),
  ];
  expect((await outcomes(calls)).slice(5)).toEqual([5, undefined, "RangeError", undefined, 5, undefined, "closed"]);
  expect(storedTexts(open().log)).toEqual([large(6)[4], "end"]);
});

test.each([0, 5])("an append that is too large, after %i others, leaves no gap", async (count) => {
  const { entryLog, log, outcomes } = openSmallLog();
  const calls = [...large(count), "x".repeat(10_000), "end"].map((entry) => entryLog.append(entry));
  expect((await outcomes(calls)).slice(count)).toEqual(["appendTooLarge", "appendTooLarge"]);
  expect(await outcomes([entryLog.append("again")])).toEqual([count]);
  expect(storedTexts(log)).toEqual([...large(count), "again"]);
});

test("a full disk leaves no gap, and does not block a deletion", async () => {
  const { disk, entryLog, log, outcomes } = openSmallLog();
  disk.capacityBytes = disk.usedBytes;
  const appends = [...large(40), "end"].map((entry) => entryLog.append(entry));
  const results = await outcomes([...appends, entryLog.deleteBefore(1)]);
  const stored = log.logEndOffset;
  expect(stored).toBeLessThan(40);
  expect(results).toEqual([...appends.map((_, at) => (at < stored ? at : "diskFull")), undefined]);
});

test("appends that wait get the error of a failed journal", async () => {
  const { entryLog, wal, outcomes } = openSmallLog();
  const calls = large(6).map((entry) => entryLog.append(entry));
  wal.halt(new Error("a bug"));
  expect(await outcomes(calls)).toEqual(calls.map(() => "journalFailed"));
});

import { expect, test } from "vitest";
import type { Partition } from "../replica/partition.ts";
import type { ScanRunner } from "./scan-runner.ts";
import { Suspects } from "./suspects.ts";

test("a suspect whose check fails stays pending, and is checked again after the others", () => {
  const checks: { delayMs: number; done: (outcome: unknown) => void }[] = [];
  const runner = { run: (_: unknown, delayMs: number, done: () => void) => checks.push({ delayMs, done }) };
  const pendingAtOutcome: number[][] = [];
  const suspects: Suspects = new Suspects({
    wal: { scrubSuspect: () => undefined as never },
    runner: runner as unknown as ScanRunner,
    stepBytes: 1,
    onOutcome: () => pendingAtOutcome.push(suspects.pending.map(({ offset }) => offset)),
  });
  const partition = {} as Partition;
  for (const offset of [1, 2]) suspects.add({ partition, offset, position: offset, isRead: false });
  checks[0]!.done(new Error("too many open files"));
  checks[1]!.done("intact");
  checks[2]!.done("intact");
  expect(pendingAtOutcome).toEqual([[2, 1], [1], []]);
  expect(checks.map(({ delayMs }) => delayMs)).toEqual([0, 0, 1000]);
});

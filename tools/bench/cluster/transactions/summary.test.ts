import { expect, test } from "vitest";
import type { Turn } from "./load.ts";
import { formatTable, summarize } from "./summary.ts";

function turn(target: string, transactionsPerSecond: number): Turn {
  return { target, producers: 1, transactionsPerSecond, medianMs: 1000 / transactionsPerSecond, cpuMs: 2 };
}

test("clusters are compared round by round, so that background load affects both sides of a ratio", () => {
  const turns = [
    ...[turn("ours", 100), turn("theirs", 50)],
    ...[turn("theirs", 5), turn("ours", 10)],
    ...[turn("ours", 300), turn("theirs", 100)],
  ];
  const rows = summarize(turns, "ours");
  expect(rows).toMatchObject([
    { target: "ours", transactionsPerSecond: 100, ratio: null },
    { target: "theirs", transactionsPerSecond: 50, ratio: 2 },
  ]);
  expect(formatTable(rows)).toContain("ours does × 2.00");
});

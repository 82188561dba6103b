import { expect, test } from "vitest";
import { plot } from "./plot.ts";
import { formatTable, summarize, type Turn } from "./summary.ts";

const CASE = { name: "requests <of> 1 MB", unit: "MB/s" } as unknown as Parameters<typeof summarize>[0][number];

test("each contender's median is compared with the first contender's", () => {
  const turn = (contender: string, value: number): Turn => ({
    case: CASE.name,
    contender,
    value,
    cpuSPerGb: 2,
    stolen: 0,
  });
  const rows = summarize(
    [CASE],
    [30, 10, 20].flatMap((value) => [turn("ours", value), turn("theirs", value * 2)]),
  );
  expect(rows[0]!.contenders).toMatchObject([
    { name: "ours", median: 20, least: 10, most: 30, ratio: 1 },
    { name: "theirs", median: 40, least: 20, most: 60, ratio: 0.5 },
  ]);
  expect(formatTable(rows)).toMatch(/theirs +40 +20–60 +2\.0 s CPU\/GB +x 0\.50$/);
  const drawn = plot(rows);
  expect(drawn).toContain("requests &lt;of> 1 MB");
  const widths = Array.from(drawn.matchAll(/<rect [^>]*width="(\d+)"/g), ([, width]) => Number(width));
  expect(widths[1]).toBe(2 * widths[0]!);
});

test("a result with high CPU steal is flagged", () => {
  const rows = summarize([CASE], [{ case: CASE.name, contender: "ours", value: 1, cpuSPerGb: 2, stolen: 0.4 }]);
  expect(formatTable(rows)).toContain("40 % CPU steal");
});

test("if Chronik has not settled, no other contender takes its place in the ratios", () => {
  const turns = ["a", "b"].map((contender) => ({ case: CASE.name, contender, value: 1, cpuSPerGb: 2, stolen: 0 }));
  const rows = summarize([CASE], turns, [{ case: CASE.name, contender: "Chronik", results: [], isSettled: false }]);
  expect(formatTable(rows)).toMatch(/Chronik +not settled$/);
  expect(formatTable(rows)).not.toContain(" x ");
});

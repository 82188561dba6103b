import { expect, test } from "vitest";
import { eventText, mergeReports, type ReportedEvent, withEnds } from "./reported-events.ts";

const reported = (atMs: number, text: string, phase?: ReportedEvent["phase"]): ReportedEvent => ({
  atMs,
  node: 1,
  kind: "fencing",
  text,
  phase,
});

test("a state lasts until its end is reported, or else stays open", () => {
  const events = withEnds(
    [
      reported(1, "fenced", "begins"),
      reported(2, "fenced", "begins"),
      reported(5, "unfenced", "ends"),
      reported(7, "fenced", "begins"),
    ],
    9,
  );
  expect(events.map(({ atMs, endMs }) => [atMs, endMs])).toEqual([
    [1, 5],
    [2, undefined],
    [5, undefined],
    [7, 9],
  ]);
});

test("deduplicates events from several nodes, but keeps events that happened twice", () => {
  const merged = mergeReports([
    [reported(1, "fenced"), reported(5, "unfenced"), reported(9.1, "fenced")],
    [reported(1.5, "fenced"), reported(9, "fenced")],
    [reported(5.1, "unfenced"), reported(5.2, "something else")],
  ]);
  expect(merged.map(({ atMs, text }) => [atMs, text])).toEqual([
    [1, "fenced"],
    [5, "unfenced"],
    [5.2, "something else"],
    [9, "fenced"],
  ]);
});

test("formats a log entry as one line", () => {
  expect(eventText("leader changed", { topicPartition: "orders-0", leader: 2, reason: "node 1 is fenced" })).toBe(
    "leader changed: orders-0, leader=2 (node 1 is fenced)",
  );
  expect(eventText("node fenced: its replicas are offline", { node: 1 })).toBe(
    "node fenced: its replicas are offline; node=1",
  );
  expect(eventText("stopped")).toBe("stopped");
});

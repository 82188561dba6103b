import { expect, test } from "vitest";
import { lanesOf, matches } from "./rows.ts";
import type { TimelineEvent } from "./timeline.ts";

const events: readonly TimelineEvent[] = [
  { atMs: 1, node: 2, kind: "isr", text: "ISR of Orders-1 shrinks" },
  { atMs: 2, node: null, kind: "fault", text: "network cut" },
  { atMs: 3, node: 2, kind: "process", text: "is down", endMs: 9 },
  { atMs: 4, node: 7, kind: "isr", text: "ISR grows" },
];

test("creates a lane per node, including unlisted ones, and a cluster lane if it has events", () => {
  const lanes = lanesOf({ nodes: [3, 2] }, events);
  expect(lanes.map(({ name, rows }) => [name, rows.map(({ kind }) => kind)])).toEqual([
    ["cluster", ["fault"]],
    ["node 2", ["process", "isr"]],
    ["node 3", []],
    ["node 7", ["isr"]],
  ]);
  expect(lanes[1]!.rows[0]!.lasting).toEqual([events[2]]);
  expect(lanesOf({ nodes: [1] }, []).map(({ name }) => name)).toEqual(["node 1"]);
});

test("gives each client process a lane after those of the nodes", () => {
  const joins: TimelineEvent = { atMs: 5, node: null, process: "billing-2", kind: "rebalance", text: "joins" };
  const lanes = lanesOf({ nodes: [1] }, [joins, { ...joins, process: "billing-1" }]);
  expect(lanes.map(({ name }) => name)).toEqual(["node 1", "billing-1", "billing-2"]);
  expect(matches(joins, { hidden: new Set(), search: "billing-2" })).toBe(true);
});

test("search matches event text and node names", () => {
  const found = (search: string) => events.filter((event) => matches(event, { hidden: new Set(), search }));
  expect(found("orders-1")).toEqual([events[0]]);
  expect(found("node 2")).toEqual([events[0], events[2]]);
  expect(matches(events[0]!, { hidden: new Set(["isr"]), search: "" })).toBe(false);
});

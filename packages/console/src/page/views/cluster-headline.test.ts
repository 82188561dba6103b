import { expect, test } from "vitest";
import type { Health, Overview } from "../../api.ts";
import { currentHealth, headlineOf } from "./cluster-headline.ts";

const HEALTHY: Overview = {
  clusterId: "harbour",
  controller: 1,
  nodes: [1, 2, 3].map((nodeId) => {
    return { nodeId, host: "127.0.0.1", port: 9092, rack: null, state: "online", leaderCount: 1, replicaCount: 3 };
  }),
  topicCount: 1,
  internalTopicCount: 0,
  partitions: { total: 3, inSync: 3, underReplicated: 0, underMinIsr: 0, offline: 0 },
  rates: { recordsInPerS: 0, bytesInPerS: 0, bytesOutPerS: 0 },
  clusterThroughput: { rates: { recordsInPerS: 0, bytesInPerS: 0, bytesOutPerS: 0 }, missingNodes: [] },
};
const withNode = (state: Overview["nodes"][number]["state"]) =>
  HEALTHY.nodes.map((node) => (node.nodeId === 2 ? { ...node, state } : node));
const partitions = (changes: Partial<Overview["partitions"]>) => ({
  ...HEALTHY,
  partitions: { ...HEALTHY.partitions, ...changes },
});

const health = (...findings: [kind: string, isProblem: boolean][]): Health => ({
  quorum: null,
  isQuorumLost: false,
  findings: findings.map(([kind, isProblem]) => ({ kind, isProblem, message: kind, advice: "", commands: [] })),
});

test("is green only if all nodes were checked and report no problem", () => {
  const checks = [undefined, health(["unknown", true]), health(["corruptJournal", true]), health(["throttle", false])];
  expect(checks.map((each) => headlineOf(HEALTHY, each).tone)).toEqual(["pending", "warn", "bad", "good"]);
});

test("is not green while the health check fails, whatever it reported before", () => {
  const toneAfter = (last?: Health, failure?: Error) => headlineOf(HEALTHY, currentHealth(last, failure)).tone;
  const before = [undefined, health(), health(["corruptJournal", true])];
  expect(before.map((last) => toneAfter(last, new Error("timed out")))).toEqual(["warn", "warn", "bad"]);
  expect(toneAfter(health())).toBe("good");
});

test("shows the most severe condition", () => {
  const lacking = { underReplicated: 2, underMinIsr: 1 };
  const cases: [Overview, string, string][] = [
    [HEALTHY, "good", "All partitions are in sync"],
    [{ ...HEALTHY, topicCount: 0 }, "good", "Ready for the first record"],
    [partitions({ underReplicated: 2 }), "warn", "2 partitions are under-replicated"],
    [{ ...partitions({ underReplicated: 2 }), nodes: withNode("fenced") }, "warn", "Node 2 is offline"],
    [{ ...partitions(lacking), nodes: withNode("fenced") }, "bad", "1 partition is under min ISR"],
    [{ ...partitions(lacking), nodes: withNode("diskFull") }, "bad", "Node 2: disk full"],
    [{ ...partitions(lacking), nodes: withNode("diskStalled") }, "bad", "Node 2: disk stalled"],
    [partitions({ ...lacking, offline: 1 }), "bad", "1 partition is offline"],
    [{ ...partitions({ offline: 1 }), controller: null }, "bad", "The cluster has no controller"],
  ];
  for (const [overview, tone, title] of cases) expect(headlineOf(overview, health())).toMatchObject({ tone, title });
  expect(headlineOf(partitions({ underReplicated: 2 }), health(["nodeBehind", true])).tone).toBe("warn");
});

test("warns that writes can time out without a controller", () => {
  expect(headlineOf({ ...HEALTHY, controller: null }, health()).description).toContain("writes can time out");
});

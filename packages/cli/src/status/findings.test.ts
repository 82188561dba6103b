import type { HealthReport } from "@chronik/client";
import { expect, test } from "vitest";
import type { NodeStatus } from "./cluster-status.ts";
import { assessSafety } from "./findings.ts";
import type { LogDirs } from "./log-dirs.ts";

const OLDER: LogDirs = { disk: null, isCordoned: false, sizes: new Map() };

function assess(voters: number[], ...responses: LogDirs[]) {
  const nodes = [1, 2, 3].map((nodeId) => ({
    nodeId,
    address: { host: `host${nodeId}`, port: 9092 },
    state: "up",
    role: voters.includes(nodeId) ? "voter" : "learner",
  }));
  return assessSafety(nodes as NodeStatus[], new Map(responses.map((each, at) => [at + 1, each])), ["-b", "a:1"]);
}

function reporting(metadataIndex: number, ...findings: Partial<HealthReport["findings"][number]>[]): LogDirs {
  const defaults = {
    kind: "throttle",
    isProblem: true,
    isLocal: false,
    topic: null,
    message: "",
    advice: "",
    commands: [],
  };
  const completed = findings.map((finding) => ({ ...defaults, ...finding }));
  return {
    ...OLDER,
    health: { metadataIndex, voters: [1, 2, 3], toleratedFailures: 1, findings: completed, backup: null },
  };
}

test("nodes that send no report are a note, so that a rolling upgrade can wait for a healthy cluster", () => {
  expect(assess([1, 2, 3], reporting(1), OLDER, OLDER).findings).toMatchObject([
    { isProblem: false, message: expect.stringMatching(/not checked on node 2, 3$/) },
  ]);
});

test("a single voter is a problem even if no node sends a report", () => {
  expect(assess([1], OLDER, OLDER, OLDER)).toMatchObject({
    quorum: { voters: [1], toleratedFailures: 0 },
    findings: [{ kind: "weakQuorum", isProblem: true }, { kind: "notChecked" }],
  });
});

test("Kafka brokers that share a host are one machine, which needs only one voter", () => {
  const nodes = [1, 2, 3].map((nodeId) => {
    const role = nodeId === 1 ? "leader" : "learner";
    return { nodeId, address: { host: "host1", port: 9091 + nodeId }, state: "up", role } as NodeStatus;
  });
  const { findings } = assessSafety(nodes, new Map(nodes.map(({ nodeId }) => [nodeId, OLDER])), []);
  expect(findings).toMatchObject([{ kind: "notChecked", isProblem: false }]);
});

test("takes local findings from every node, and the others from the most current one", () => {
  const stale = reporting(1, { message: "resolved" }, { message: "local", isLocal: true });
  const hidden = { kind: "outOfSync", message: "hidden" };
  const current = reporting(2, hidden, hidden, { kind: "outOfSync", topic: "visible", message: "visible" });
  expect(assess([1, 2, 3], stale, current).findings.map(({ message }) => message)).toEqual(["local", "hidden"]);
});

test("quotes commands for a shell, and directs them to the same cluster", () => {
  const commands = [{ args: ["log", "repair", "/my data;x"] }, { args: ["partitions", "cancel", "--", "-a"] }];
  expect(assess([1, 2, 3], reporting(1, { commands })).findings[0]!.commands).toEqual([
    "chronik log repair '/my data;x'",
    "chronik partitions cancel -b a:1 -- -a",
  ]);
});

test("a data directory that a node cannot read is a problem", () => {
  const { findings } = assess([1, 2, 3], { ...reporting(1), hasFailed: true });
  expect(findings).toMatchObject([{ kind: "failedDirectory", isProblem: true }]);
});

test.each([
  ["t-0", [], "chronik partitions cancel --dry-run t 0 -b a:1"],
  ["t-1", [], "chronik partitions cancel t 0 -b a:1"],
  ["t-0", [{ args: ["log", "repair", "--drop-corrupt"] }], "chronik partitions cancel t 0 -b a:1"],
])("suggests a cancellation only if no repair may need the copy: %s %j", (name, commands, expected) => {
  const corrupt = { kind: "corruptReplica", topic: "t", isLocal: true, commands };
  const stalled = {
    kind: "stalledMove",
    topic: "t",
    message: "the move of t-0 is stalled: node 3 is down",
    advice: "start node 3, or cancel the move",
    commands: [{ args: ["partitions", "cancel", "t", "0"] }],
  };
  const reports = [reporting(2, stalled), reporting(1, { ...corrupt, message: `the replica of ${name} on node 2` })];
  const { advice, commands: suggested } = assess([1, 2, 3], ...reports).findings[0]!;
  expect(suggested).toEqual([expected]);
  expect(advice === stalled.advice).toBe(!expected.includes("--dry-run"));
});

import { expect, it } from "vitest";
import type { Finding } from "../finding.ts";
import { createTopic, TestCluster } from "../metadata/testing/cluster.ts";
import { checkSchedule, checkScheduleSources } from "./findings.ts";

function oneNode(): TestCluster {
  const cluster = new TestCluster();
  cluster.register(1);
  return cluster;
}

/** The problems as `kind: command; command`. */
function problems(findings: Iterable<Finding>): string[] {
  return [...findings]
    .filter(({ isProblem }) => isProblem)
    .map(({ kind, commands }) => `${kind}: ${commands.map(({ args }) => args.join(" ")).join("; ")}`);
}

it("reports a schedule topic that is more than 30 s late, or cannot deliver", () => {
  const cluster = oneNode();
  const schedule = { topic: "t.scheduled", target: "t", lateMs: 30_000, problem: null };
  expect(problems(checkSchedule(schedule, cluster.image))).toEqual([]);
  for (const change of [{ lateMs: 30_001 }, { problem: "topic t does not exist" }]) {
    expect(problems(checkSchedule({ ...schedule, ...change }, cluster.image))).toEqual([
      "lateSchedule: topics create --config chronik.schedule.source=t.scheduled t",
    ]);
  }
});

it("advises restoring a missing target if there is a backup, and reports no problem during the restore", () => {
  const cluster = oneNode();
  const schedule = { topic: "t.scheduled", target: "t", lateMs: 60_000, problem: "topic t does not exist" };
  const backedUp = { ...cluster.image, backupHead: "point" };
  expect(problems(checkSchedule(schedule, backedUp))).toEqual(["lateSchedule: restore --topic t"]);
  cluster.do(createTopic({ name: "t", assignments: [[1]] }));
  const [target] = cluster.image.topics.values();
  const topics = cluster.image.topics.with(target!.topicId, { ...target!, restore: "{}" });
  const restoring = { ...schedule, problem: "topic t is being restored" };
  expect(problems(checkSchedule(restoring, { ...cluster.image, topics }))).toEqual([]);
});

it("reports an ordinary topic in the place of a schedule topic", () => {
  const cluster = oneNode();
  cluster.do(createTopic({ assignments: [[1]], configs: [{ name: "chronik.schedule.source", value: "later" }] }));
  expect(problems(checkScheduleSources(cluster.image))).toEqual([]);
  cluster.do(createTopic({ name: "later", topicId: "7".repeat(32), assignments: [[1]] }));
  expect(problems(checkScheduleSources(cluster.image))).toEqual(["lateSchedule: "]);
});

it("does not advise to delete the schedule topic of another target", () => {
  const cluster = oneNode();
  cluster.do(createTopic({ assignments: [[1]], configs: [{ name: "chronik.schedule.source", value: "later" }] }));
  const configs = [
    { name: "chronik.schedule.target", value: "other" },
    { name: "cleanup.policy", value: "compact" },
  ];
  cluster.do(createTopic({ name: "later", topicId: "7".repeat(32), assignments: [[1]], configs }));
  expect(problems(checkScheduleSources(cluster.image))).toEqual([
    "lateSchedule: configs delete --topic orders chronik.schedule.source",
  ]);
});

import { expect, it } from "vitest";
import { rolling } from "../scenario/rolling.ts";
import type { NodeCommand, PortableScenario } from "../scenario/scenario.ts";
import { soak } from "../scenario/soak.ts";
import { stoppedLeader } from "../scenario/stopped-leader.ts";
import type { ClusterFile } from "./cluster-file.ts";
import { formatPlan } from "./plan.ts";

const COMMANDS: readonly NodeCommand[] = ["kill", "stop", "start", "pause", "resume"];
const SOAK = soak({ kills: 1, seed: 1 });

function planOf(scenario: PortableScenario, names: readonly NodeCommand[] = COMMANDS): string {
  const nodeIds = [1, 2, 3];
  const commands = Object.fromEntries(names.map((name) => [name, [name]]));
  const file = { nodes: new Map(nodeIds.map((id) => [id, commands])), prefix: "p-", directory: "." };
  const addresses = new Map(nodeIds.map((id) => [id, { host: "127.0.0.1", port: id }]));
  const cluster = { clusterId: "first", addresses, topicCount: 1 };
  return formatPlan(scenario, { file: file as unknown as ClusterFile, cluster, runs: 1 });
}

it("quotes the cluster id, and names the scenario as it is typed", () => {
  expect(planOf(stoppedLeader)).toMatch(/^The cluster "first" has 3 brokers and 1 topic.\nfailover --stop suspends/);
});

it("warns that soak loses the records of other clients, and may exceed its number of kills", () => {
  expect(planOf(SOAK)).toContain("OTHER CLIENTS LOSE RECORDS that they produce with acks=0");
  expect(planOf(SOAK)).toContain("for at least 1 kill.");
});

it("announces a trial of every fault that the file has, unless the scenario is its own trial", () => {
  expect(planOf(SOAK)).toContain("undoes each: kill, stop, pause.");
  expect(planOf(SOAK, [...COMMANDS, "disconnect", "reconnect"])).toContain("kill, stop, pause, disconnect.");
  expect(planOf(rolling({ rounds: 1 }) as PortableScenario)).not.toContain("Before that");
});

it("warns of offline partitions, and of a repeated start if the scenario starts nodes", () => {
  expect(planOf(SOAK)).toContain("Partitions with one replica are offline");
  expect(planOf(SOAK)).toContain("start must do nothing if the broker is already running");
  expect(planOf(stoppedLeader)).not.toContain("repeats start");
});

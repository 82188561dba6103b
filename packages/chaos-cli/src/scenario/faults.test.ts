import { SeededRandom } from "@chronik/testkit";
import { describe, expect, it } from "vitest";
import type { Cluster } from "../cluster.ts";
import { chooseFault, FAULTS } from "./faults.ts";

/** Records the actions on nodes. A start either completes immediately or hangs until the node is killed. */
class FakeCluster {
  readonly nodeIds = [1, 2, 3];
  readonly done: string[] = [];
  readonly down = new Set<number>();
  unclean: string[] = [];
  readonly external = {
    network: {
      disconnect: async (nodeId: number) => void this.down.add(nodeId),
      reconnect: async (nodeId: number) => void this.down.delete(nodeId),
    },
  };

  async start(nodeIds: readonly number[]): Promise<void> {
    this.done.push(`start ${nodeIds}`);
    for (const nodeId of nodeIds) this.down.delete(nodeId);
  }

  async kill(nodeIds: readonly number[]): Promise<void> {
    this.done.push(`kill ${nodeIds}`);
    for (const nodeId of nodeIds) this.down.add(nodeId);
  }

  async stop(nodeIds: readonly number[]): Promise<string[]> {
    this.done.push(`stop ${nodeIds}`);
    for (const nodeId of nodeIds) this.down.add(nodeId);
    return this.unclean;
  }

  pause(nodeId: number): void {
    this.done.push(`pause ${nodeId}`);
    this.down.add(nodeId);
  }

  resume(nodeId: number): void {
    this.done.push(`resume ${nodeId}`);
    this.down.delete(nodeId);
  }
}

function inject(name: string, cluster = new FakeCluster()) {
  const fault = FAULTS.find((each) => each.name === name)!;
  const random = new SeededRandom(5);
  const target = { topic: "t", partition: 0, leader: 2, replicas: [1, 2, 3] };
  const context = { cluster: cluster as unknown as Cluster, random, ...target, sessionMs: 0, sleep: async () => {} };
  return { cluster, killed: fault.inject(context) };
}

describe("a fault", () => {
  it.each([
    ["kill -9 of a leader", ["kill 2", "start 2"]],
    ["kill -9 of both followers", ["kill 1,3", "start 1,3"]],
    ["kill -9 of all three", ["kill 1,2,3", "start 1,2,3"]],
  ])("%s performs its actions and counts its kills", async (name, done) => {
    const { cluster, killed } = inject(name);
    expect(await killed).toBe(done[0]!.split(",").length);
    expect(cluster.done).toEqual(done);
  });

  it.each(FAULTS.map(({ name }) => name))("%s leaves every node running", async (name) => {
    const { cluster, killed } = inject(name);
    expect(await killed).toBe(
      cluster.done.filter((each) => each.startsWith("kill")).flatMap((each) => each.split(",")).length,
    );
    expect([...cluster.down]).toEqual([]);
  });

  it("lets suspended followers take over before their killed leader returns", async () => {
    const { cluster, killed } = inject("kill -9 of a leader whose followers are suspended");
    await killed;
    expect(cluster.done).toEqual(["pause 1", "pause 3", "kill 2", "resume 1", "resume 3", "start 2"]);
  });

  it("fails if a node does not stop cleanly", async () => {
    const cluster = new FakeCluster();
    cluster.unclean = ["node 1 (exit code 1)"];
    await expect(inject("graceful restart", cluster).killed).rejects.toThrow(
      "did not stop cleanly: node 1 (exit code 1)",
    );
  });
});

it("every fault is chosen according to its weight, and deterministically for a seed", () => {
  const choose = (seed: number) => {
    const random = new SeededRandom(seed);
    return Array.from({ length: 500 }, () => chooseFault(random, FAULTS).name);
  };
  const chosen = choose(1);
  expect(new Set(chosen)).toEqual(new Set(FAULTS.map(({ name }) => name)));
  const count = (name: string) => chosen.filter((each) => each === name).length;
  expect(count("kill -9 of a leader")).toBeGreaterThan(count("restart loop"));
  expect(choose(1)).toEqual(chosen);
});

it.each([undefined, {}, { network: {} }])("seed 2 starts with the fault that the guide promises (%j)", (external) => {
  const faults = FAULTS.filter((fault) => fault.isPossible?.({ external } as Cluster) ?? true);
  expect(chooseFault(new SeededRandom(2), faults).name).toBe("kill -9 of a leader whose followers are suspended");
});

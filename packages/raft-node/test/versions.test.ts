import { expect, test } from "vitest";
import type { ApplyContext, RaftNodeError, SnapshotContext } from "../src/index.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

test(
  "the leader names a member whose absence holds back the version",
  simulated(async () => {
    let version = 1;
    const { cluster } = await start({ machine: () => Object.assign(new Journal(), { version }) });
    version = 2;
    const warnings: string[] = [];
    for (const id of [1, 2, 3]) cluster.kill(id);
    for (const id of [1, 2]) cluster.start(id).on("warning", ({ message }) => warnings.push(message));
    await sleep(8000);
    expect(warnings).toEqual([expect.stringContaining("while node 3 at node-3:7000 is missing")]);
  }),
);

/** Keeps the version under which each command was applied. Its records say in which version they were written. */
class Versioned {
  readonly version: number;
  applied: number[] = [];

  constructor(version: number) {
    this.version = version;
  }

  apply(_: unknown, { version }: ApplyContext) {
    this.applied.push(version);
    return version;
  }

  snapshot({ version }: SnapshotContext): unknown {
    return [[version, this.applied]];
  }

  async restore(records: AsyncIterable<[number, number[]]>, { version }: SnapshotContext) {
    for await (const [written, applied] of records) {
      expect(version).toBe(written);
      this.applied = applied;
    }
  }
}

/** Reads the version too late for the node to know that it does. */
class Late extends Versioned {
  override snapshot(context: SnapshotContext) {
    const applied = [...this.applied];
    return () => [[context.version, applied]];
  }
}

async function startGroup(first = 1, Machine = Versioned) {
  const versions = new Map<number, number>();
  const { cluster } = await start({ machine: (id) => new Machine(versions.get(id) ?? first) });
  const deploy = (id: number, version: number) => {
    if (id <= 3) cluster.kill(id);
    versions.set(id, version);
    return cluster.start(id);
  };
  /** Resolves to the error with which the node stops. */
  const deployOutdated = (id: number, version: number) =>
    new Promise<RaftNodeError>((resolve) => deploy(id, version).on("error", resolve));
  const versionInEffect = () => sleep(1000).then(() => cluster.node(1).submit(null));
  return { cluster, deploy, deployOutdated, versionInEffect };
}

test(
  "the version rises once every member supports it, and only to what all of them support",
  simulated(async () => {
    const { cluster, deploy, versionInEffect } = await startGroup();
    deploy(1, 3);
    deploy(2, 3);
    expect(await versionInEffect()).toBe(1);
    const { version, members } = cluster.node(3).status();
    expect([version, members.map((member) => member.version)]).toEqual([1, [3, 3, 1]]);

    await cluster.node(2).snapshot();
    deploy(2, 1);
    deploy(3, 2);
    expect(await versionInEffect()).toBe(1);
    deploy(2, 2);
    cluster.kill(3);
    expect(await versionInEffect()).toBe(1);
    deploy(3, 2);
    expect(await versionInEffect()).toBe(2);

    for (const id of [1, 2, 3]) deploy(id, 3);
    expect(await versionInEffect()).toBe(3);
    await cluster.settle();
    for (const id of [1, 2, 3]) expect(cluster.machine(id).applied).toEqual([1, 1, 1, 2, 3]);
  }),
);

test.each([
  ["its log", "the group has moved to version 2"],
  ["its snapshot", "a snapshot was written by version 2"],
])("a node that is rolled back too late stops at %s, and continues with the newer code", (where, message) =>
  simulated(async () => {
    const { cluster, deploy, deployOutdated, versionInEffect } = await startGroup();
    for (const id of [1, 2, 3]) deploy(id, 2);
    expect(await versionInEffect()).toBe(2);
    await cluster.settle();
    if (where === "its snapshot") await cluster.node(3).snapshot();
    expect(await deployOutdated(3, 1)).toMatchObject({
      code: "machineOutdated",
      message: expect.stringContaining(message),
    });
    expect(cluster.machine(3).applied).toEqual([]);
    expect(await deploy(3, 2).submit(null)).toBe(2);
  })(),
);

test.each([
  ["restores a snapshot in the version in effect", Versioned, "follower"],
  ["does not restore a snapshot in a newer format", Late, "failed"],
])("an old node %s", (_, Machine, state) =>
  simulated(async () => {
    const { cluster, deploy } = await startGroup(1, Machine);
    cluster.kill(3);
    for (const id of [1, 2]) deploy(id, 2);
    await sleep(1000);
    await cluster.node(1).submit(null);
    await cluster.settle();
    for (const id of [1, 2]) await cluster.node(id).snapshot();
    const node = deploy(3, 1).on("error", () => {});
    await sleep(2000);
    expect([node.status().state, cluster.machine(3).applied]).toEqual([state, state === "failed" ? [] : [1]]);
    expect(node.status().snapshotBytesReceived).toBeGreaterThan(0);
  })(),
);

test(
  "a new group starts with its own version, and rejects an older node",
  simulated(async () => {
    const { cluster, deploy } = await startGroup(4);
    expect(await cluster.node(2).submit(null)).toBe(4);
    deploy(4, 3);
    await expect(cluster.node(2).add(4, cluster.address(4))).rejects.toThrow("has version 3 of the state machine");
    expect(cluster.node(2).status().members).toHaveLength(3);
  }),
);

test.each([0, 1.5, "2.0.1"])("the version %j is rejected", async (version) => {
  await expect(startGroup(version as number)).rejects.toThrow("the version of the machine must be an integer");
});

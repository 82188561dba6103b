/**
 * Clusters whose metadata is from before the previous release. The old release is this code with lower levels; the
 * upgrade lane does the same with the real releases.
 */
import { recoverQuorum, storedNodes } from "@chronik/broker/recovery";
import { errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { SMALL_STORAGE } from "@chronik/simulator/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it, vi } from "vitest";
import * as levels from "../../../broker/src/metadata/feature-level.ts";
import { OLD_LEVELS } from "../../../broker/src/metadata/testing/old-levels.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const { LEVELS, FEATURE_LEVEL } = levels;

/** Nodes advertise the level with which they were started. */
function asRelease(level: number, work: () => void): void {
  const mocks = [
    vi.spyOn(levels, "FEATURE_LEVEL", "get").mockReturnValue(level),
    vi.spyOn(levels, "LEVELS", "get").mockReturnValue({ ...LEVELS, oldest: level as typeof LEVELS.oldest }),
  ];
  work();
  for (const mock of mocks) mock.mockRestore();
}

/** Three killed nodes of an old release that held its level. */
function oldCluster({ seed = 1, level = OLD_LEVELS.queues as number, raftSnapshotEntries = 10_000 } = {}) {
  const knobs = { nodeCount: 3, storage: { ...SMALL_STORAGE, raftSnapshotEntries } };
  const world = new TestCluster({ seed, knobs, keepTrace: true });
  const { cluster } = world;
  const client = new TestClient(world);
  asRelease(level, () => {
    world.startAll();
    client.createTopic("t");
    client.produceAcked("t", ["a"]);
    const configs = [{ name: "feature.level.hold", configOperation: 0, value: "true" }];
    const resources = [{ resourceType: 4, resourceName: "", configs }];
    expect(client.request(1, incrementalAlterConfigs, { resources })!.responses[0]!.errorCode).toBe(errorCodes.NONE);
    for (const id of cluster.ids) cluster.machine(id).kill();
  });
  const start = (...ids: number[]) => {
    for (const id of ids) cluster.machine(id).start();
  };
  const levelOf = (id: number) => cluster.node(id)!.status()!.featureLevel;
  const expectServing = (...ids: number[]) => {
    world.until(() => ids.every((id) => cluster.readyNodes.includes(id)));
    world.queue.runFor(10_000);
    expect(ids.map(levelOf)).toEqual(ids.map(() => LEVELS.oldest));
    expect(world.fatal).toEqual([]);
  };
  return { world, cluster, client, start, levelOf, expectServing };
}

it.each([
  { level: OLD_LEVELS.keepsCopies, raftSnapshotEntries: 10_000 },
  { level: OLD_LEVELS.shareGroups, raftSnapshotEntries: 3 },
  { level: OLD_LEVELS.queues, raftSnapshotEntries: 10_000 },
])("a majority migrates a cluster at level $level, and the third node can follow later", (options) => {
  const { client, start, expectServing } = oldCluster(options);
  start(1, 2);
  expectServing(1, 2);
  client.produceAcked("t", ["b"]);
  start(3);
  expectServing(1, 2, 3);
  expect(client.consume("t")).toEqual(["a", "b"]);
});

it("a node of the old release does not count toward that majority", () => {
  const { world, cluster, start, levelOf, expectServing } = oldCluster();
  start(1);
  asRelease(OLD_LEVELS.queues, () => start(3));
  world.queue.runFor(30_000);
  expect([cluster.readyNodes, levelOf(1)]).toEqual([[], OLD_LEVELS.queues]);
  expect(JSON.stringify(world.trace.lines())).toContain("is ignored; a rolling upgrade needs");
  start(2);
  expectServing(1, 2);
  expect(cluster.readyNodes).toEqual([1, 2]);
});

it.each([1, 2, 3, 4, 5, 6])("the migration survives a crash of any node (seed %i)", (seed) => {
  const { world, cluster, client, start, expectServing } = oldCluster({ seed });
  start(1, 2, 3);
  // One node has then appended the entry that raises the level, or is about to.
  const leader = () => cluster.ids.find((id) => cluster.node(id)?.status()?.raft.role === "leader");
  world.until(() => leader() !== undefined);
  const crashing = leader()!;
  world.queue.runFor(2 * seed);
  cluster.machine(crashing).kill();
  start(crashing);
  expectServing(1, 2, 3);
  expect(client.consume("t")).toEqual(["a"]);
});

it("a quorum recovery leaves old metadata readable for its release, and the survivor migrates it", () => {
  const { cluster, start, expectServing } = oldCluster();
  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = cluster.machine(1).disk.fork(scheduler);
  const { defer, timers } = scheduler;
  const done = vi.fn();
  recoverQuorum({ disk, dataDir: "/data", nodeId: 1, incarnation: "f".repeat(32), defer, timers }, done);
  scheduler.drain();
  expect(done).toHaveBeenCalledWith(null);
  asRelease(OLD_LEVELS.queues, () => expect(storedNodes(disk, "/data").toSorted()).toEqual([1, 2, 3]));
  cluster.machine(1).rollBackTo({ disk });
  start(1);
  expectServing(1);
});

it("a new cluster starts at the highest level", () => {
  const world = new TestCluster({ seed: 1, knobs: { nodeCount: 3 } });
  world.startAll();
  expect(world.cluster.node(1)!.status()!.featureLevel).toBe(FEATURE_LEVEL);
});

import { createTopics, errorCodes } from "@chronik/kafka-protocol";
import { SMALL_STORAGE } from "@chronik/simulator/internal";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "first-topic";
const VALUES = ["one", "two", "three"];
const META = "/data/meta.properties";

function setup({ nodeCount = 1, intervalMs = 500, raftSnapshotEntries = 10_000 } = {}) {
  const scrubber = { stepBytes: 1024, bytesPerSecond: 1024 * 1024, intervalMs };
  const storage = { ...SMALL_STORAGE, raftSnapshotEntries };
  const world = new TestCluster({ seed: 1, knobs: { nodeCount, storage, broker: { scrubber } } });
  const machine = world.cluster.machine(1);
  world.startAll();
  const meta = () => Buffer.from(machine.disk.contents(META)).toString();
  const metaText = meta();
  const client = new TestClient(world);
  const create = (name: string) => {
    const topics = [{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
    expect(client.request(1, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
  };
  create(TOPIC);
  for (const value of VALUES) client.produceAcked(TOPIC, [value]);
  return {
    world,
    machine,
    create,
    scrubber: () => world.cluster.inspect(1)!.maintenance.scrubber!,
    /** Flips a bit in `meta.properties`, or in the topic's name in every file below a path. */
    corrupt(prefix: string, node = 1): void {
      const target = world.cluster.machine(node);
      const positions = [...target.disk.files()]
        .map(([path, bytes]) => ({ path, at: Buffer.from(bytes).indexOf(prefix === META ? metaText : TOPIC) }))
        .filter(({ path, at }) => path.startsWith(prefix) && at >= 0);
      expect(positions).not.toEqual([]);
      for (const { path, at } of positions) target.rot(path, at);
    },
    expectIntactStart(): void {
      world.until(() => !machine.isUp);
      machine.start();
      world.until(() => world.cluster.readyNodes.includes(1) || world.fatal.length > 0);
      expect(world.fatal).toEqual([]);
      expect([client.consume(TOPIC), meta()]).toEqual([VALUES, metaText]);
    },
  };
}

describe.each([
  ["the journal", "/data/journal/", {}],
  ["the metadata log", "/data/raft/", {}],
  ["the metadata snapshot", "/data/raft/", { raftSnapshotEntries: 1 }],
  ["meta.properties", META, {}],
])("corruption in %s", (_, prefix, options) => {
  it("is rewritten at once, so that a single node survives a power failure", () => {
    const { world, machine, scrubber, corrupt, expectIntactStart } = setup(options);
    corrupt(prefix);
    world.until(() => scrubber().findings.length === 1);
    expect(scrubber().findings[0]!.file).toContain(prefix);
    world.until(() => scrubber().findings.length === 0);
    expect(scrubber().totals.repairs).toBe(1);
    machine.powerCut();
    expectIntactStart();
  });

  it("is rewritten by a clean shutdown before the scrubber has found it", () => {
    const { machine, scrubber, corrupt, expectIntactStart } = setup({ ...options, intervalMs: 3_600_000 });
    corrupt(prefix);
    expect(scrubber().totals.corruptions).toBe(0);
    machine.terminate();
    expectIntactStart();
  });
});

it("keeps reporting a corrupt checkpoint until a retry has rewritten it", () => {
  const { world, machine, scrubber, corrupt, expectIntactStart } = setup();
  world.cluster.node(1)!.checkpoint(() => {});
  world.queue.runFor(100);
  const lift = machine.injectDiskFault({ on: "rename", path: "checkpoint.next", code: "EIO", times: 100 });
  corrupt("/data/checkpoint");
  world.queue.runFor(5000);
  expect(scrubber().findings).toEqual([{ kind: "journal", file: "/data/checkpoint" }]);
  lift();
  world.until(() => scrubber().findings.length === 0);
  machine.powerCut();
  expectIntactStart();
});

it("sends a follower an intact snapshot although the stored ones are corrupt", () => {
  const { world, create, corrupt } = setup({ nodeCount: 3, intervalMs: 3_600_000, raftSnapshotEntries: 1 });
  world.cluster.machine(3).kill();
  world.queue.runFor(2000);
  for (const name of ["a", "b", "c"]) create(name);
  world.queue.runFor(100);
  const { raftLog } = world.cluster.inspect(1)!.storage;
  for (const node of [1, 2]) corrupt("/data/raft/", node);
  const missed = raftLog.snapshot()!.index;
  world.cluster.machine(3).start();
  world.until(() => world.cluster.readyNodes.includes(3));
  const assembly = world.cluster.inspect(3)!;
  const { metadata } = assembly.log;
  const received = assembly.storage.raftLog;
  expect(received.firstIndex()).toBeGreaterThan(missed);
  expect([...metadata.image.topicIdByName.keys()].sort()).toEqual(["a", "b", "c", TOPIC]);
});

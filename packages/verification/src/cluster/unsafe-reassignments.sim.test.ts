/** @module-tag long */

import { alterPartitionReassignments, createTopics } from "@chronik/kafka-protocol";
import { expect, it, vi } from "vitest";
import { corruptibleCluster, PAUSED, TOPIC, VALUES } from "./testing/corruptible-cluster.ts";

type Cluster = ReturnType<typeof corruptibleCluster>;

/** Cancels the move through a node that has no replica, and returns the error message. */
function cancel(cluster: Cluster): string | null {
  return change(cluster, null);
}

function change({ client }: Cluster, replicas: number[] | null, { node = 3, timeoutMs = 5000 } = {}): string | null {
  const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, replicas }] }];
  const response = client.request(node, alterPartitionReassignments, { topics, timeoutMs })!;
  return response.responses[0]!.partitions[0]!.errorMessage;
}

/** Starts to move the only replica from node 1 to node 2, which stalls at the corrupt record 12. */
function stalledMove(options = {}): Cluster {
  const cluster = corruptibleCluster([1], { minInsyncReplicas: 1, ...options });
  cluster.corrupt(1, 12);
  cluster.move([2]);
  cluster.world.queue.runFor(10_000);
  expect(cluster.scrubberOf(1).findings).toMatchObject([{ offset: 12, isOnlyCopy: true }]);
  return cluster;
}

it("a move that stalls at a record that no replica has can be canceled", () => {
  expect(cancel(stalledMove())).toBeNull();
});

it("a cancellation keeps the only copy of a second corrupt range, although the first is beyond repair", () => {
  const cluster = stalledMove();
  cluster.lose(1, 2);
  cluster.world.queue.runFor(10_000);
  expect(cancel(cluster)).toMatch(/node 1 is unreadable .* node 2, .* only intact copy/);
  expect(cluster.world.replica(2, TOPIC)?.logEndOffset).toBe(12);
});

it("a move to a node that is down can be canceled", () => {
  const cluster = corruptibleCluster([1], { minInsyncReplicas: 1, ...PAUSED });
  cluster.machine(2).kill();
  cluster.world.queue.runFor(10_000);
  cluster.move([2]);
  expect(cancel(cluster)).toBeNull();
  expect(cluster.client.consume(TOPIC)).toEqual(VALUES);
});

it.each([1, 2, 3])(
  "a removal through node %i finds corruption in the last replica while it can be repaired",
  (node) => {
    const cluster = corruptibleCluster([1, 2], { minInsyncReplicas: 1, ...PAUSED });
    for (const record of [2, 17]) cluster.corrupt(2, record);
    if (change(cluster, [2], { node }) !== null) {
      cluster.world.queue.runFor(2000);
      expect(change(cluster, [2], { node })).toBeNull();
    }
    cluster.untilRepaired([2]);
  },
);

it("a cancellation finds further corruption in a source that is known to be corrupt", () => {
  const cluster = stalledMove(PAUSED);
  cluster.corrupt(1, 2);
  cancel(cluster);
  cluster.world.queue.runFor(2000);
  expect(cluster.scrubberOf(1).totals.repairs).toBe(1);
});

/** Starts to remove a replica. Verifying the others takes several seconds. */
function slowRemoval(target: number[], prepare: (cluster: Cluster) => void = () => {}): Cluster {
  const scrubber = { ...PAUSED.scrubber, stepBytes: 1 };
  const cluster = corruptibleCluster([1, ...target], { minInsyncReplicas: 1, scrubber });
  prepare(cluster);
  expect(change(cluster, target, { timeoutMs: 300 })).toBeNull();
  expect(replicasOf(cluster)).toEqual([...target, 1]);
  return cluster;
}

function replicasOf({ world }: Cluster) {
  return [...world.cluster.inspect(3)!.log.metadata.image.topics.values()][0]!.partitions[0]!.replicas;
}

it.each([[[2]], [[2, 3]]])("a removal outlasts its request until a replica of %j is verified", (target) => {
  const cluster = slowRemoval(target, ({ corrupt }) => {
    for (const node of target) corrupt(node, 19);
  });
  cluster.world.queue.runFor(60_000);
  expect(replicasOf(cluster)).toEqual(target);
  cluster.untilRepaired(target);
});

it("a removal continues after a crash of the replica that is being verified", () => {
  const cluster = slowRemoval([2]);
  cluster.machine(2).kill();
  cluster.world.queue.runFor(20_000);
  expect(replicasOf(cluster)).toEqual([2, 1]);
  cluster.machine(2).start();
  cluster.world.queue.runFor(30_000);
  expect(replicasOf(cluster)).toEqual([2]);
});

it("a verification keeps its progress while another remaining replica restarts", () => {
  const { world, machine, scrubberOf } = slowRemoval([2, 3]);
  const scrubLog = vi.spyOn(world.cluster.inspect(2)!.storage.wal!.scrubber, "scrubLog");
  machine(3).kill();
  machine(3).start();
  world.queue.runFor(30_000);
  expect(scrubLog.mock.calls.filter(([, { from }]) => from?.offset === 0)).toEqual([]);
  expect([world.replica(1, TOPIC), scrubberOf(2).findings]).toEqual([undefined, []]);
});

it("logs that cannot be read do not keep others from being verified", () => {
  const cluster = corruptibleCluster([1, 2], { minInsyncReplicas: 1, ...PAUSED });
  const { client, world } = cluster;
  const partitions = Array.from({ length: 9 }, (_, partitionIndex) => ({ partitionIndex, replicas: [2] }));
  const assignments = partitions.map(({ partitionIndex }) => ({ partitionIndex, brokerIds: [1, 2] }));
  const topics = [{ name: "many", numPartitions: -1, replicationFactor: -1, assignments }];
  client.request(1, createTopics, { topics, timeoutMs: 5000 });
  const assembly = world.cluster.inspect(2)!;
  const { wal } = assembly.storage;
  const { metadata } = assembly.log;
  const scrubLog = wal!.scrubber.scrubLog.bind(wal!.scrubber);
  vi.spyOn(wal!.scrubber, "scrubLog").mockImplementation((key, options) => {
    if (key.partition < 8) throw new Error("permission denied");
    return scrubLog(key, options);
  });
  client.request(1, alterPartitionReassignments, { topics: [{ name: "many", partitions }], timeoutMs: 5000 });
  const many = [...metadata.image.topics.values()].find(({ name }) => name === "many")!;
  expect(many.partitions.map(({ replicas }) => replicas.length)).toEqual([...Array(8).fill(2), 1]);
});

it("canceling a removal keeps all replicas and ends the verification", () => {
  const cluster = slowRemoval([2]);
  expect(cancel(cluster)).toBeNull();
  cluster.world.queue.runFor(30_000);
  expect(replicasOf(cluster)).toEqual([2, 1]);
  expect(cluster.scrubberOf(2).totals.readBytes).toBeLessThan(100);
});

it("a removal stalls while the only intact copy is on a node that is down", () => {
  const cluster = slowRemoval([2], ({ corrupt }) => corrupt(2, 12));
  const stalls = () =>
    [...cluster.world.cluster.inspect(2)!.health.checks!.findings()].filter((each) => each?.kind === "stalledMove");
  cluster.machine(1).kill();
  cluster.world.queue.runFor(100_000);
  expect(stalls()).toMatchObject([{ message: expect.stringContaining("node 2 cannot verify its replica") }]);
  cluster.machine(1).start();
  cluster.world.queue.runFor(60_000);
  expect([replicasOf(cluster), stalls()]).toEqual([[2], []]);
  cluster.untilRepaired([2]);
});

it("a removal from a small log is complete when it is acknowledged", () => {
  const cluster = corruptibleCluster([1, 2], { minInsyncReplicas: 1, ...PAUSED });
  expect([change(cluster, [2]), replicasOf(cluster)]).toEqual([null, [2]]);
});

it("a verification that fails is repeated before the other replica is removed", () => {
  const cluster = corruptibleCluster([1, 2], { minInsyncReplicas: 1, ...PAUSED });
  cluster.corrupt(2, 2);
  vi.spyOn(cluster.world.cluster.inspect(2)!.storage.wal!.scrubber, "scrubLog").mockImplementationOnce(() => {
    throw new Error("too many open files");
  });
  change(cluster, [2]);
  cluster.world.queue.runFor(1000);
  expect(cluster.scrubberOf(2).totals.repairs).toBe(1);
});

it("a cancellation waits only a second for a verification, because the move keeps running", () => {
  const cluster = corruptibleCluster([1], { minInsyncReplicas: 1, scrubber: { ...PAUSED.scrubber, stepBytes: 1 } });
  cluster.machine(2).kill();
  cluster.world.queue.runFor(10_000);
  cluster.move([2]);
  expect(change(cluster, null, { timeoutMs: 30_000 })).toBeNull();
  // The verification reads 256 steps per second.
  expect(cluster.scrubberOf(1).totals.readBytes).toBeLessThan(300);
});

it("a node that is still starting does not end the verification of its replica", () => {
  const { world, machine, scrubberOf } = corruptibleCluster([1, 2], PAUSED);
  const { key } = world.cluster.inspect(2)!.services.replicas!.all()[0]!;
  machine(2).kill();
  machine(2).start();
  world.until(() => Boolean(world.cluster.inspect(2)?.maintenance.scrubber));
  expect(world.cluster.readyNodes).not.toContain(2);
  const done = vi.fn();
  scrubberOf(2).conditions.verify(2, key, done);
  expect(done.mock.calls).toEqual([["pending"]]);
});

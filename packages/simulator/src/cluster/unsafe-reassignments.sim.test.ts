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

it("a removal does not time out if the last replica takes too long to verify", () => {
  const scrubber = { ...PAUSED.scrubber, stepBytes: 1 };
  const cluster = corruptibleCluster([1, 2], { minInsyncReplicas: 1, scrubber });
  expect(change(cluster, [2], { timeoutMs: 1000 })).toBeNull();
  cluster.world.queue.runFor(5000);
  expect(cluster.scrubberOf(2).totals.readBytes).toBeLessThan(500);
});

it("a verification that fails is repeated before the other replica is removed", () => {
  const cluster = corruptibleCluster([1, 2], { minInsyncReplicas: 1, ...PAUSED });
  cluster.corrupt(2, 2);
  vi.spyOn(cluster.world.cluster.inspect(2)!.wal!, "scrubLog").mockImplementationOnce(() => {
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

it("a replica that is not verified in time is not trusted if its node has found corruption", () => {
  const { world, client, corrupt, setRate } = corruptibleCluster([1, 2], { minInsyncReplicas: 1, ...PAUSED });
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const large = { name: "large", numPartitions: -1, replicationFactor: -1, assignments };
  client.request(1, createTopics, { topics: [large], timeoutMs: 5000 });
  for (let count = 0; count < 100; count++) client.produceAcked("large", ["x".repeat(400)]);
  world.queue.runFor(300);
  corrupt(2, 2);
  const topics = ["large", TOPIC].map((name) => ({ name, partitions: [{ partitionIndex: 0, replicas: [2] }] }));
  const reduce = () => client.request(3, alterPartitionReassignments, { topics, timeoutMs: 300 })!.responses[0]!;
  for (const _ of ["first attempt", "retry"]) {
    expect(reduce().partitions[0]!.errorMessage).toContain("has not verified this replica in time");
  }
  setRate("65536");
  world.queue.runFor(10_000);
  expect(reduce().partitions[0]!.errorMessage).toBeNull();
});

it("a node that is still starting does not end the verification of its replica", () => {
  const { world, machine, scrubberOf } = corruptibleCluster([1, 2], PAUSED);
  const { key } = world.cluster.inspect(2)!.replicas!.all()[0]!;
  machine(2).kill();
  machine(2).start();
  world.until(() => Boolean(world.cluster.inspect(2)?.scrubber));
  expect(world.cluster.readyNodes).not.toContain(2);
  const done = vi.fn();
  scrubberOf(2).conditions.verify(2, key, done);
  expect(done.mock.calls).toEqual([["pending"]]);
});

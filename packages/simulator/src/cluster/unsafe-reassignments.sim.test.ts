import { alterPartitionReassignments } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { corruptibleCluster, PAUSED, TOPIC, VALUES } from "./testing/corruptible-cluster.ts";

type Cluster = ReturnType<typeof corruptibleCluster>;

/** Cancels the move through a node that has no replica, and returns the error message. */
function cancel({ client }: Cluster): string | null {
  const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, replicas: null }] }];
  const response = client.request(3, alterPartitionReassignments, { topics, timeoutMs: 5000 })!;
  return response.responses[0]!.partitions[0]!.errorMessage;
}

/** Starts to move the only replica from node 1 to node 2, which stalls at the corrupt record 12. */
function stalledMove(): Cluster {
  const cluster = corruptibleCluster([1], { minInsyncReplicas: 1 });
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

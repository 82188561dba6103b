/** @module-tag long */

import { createTopics } from "@chronik/kafka-protocol";
import { describe, expect, it, vi } from "vitest";
import { corruptibleCluster, PAUSED, TOPIC, VALUES } from "./testing/corruptible-cluster.ts";

type Cluster = ReturnType<typeof corruptibleCluster>;

/** Moves the only replica from node 1 to node 2, and kills node 1 when node 2 has copied this many records. */
function interruptMove({ world, machine, move }: Cluster, copied: number): void {
  move([2]);
  world.until(() => (world.replica(2, TOPIC)?.logEndOffset ?? 0) >= copied);
  machine(1).kill();
  world.queue.runFor(3000);
  expect(world.isr(TOPIC, 2)).toEqual([1]);
}

/** Waits until the target's retries have reached their longest delay. */
function untilReported({ world, scrubberOf }: Cluster): void {
  world.until(() => scrubberOf(2).findings.length > 0);
  world.queue.runFor(10_000);
}

function untilMoved({ world, untilRepaired }: Cluster): void {
  world.until(() => `${world.isr(TOPIC, 2)}` === "2");
  untilRepaired([2]);
}

it("the corrupt source of a move names the target that is down as what its repair waits for", () => {
  const cluster = corruptibleCluster([1], { minInsyncReplicas: 1 });
  const { world, machine, scrubberOf } = cluster;
  machine(2).kill();
  world.queue.runFor(10_000);
  cluster.move([2]);
  cluster.lose(1, 2);
  world.queue.runFor(10_000);
  expect(scrubberOf(1).findings).toMatchObject([{ obstacle: "node 2, which may have an intact copy, is down" }]);
});

describe("the corrupt target of a move", () => {
  it.each([
    ["corrupt", 1],
    ["lose", 1],
    ["lose", 2],
  ] as const)("is repaired before the source is deleted (%s, min.insync.replicas=%i)", (harm, minInsyncReplicas) => {
    const cluster = corruptibleCluster([1], { minInsyncReplicas });
    interruptMove(cluster, 12);
    cluster[harm](2, 2);
    untilReported(cluster);
    cluster.machine(1).start();
    untilMoved(cluster);
  });

  it("does not follow until the segment of a repaired batch is verified, even if that fails at first", () => {
    const cluster = corruptibleCluster([1], { minInsyncReplicas: 1, segmentBytes: 4096, ...PAUSED });
    const { world, machine, corrupt, scrubberOf } = cluster;
    interruptMove(cluster, 12);
    for (const record of [0, 10]) corrupt(2, record);
    const assembly = world.cluster.inspect(2)!;
    const { wal } = assembly.storage;
    const { replicas } = assembly.services;
    const scrub = vi.spyOn(wal!.scrubber, "scrubLog").mockImplementation(() => {
      throw new Error("too many open files");
    });
    scrubberOf(2).readFailed(replicas!.all()[0]!, { offset: 0, position: 0 });
    machine(1).start();
    world.until(() => scrubberOf(2).totals.repairs === 1);
    world.queue.runFor(5000);
    expect(world.isr(TOPIC, 2)).toEqual([1]);
    scrub.mockRestore();
    untilMoved(cluster);
  });

  it("does not follow while its node is still opening other replicas after a restart", () => {
    const cluster = corruptibleCluster([1], { minInsyncReplicas: 1 });
    const { world, client, machine } = cluster;
    const assignments = Array.from({ length: 600 }, (_, partitionIndex) => ({ partitionIndex, brokerIds: [2] }));
    const topics = [{ name: "other", numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
    client.request(1, createTopics, { topics, timeoutMs: 5000 });
    interruptMove(cluster, VALUES.length);
    cluster.corrupt(2, 2);
    world.until(() => cluster.scrubberOf(2).findings.length > 0);
    machine(2).terminate();
    world.until(() => !machine(2).isUp);
    machine(1).start();
    world.queue.runFor(8000);
    machine(2).start();
    untilMoved(cluster);
  });

  it("stalls the move if the source has only a part of the corrupt range", () => {
    const cluster = corruptibleCluster([1], { minInsyncReplicas: 1 });
    const { world, machine } = cluster;
    interruptMove(cluster, 12);
    // After a clean shutdown, neither journal has a copy of the records.
    for (const [stopped, started] of [
      [2, 1],
      [1, 2],
    ] as const) {
      machine(stopped).terminate();
      world.until(() => !machine(stopped).isUp);
      machine(started).start();
      world.queue.runFor(5000);
    }
    cluster.lose(2, 2);
    cluster.corrupt(1, 1);
    untilReported(cluster);
    machine(1).start();
    world.queue.runFor(30_000);
    expect([world.isr(TOPIC, 2), world.replica(1, TOPIC)?.logEndOffset]).toEqual([[1], VALUES.length]);
  });

  it("catches up if the move removes no replica", () => {
    const cluster = corruptibleCluster([1], { minInsyncReplicas: 2 });
    const { world, machine } = cluster;
    cluster.move([1, 2]);
    world.until(() => (world.replica(2, TOPIC)?.logEndOffset ?? 0) >= 12);
    machine(1).kill();
    world.queue.runFor(3000);
    machine(2).disk.plant({ on: "write", path: "t-0/00000000000000000000.log", code: "EIO", times: 1_000_000 });
    cluster.corrupt(2, 2);
    untilReported(cluster);
    machine(1).start();
    world.until(() => world.isr(TOPIC, 2).includes(2));
    expect(cluster.scrubberOf(2).findings).toHaveLength(1);
  });

  it("rejoins from the ELR, because producers and its own refill wait for that", () => {
    const cluster = corruptibleCluster([1, 3], { minInsyncReplicas: 2, nodeCount: 5 });
    const { world, client, machine } = cluster;
    machine(3).kill();
    world.until(() => `${world.isr(TOPIC, 1)}` === "1");
    cluster.move([2, 3]);
    world.until(() => world.isr(TOPIC, 1).includes(2));
    world.queue.runFor(1000);
    cluster.lose(2, 2);
    untilReported(cluster);
    machine(2).pause();
    world.queue.runFor(20_000);
    expect(world.isr(TOPIC, 1)).toEqual([1]);
    machine(2).resume();
    client.produceAcked(TOPIC, ["new"]);
  });
});

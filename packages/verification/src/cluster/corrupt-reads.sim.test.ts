import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { corruptibleCluster, PAUSED, TOPIC } from "./testing/corruptible-cluster.ts";

const STORAGE_ERROR = `fetch failed with error ${errorCodes.KAFKA_STORAGE_ERROR}`;

describe("corruption that a read finds, without the scrubber", () => {
  it.each([
    ["a closed segment", 2],
    ["the active segment", 19],
  ])("in %s is not served, and is repaired without a change of the ISR", (_, record) => {
    const { client, corrupt, untilRepaired, isrSizeMin } = corruptibleCluster([1, 2, 3], PAUSED);
    corrupt(1, record);
    expect(() => client.consume(TOPIC)).toThrow(STORAGE_ERROR);
    untilRepaired();
    expect([isrSizeMin(), client.leader(TOPIC, 0)]).toEqual([3, 1]);
  });

  it("in the only copy is repaired from the journal if no checkpoint has released it", () => {
    const { world, client, corrupt, untilRepaired } = corruptibleCluster([1], {
      ...PAUSED,
      checkpointIntervalMs: 60_000,
    });
    // Buffered appends reach their file within a second.
    world.queue.runFor(1500);
    corrupt(1, 19);
    expect(() => client.consume(TOPIC)).toThrow(STORAGE_ERROR);
    untilRepaired();
  });

  it("is reduced to what no replica has if the corrupt ranges overlap", () => {
    const { world, corrupt, scrubberOf } = corruptibleCluster([1, 2]);
    for (const record of [1, 2, 3]) corrupt(1, record);
    for (const record of [3, 4]) corrupt(2, record);
    world.queue.runFor(6000);
    const lost = [{ offset: 3, isOnlyCopy: true }];
    expect([scrubberOf(1).findings, scrubberOf(2).findings]).toMatchObject([lost, lost]);
  });

  it("does not stop a move away from the corrupt leader", () => {
    const { world, corrupt, move, untilRepaired } = corruptibleCluster([1, 2], PAUSED);
    corrupt(1, 19);
    move([2, 3]);
    world.until(() => `${world.isr(TOPIC, 2)}` === "2,3");
    untilRepaired([2, 3]);
  });

  it("makes a leader that cannot repair it hand over, although the ISR allows no refill", () => {
    const { world, client, machine, corrupt, move, untilRepaired } = corruptibleCluster([1, 2], PAUSED);
    machine(1).disk.plant({ on: "write", path: "t-0/00000000000000000000.log", code: "EIO", times: 1_000_000 });
    corrupt(1, 2);
    move([2, 3]);
    world.until(() => `${world.isr(TOPIC, 2)}` === "2,3");
    untilRepaired([2, 3]);
    expect(client.leader(TOPIC, 0)).toBe(2);
  });

  it("leaves the only copy in service when replicas are added, and is reported across a restart", () => {
    const { world, client, machine, corrupt, move, scrubberOf } = corruptibleCluster([1], PAUSED);
    const lost = [{ kind: "replica", topic: TOPIC, partition: 0, offset: 2, isOnlyCopy: true }];
    corrupt(1, 2);
    move([1, 2, 3]);
    world.queue.runFor(6000);
    expect(client.produce(TOPIC, ["new"])?.errorCode).toBe(errorCodes.NONE);
    expect([scrubberOf(1).findings, world.replica(2, TOPIC)?.logEndOffset]).toMatchObject([lost, 2]);
    move([1]);
    world.queue.runFor(500);
    machine(1).terminate();
    world.until(() => !machine(1).isUp);
    machine(1).start();
    world.until(() => world.cluster.readyNodes.includes(1));
    world.queue.runFor(100);
    expect(scrubberOf(1).findings).toMatchObject(lost);
  });

  it("is not reported as lost while a replica that may have it is down", () => {
    const { world, client, machine, corrupt, untilRepaired, scrubberOf } = corruptibleCluster([1, 2], {
      ...PAUSED,
      minInsyncReplicas: 1,
    });
    machine(2).kill();
    world.until(() => world.isr(TOPIC, 1).length === 1);
    corrupt(1, 2);
    expect(() => client.consume(TOPIC)).toThrow(STORAGE_ERROR);
    world.queue.runFor(6000);
    expect(scrubberOf(1).findings).toMatchObject([{ offset: 2, isOnlyCopy: false }]);
    machine(2).start();
    untilRepaired();
  });
});

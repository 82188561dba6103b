/** @module-tag long */

import { errorCodes } from "@chronik/kafka-protocol";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
/** Maximum producer stall, far below `replica.lag.time.max.ms`. */
const WAIT_MS_MAX = 1000;

/** Starts three in-sync nodes with `min.insync.replicas=2` and ten records. */
function setup(seed: number) {
  const world = new TestCluster({ seed });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  world.until(() => world.cluster.ids.every((id) => world.isr(TOPIC, id).length === 3));
  const acked: string[] = [];
  const retried = new Set<string>();
  /** Simulated time until each record is acknowledged, retries included. */
  const produce = (count: number): number => {
    const startMs = world.queue.nowMs;
    for (; count > 0; count--) {
      acked.push(`v${acked.length}`);
      world.eventually(() => {
        const isAcked = client.produce(TOPIC, [acked.at(-1)!])?.errorCode === errorCodes.NONE;
        if (!isAcked) retried.add(acked.at(-1)!);
        return isAcked;
      });
    }
    return world.queue.nowMs - startMs;
  };
  produce(10);
  const leader = client.leader(TOPIC, 0)!;
  const followers = world.cluster.ids.filter((id) => id !== leader);
  const fill = (id: number) => world.cluster.machine(id).limitFreeBytes(0);
  const clear = (id: number) => world.cluster.machine(id).limitFreeBytes(Number.POSITIVE_INFINITY);
  const diskFull = (id: number) => world.cluster.node(id)!.status()!.diskFull;
  return { world, client, acked, retried, produce, leader, followers, fill, clear, diskFull };
}

describe.each(seeds(2))("one full disk among three, seed %i", (seed) => {
  it("on the leader: leadership moves, and the node rejoins once it has free space", () => {
    const { world, client, acked, retried, produce, leader, fill, clear, diskFull } = setup(seed);
    fill(leader);
    expect(produce(20)).toBeLessThan(WAIT_MS_MAX);
    expect(client.leader(TOPIC, 0)).not.toBe(leader);
    expect(diskFull(leader)).toBe(true);
    clear(leader);
    world.until(() => world.isr(TOPIC, leader).length === 3, 10_000);
    expect(diskFull(leader)).toBe(false);
    // The producer is not idempotent, so a request that failed with the old leader may have been written too.
    const values = client.consume(TOPIC).filter((value, at, all) => value !== all[at - 1] || !retried.has(value));
    expect(values).toEqual(acked);
  });

  it("on a follower: it leaves the ISR and producers continue", () => {
    const { world, produce, leader, followers, fill, clear } = setup(seed);
    fill(followers[0]!);
    expect(produce(20)).toBeLessThan(WAIT_MS_MAX);
    expect(world.isr(TOPIC, leader)).not.toContain(followers[0]);
    clear(followers[0]!);
    world.until(() => world.isr(TOPIC, leader).length === 3, 10_000);
  });
});

describe("if every disk is full", () => {
  it("writes are rejected, reads continue, and writes resume once any nodes have free space", () => {
    const { world, client, acked, produce, fill, clear, diskFull } = setup(4);
    const { ids } = world.cluster;
    for (const id of ids) fill(id);
    // The first may be in the journals already.
    world.eventually(() => client.produce(TOPIC, ["refused?"])?.errorCode === errorCodes.KAFKA_STORAGE_ERROR);
    world.until(() => ids.every(diskFull));
    expect(client.produce(TOPIC, ["refused"])?.errorCode).toBe(errorCodes.KAFKA_STORAGE_ERROR);
    expect(client.consume(TOPIC).slice(0, 10)).toEqual(acked);
    const last = client.leader(TOPIC, 0)!;
    for (const id of ids) if (id !== last) clear(id);
    produce(10);
    expect(client.leader(TOPIC, 0)).not.toBe(last);
    expect(client.consume(TOPIC).slice(-10)).toEqual(acked.slice(-10));
  });
});

it("a disk that fills up repeatedly causes few leader changes", () => {
  const { world, produce, leader, followers, fill, clear } = setup(5);
  const [other] = followers as [number];
  const epoch = () => world.replica(other, TOPIC)!.leaderEpoch;
  const before = epoch();
  for (let turn = 0; turn < 20; turn++) {
    fill(leader);
    produce(3);
    clear(leader);
    world.queue.runFor(2500);
  }
  expect(epoch() - before).toBe(1);
});

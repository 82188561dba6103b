import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { TOPIC_ID } from "../../metadata/testing/cluster.ts";
import type { TransactionEnd } from "../../partitions/replica/transactions/transaction-end.ts";
import { DeliveryWorld } from "./testing/delivery-world.ts";

const end = (producerId = 7): TransactionEnd => {
  return { producerId, producerEpoch: 1, coordinatorEpoch: 4, result: "commit", transactionVersion: 1 };
};
const orders = (...partitions: number[]) => partitions.map((partition) => ({ topic: "orders", partition }));

/** `outcomes` records the delivery result by producer. */
function setup() {
  const world = new DeliveryWorld();
  const delivery = world.markerDelivery();
  const outcomes: Record<number, number> = {};
  const deliver = (partitions: number[], producerId = 7) =>
    delivery.deliver(end(producerId), orders(...partitions), (error) => {
      expect(outcomes[producerId]).toBeUndefined();
      outcomes[producerId] = error;
    });
  return { world, outcomes, deliver, ...world };
}

it("each leader writes its markers, and concurrent markers for a node share one request", () => {
  const { world, outcomes, deliver } = setup();
  deliver([0, 1, 2], 7);
  deliver([1, 2], 8);
  deliver([], 9);
  expect(outcomes).toEqual({});
  world.turns.advance(2);
  expect(outcomes).toEqual({ 7: 0, 8: 0, 9: 0 });
  expect(world.markersOf(7).sort()).toEqual(["1: orders-0", "2: orders-1", "3: orders-2"]);
  expect(world.markersOf(8).sort()).toEqual(["2: orders-1", "3: orders-2"]);
  expect(world.asked.map(({ to }) => to)).toEqual([2, 3]);
});

it("splits a transaction with too many partitions into several requests", () => {
  const { world, outcomes, deliver } = setup();
  for (let producerId = 0; producerId < 5; producerId++) deliver(new Array(1000).fill(1), producerId);
  world.turns.advance(2);
  expect(outcomes).toEqual({ 0: 0, 1: 0, 2: 0, 3: 0, 4: 0 });
  expect(world.asked).toHaveLength(3);
});

it.each(["questionLost", "answerLost"] as const)("retries the marker: %s", (fate) => {
  const { world, outcomes, deliver } = setup();
  world.fate = () => (world.asked.length === 1 ? fate : "arrives");
  deliver([1]);
  world.turns.advance(5000);
  expect(outcomes).toEqual({});
  world.turns.advance(100);
  expect(outcomes).toEqual({ 7: 0 });
  expect(world.markersOf(7)).toHaveLength(fate === "questionLost" ? 1 : 2);
});

it("delivers the marker to the next leader, even after a period without one", () => {
  const { world, outcomes, deliver } = setup();
  const { cluster } = world;
  world.fate = (to) => (to === 2 ? "questionLost" : "arrives");
  deliver([1]);
  world.turns.advance(10);
  cluster.fence(2);
  world.turns.advance(5100);
  expect(outcomes).toEqual({ 7: 0 });
  expect(world.markersOf(7)).toEqual(["3: orders-1"]);
  cluster.fence(1, 3);
  deliver([1, 2], 8);
  world.turns.advance(60_000);
  expect(outcomes[8]).toBeUndefined();
  const warnings = world.logger.lines.filter(({ level }) => level === "warn");
  expect(warnings).toMatchObject([{ fields: { reason: "LEADER_NOT_AVAILABLE" } }, {}]);
  cluster.unfence(1, 2, 3);
  world.turns.advance(1000);
  expect(outcomes).toEqual({ 7: 0, 8: 0 });
});

it("does not write a marker for an earlier leader epoch, since the transaction may have ended", () => {
  const { world, outcomes, deliver } = setup();
  const { cluster } = world;
  world.fate = () => (world.asked.length === 1 ? { lateMs: 20_000 } : "arrives");
  deliver([1]);
  world.turns.advance(10);
  cluster.fence(2);
  world.turns.advance(6000);
  expect(outcomes).toEqual({ 7: 0 });
  cluster.unfence(2);
  const { leader, leaderEpoch, partitionEpoch } = cluster.partition(1);
  const isr = [2, 3, 1].map((nodeId) => ({ nodeId, nodeEpoch: cluster.node(nodeId).nodeEpoch }));
  cluster.do({ kind: "changeIsr", topicId: TOPIC_ID, partition: 1, leader, leaderEpoch, partitionEpoch, isr });
  cluster.do({ kind: "electLeaders", partitions: [{ topicId: TOPIC_ID, partitions: [1] }] });
  expect(cluster.partition(1).leader).toBe(2);
  world.turns.advance(20_000);
  expect(world.markersOf(7)).toEqual(["3: orders-1"]);
});

it("does not write a delayed marker that arrives after its retry", () => {
  const { world, outcomes, deliver } = setup();
  world.fate = () => (world.asked.length === 1 ? { lateMs: 20_000 } : "arrives");
  deliver([1]);
  world.turns.advance(6000);
  expect(outcomes).toEqual({ 7: 0 });
  world.turns.advance(20_000);
  expect(world.markersOf(7)).toEqual(["2: orders-1"]);
});

it("a marker waiting for replication blocks no other marker and is not written twice", () => {
  const { world, outcomes, deliver } = setup();
  world.error = (_, __, { producerId }) => (producerId === 7 ? null : errorCodes.NONE);
  deliver([1], 7);
  deliver([1], 8);
  world.turns.advance(1100);
  expect(outcomes).toEqual({ 8: 0 });
  for (let producerId = 10; producerId < 30; producerId++) {
    deliver([1], producerId);
    world.turns.advance(13);
    expect(outcomes[producerId]).toBe(0);
  }
  expect(world.markersOf(7)).toHaveLength(1);
});

it("skips partitions of deleted topics", () => {
  const { world, outcomes, deliver } = setup();
  world.error = () => errorCodes.NOT_LEADER_OR_FOLLOWER;
  deliver([0, 1, 99]);
  world.turns.advance(1000);
  expect(outcomes).toEqual({});
  world.cluster.do({ kind: "deleteTopic", topicId: TOPIC_ID });
  world.turns.advance(1000);
  expect(outcomes).toEqual({ 7: 0 });
  deliver([0], 8);
  expect(outcomes[8]).toBeUndefined();
  world.turns.endTurn();
  expect(outcomes[8]).toBe(0);
});

it("delivers the marker to the other partitions if one has a later producer epoch", () => {
  const { world, outcomes, deliver } = setup();
  world.error = (node) => (node === 2 ? errorCodes.INVALID_PRODUCER_EPOCH : errorCodes.NOT_ENOUGH_REPLICAS);
  deliver([0, 1]);
  world.turns.advance(1000);
  expect(outcomes).toEqual({});
  world.error = () => errorCodes.NONE;
  world.turns.advance(1000);
  expect(outcomes).toEqual({ 7: errorCodes.INVALID_PRODUCER_EPOCH });
  expect(world.markersOf(7)).toEqual(["1: orders-0"]);
});

it.each([errorCodes.TRANSACTION_COORDINATOR_FENCED])(
  "error %i ends the delivery, because the transaction was fenced",
  (error) => {
    const { world, outcomes, deliver } = setup();
    world.error = (node) => (node === 2 ? error : errorCodes.NOT_ENOUGH_REPLICAS);
    deliver([0, 1]);
    world.turns.advance(100_000);
    expect(outcomes).toEqual({ 7: error });
    expect(world.turns.timerCount).toBe(0);
  },
);

it("a canceled delivery makes no callback and leaves no state", () => {
  const { world, outcomes, deliver } = setup();
  world.error = () => errorCodes.NOT_ENOUGH_REPLICAS;
  const giveUp = deliver([0, 1]);
  world.turns.advance(100);
  giveUp();
  world.error = () => errorCodes.NONE;
  world.turns.advance(100_000);
  expect(outcomes).toEqual({});
  expect(world.written).toEqual([]);
  expect(world.turns.timerCount).toBe(0);
});

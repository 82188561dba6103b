import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { TOPIC_ID } from "../../metadata/testing/cluster.ts";
import type { TransactionEnd } from "../../partition/transaction-end.ts";
import { DeliveryWorld } from "./testing/delivery-world.ts";

const end = (producerId = 7): TransactionEnd => {
  return { producerId, producerEpoch: 1, coordinatorEpoch: 4, result: "commit", transactionVersion: 1 };
};
const orders = (...partitions: number[]) => partitions.map((partition) => ({ topic: "orders", partition }));

/** Has markers delivered; `outcomes` is what the coordinator heard, by producer. */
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

it("each partition's leader writes the marker, and all that ends at the same time goes to a node in one message", () => {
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

it("what has more partitions than fit a question goes in several", () => {
  const { world, outcomes, deliver } = setup();
  for (let producerId = 0; producerId < 5; producerId++) deliver(new Array(1000).fill(1), producerId);
  world.turns.advance(2);
  expect(outcomes).toEqual({ 0: 0, 1: 0, 2: 0, 3: 0, 4: 0 });
  expect(world.asked).toHaveLength(3);
});

it.each(["questionLost", "answerLost"] as const)("the marker is asked for again: %s", (fate) => {
  const { world, outcomes, deliver } = setup();
  world.fate = () => (world.asked.length === 1 ? fate : "arrives");
  deliver([1]);
  world.turns.advance(5000);
  expect(outcomes).toEqual({});
  world.turns.advance(100);
  expect(outcomes).toEqual({ 7: 0 });
  expect(world.markersOf(7)).toHaveLength(fate === "questionLost" ? 1 : 2);
});

it("a marker finds the partition's next leader, also where there is none for a while", () => {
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

it("a marker for an earlier leadership is not written, since the transaction may be over", () => {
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

it("a marker that comes after the one that was sent in its place is not written", () => {
  const { world, outcomes, deliver } = setup();
  world.fate = () => (world.asked.length === 1 ? { lateMs: 20_000 } : "arrives");
  deliver([1]);
  world.turns.advance(6000);
  expect(outcomes).toEqual({ 7: 0 });
  world.turns.advance(20_000);
  expect(world.markersOf(7)).toEqual(["2: orders-1"]);
});

it("a marker that waits for replicas holds up no other, and is not written again meanwhile", () => {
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

it("partitions of deleted topics are passed over", () => {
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
  "error %i ends the delivery, since somebody else decides about the transaction",
  (error) => {
    const { world, outcomes, deliver } = setup();
    world.error = (node) => (node === 2 ? error : errorCodes.NOT_ENOUGH_REPLICAS);
    deliver([0, 1]);
    world.turns.advance(100_000);
    expect(outcomes).toEqual({ 7: error });
    expect(world.turns.timerCount).toBe(0);
  },
);

it("who gives up hears nothing more, and leaves nothing behind", () => {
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

import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { createTopic } from "../../metadata/testing/cluster.ts";
import type { AddPartitionsRequest } from "../../partitions/produce/ports.ts";
import { TransactionPartitions } from "./add-partitions.ts";
import { DeliveryWorld } from "./testing/delivery-world.ts";

const request = (changed: Partial<AddPartitionsRequest> = {}): AddPartitionsRequest => ({
  transactionalId: "t",
  producerId: 7,
  producerEpoch: 1,
  verifyOnly: false,
  transactionVersion: 2,
  partitions: [{ topic: "orders", partition: 0 }],
  ...changed,
});

/** Node 1 sends the requests; `coordinator` leads the only partition of `__transaction_state`. */
function setup({ coordinator = 2 } = {}) {
  const world = new DeliveryWorld();
  const topicId = "00000000000000000000000000000002";
  world.cluster.do(createTopic({ name: "__transaction_state", topicId, assignments: [[coordinator]], internal: true }));
  const asked: string[] = [];
  /** Error code by partition. */
  const errors: Record<number, number> = {};
  world.transactions = {
    addPartitions: ({ transactionalId, partitions }, done) => {
      asked.push(`${transactionalId}: ${partitions.map(({ partition }) => partition)}`);
      world.turns.set(1, () => done(partitions.map(({ partition }) => errors[partition] ?? errorCodes.NONE)));
    },
  };
  const image = () => world.cluster.image;
  const partitions = new TransactionPartitions({ self: 1, image, local: world.transactions, peers: world.peers });
  const results: unknown[] = [];
  const add = (changed: Partial<AddPartitionsRequest> = {}) =>
    partitions.addPartitions(request(changed), (observed) => void results.push(observed));
  return { world, asked, errors, add, results };
}

const at = (...partitions: number[]) => ({
  partitions: partitions.map((partition) => ({ topic: "orders", partition })),
});

it.each([1, 2])("concurrent requests reach the local or remote coordinator as one: node %i", (node) => {
  const { world, asked, errors, add, results } = setup({ coordinator: node });
  errors[1] = errorCodes.INVALID_TXN_STATE;
  add(at(0));
  add(at(1, 2));
  add({ ...at(0), transactionalId: "u" });
  expect(results).toEqual([]);
  world.turns.advance(3);
  expect(results).toEqual([[0], [errorCodes.INVALID_TXN_STATE, 0], [0]]);
  expect(asked).toEqual(["t: 0,1,2", "u: 0"]);
  expect(world.asked).toHaveLength(node === 1 ? 0 : 1);
});

it("keeps one request per transaction in flight", () => {
  const { world, asked, add, results } = setup();
  add(at(0));
  world.turns.endTurn();
  add(at(1));
  world.turns.endTurn();
  add(at(2));
  world.turns.advance(2);
  expect(asked).toEqual(["t: 0"]);
  world.turns.advance(10);
  expect(asked).toEqual(["t: 0", "t: 1,2"]);
  expect(results).toEqual([[0], [0], [0]]);
});

it("returns retriable errors if the coordinator is missing or does not respond", () => {
  const { world, add, results } = setup();
  world.fate = () => "answerLost";
  add(at(0, 1));
  world.turns.advance(5000);
  expect(results).toEqual([[errorCodes.NETWORK_EXCEPTION, errorCodes.NETWORK_EXCEPTION]]);
  world.cluster.fence(2);
  add();
  world.turns.advance(1);
  expect(results[1]).toEqual([errorCodes.COORDINATOR_NOT_AVAILABLE]);
});

it("a slow transaction does not block the others in its batch", () => {
  const { world, add, results } = setup();
  const { transactions } = world;
  world.transactions = {
    addPartitions: (asked, done) => {
      if (asked.transactionalId !== "stuck") transactions.addPartitions(asked, done);
    },
  };
  add({ transactionalId: "stuck" });
  add();
  world.turns.advance(1100);
  expect(results).toEqual([[errorCodes.NETWORK_EXCEPTION], [0]]);
});

it("a coordinator does not add an unknown topic, which it would later treat as deleted", () => {
  const { world, asked, add, results } = setup();
  add(at(0, 77, 1));
  add({ ...at(77), transactionalId: "u" });
  world.turns.advance(10);
  const unknown = errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  expect(results).toEqual([[0, unknown, 0], [unknown]]);
  expect(asked).toEqual(["t: 0,1"]);
});

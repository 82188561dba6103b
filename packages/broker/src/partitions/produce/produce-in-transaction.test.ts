import {
  addPartitionsToTxn,
  describeTransactions,
  encodeBatch,
  endTxn,
  errorCodes,
  findCoordinator,
  initProducerId,
  produce,
} from "@chronik/kafka-protocol";
import { beforeEach, expect, it } from "vitest";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

let sim: SimNode;
let client: SimClient;
beforeEach(() => {
  sim = new SimNode({ seed: 1, options: { partitionCountDefault: 2 } });
  sim.start();
  client = new SimClient(sim);
  client.createTopic("t");
});

interface Producer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

interface Sent {
  readonly value?: string;
  readonly baseSequence?: number;
  readonly transactional?: boolean;
  /** The producer of each partition's batch. */
  readonly producers: readonly Producer[];
}

/** Initializes a producer, waiting for its coordinator to load. */
function producerOf(transactionalId: string): Producer {
  let producer: (Producer & { errorCode: number }) | undefined;
  sim.eventually(() => {
    client.ask(findCoordinator, { keyType: 1, coordinatorKeys: [transactionalId] });
    producer = client.ask(initProducerId, { transactionalId, transactionTimeoutMs: 60_000 }, { version: 4 });
    return producer?.errorCode === errorCodes.NONE;
  });
  const { producerId, producerEpoch } = producer!;
  return { producerId, producerEpoch };
}

/** Sends without waiting. Returns a function that yields each partition's error. */
function send(
  { value = "a", baseSequence = 0, transactional = true, producers }: Sent,
  { transactionalId = "x" as string | null, version = 12 } = {},
): () => (number | undefined)[] | undefined {
  const partitionData = producers.map(({ producerId, producerEpoch }, index) => {
    const record = { timestamp: 1000, key: null, value: new TextEncoder().encode(value) };
    const records = encodeBatch({ records: [record], producerId, producerEpoch, baseSequence, transactional });
    return { index, records };
  });
  const topicData = [{ name: "t", partitionData }];
  const pending = client.send(produce, { transactionalId, acks: -1, timeoutMs: 5000, topicData }, { version });
  return () => pending.response?.responses[0]?.partitionResponses.map(({ errorCode }) => errorCode);
}

function errorsOf(...sent: Parameters<typeof send>): (number | undefined)[] {
  const errors = send(...sent);
  sim.until(() => errors() !== undefined, 60_000);
  return errors()!;
}

const partitionsOf = (transactionalId: string) =>
  client
    .ask(describeTransactions, { transactionalIds: [transactionalId] })!
    .transactionStates[0]!.topics.flatMap(({ partitions }) => partitions);

it("clients before v12 must add a partition before writing, or get an error that they support", () => {
  const producer = producerOf("x");
  const sent = { producers: [producer] };
  expect(errorsOf(sent, { version: 9 })).toEqual([errorCodes.INVALID_TXN_STATE]);
  expect(errorsOf(sent, { version: 11 })).toEqual([errorCodes.TRANSACTION_ABORTABLE]);
  const added = client.ask(
    addPartitionsToTxn,
    {
      v3AndBelowTransactionalId: "x",
      v3AndBelowProducerId: producer.producerId,
      v3AndBelowProducerEpoch: producer.producerEpoch,
      v3AndBelowTopics: [{ name: "t", partitions: [0] }],
    },
    { version: 3 },
  );
  expect(added!.resultsByTopicV3AndBelow[0]!.resultsByPartition[0]!.partitionErrorCode).toBe(errorCodes.NONE);
  expect(errorsOf(sent, { version: 9 })).toEqual([errorCodes.NONE]);
  expect(client.consume("t")).toEqual(["a"]);
});

it("from v12 on the leader adds the partition, and concurrent batches stay in order", () => {
  const producers = [producerOf("x")];
  const responses = ["a", "b", "c", "d"].map((value, baseSequence) => send({ value, baseSequence, producers }));
  sim.until(() => responses.every((errors) => errors() !== undefined), 60_000);
  expect(responses.map((errors) => errors())).toEqual(responses.map(() => [errorCodes.NONE]));
  expect(partitionsOf("x")).toEqual([0]);
  expect(client.consume("t")).toEqual(["a", "b", "c", "d"]);
});

it("the next transaction can start immediately: its first batch waits for the previous one to end", () => {
  let producer = producerOf("x");
  for (const value of ["a", "b", "c"]) {
    expect(errorsOf({ value, producers: [producer] })).toEqual([errorCodes.NONE]);
    const ended = client.ask(endTxn, { transactionalId: "x", ...producer, committed: true }, { version: 5 })!;
    expect(ended.errorCode).toBe(errorCodes.NONE);
    expect(ended.producerEpoch).toBe(producer.producerEpoch + 1);
    producer = { producerId: ended.producerId, producerEpoch: ended.producerEpoch };
  }
  expect(client.consume("t")).toEqual(["a", "b", "c"]);
});

it("transactional batches require a transactional id, which also allows other batches", () => {
  const producers = [producerOf("x")];
  expect(errorsOf({ producers }, { transactionalId: null })).toEqual([
    errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  ]);
  expect(errorsOf({ producers, transactional: false })).toEqual([errorCodes.NONE]);
  expect(partitionsOf("x")).toEqual([]);
});

it("a request may contain the transaction of only one producer", () => {
  const [one, other] = [producerOf("x"), producerOf("y")];
  expect(errorsOf({ producers: [one, one] })).toEqual([errorCodes.NONE, errorCodes.NONE]);
  const errors = errorsOf({ baseSequence: 1, producers: [one, other] });
  expect(errors).toEqual([errorCodes.NONE, errorCodes.INVALID_PRODUCER_ID_MAPPING]);
  expect(partitionsOf("x")).toEqual([0, 1]);
});

it("a transaction of version 2 does not start with a later batch, while the first may be at another leader", () => {
  const producers = [producerOf("x")];
  expect(errorsOf({ producers, baseSequence: 1 })).toEqual([errorCodes.LEADER_NOT_AVAILABLE]);
  for (const baseSequence of [0, 1]) expect(errorsOf({ producers, baseSequence })).toEqual([errorCodes.NONE]);
});

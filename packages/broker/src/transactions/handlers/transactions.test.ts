import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  deleteTopics,
  describeConfigs,
  describeTransactions,
  endTxn,
  errorCodes,
  findCoordinator,
  initProducerId,
  listTransactions,
  metadata,
} from "@chronik/kafka-protocol";
import { beforeAll, describe, expect, it } from "vitest";
import { CONFIG_RESOURCE } from "../../config/resource-types.ts";
import { TRANSACTIONS_TOPIC } from "../../metadata/internal-topics.ts";
import { createTopic } from "../../metadata/testing/cluster.ts";
import { assemblyOf } from "../../node/broker-node.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

const sim = new SimNode({ seed: 3 });
const client = new SimClient(sim);

beforeAll(() => {
  sim.start();
  client.createTopic("orders");
});

/** Initializes a producer, waiting for its coordinator to load. */
function init(transactionalId: string, version = initProducerId.versionMax) {
  let response: { errorCode: number; producerId: number; producerEpoch: number } | undefined;
  sim.eventually(() => {
    const found = client.ask(findCoordinator, { keyType: 1, coordinatorKeys: [transactionalId] })!.coordinators[0]!;
    if (found.errorCode !== errorCodes.NONE) return false;
    response = client.ask(initProducerId, { transactionalId, transactionTimeoutMs: 60_000 }, { version });
    return response?.errorCode === errorCodes.NONE;
  });
  const { producerId, producerEpoch } = response!;
  return { transactionalId, producerId, producerEpoch };
}

function stateOf(transactionalId: string) {
  return client.ask(describeTransactions, { transactionalIds: [transactionalId] })!.transactionStates[0]!;
}

describe("a transaction over the wire", () => {
  it.each([0, 1, 2, 3])("from a client that adds partitions itself, with AddPartitionsToTxn v%i", (version) => {
    const producer = init(`old-${version}`, Math.min(version, 2));
    const topics = [{ name: "orders", partitions: [0] }];
    const add = (v3AndBelowTopics: typeof topics) => {
      const request = {
        v3AndBelowTransactionalId: producer.transactionalId,
        v3AndBelowProducerId: producer.producerId,
        v3AndBelowProducerEpoch: producer.producerEpoch,
        v3AndBelowTopics,
      };
      return client
        .ask(addPartitionsToTxn, request, { version })!
        .resultsByTopicV3AndBelow.map(({ resultsByPartition }) => resultsByPartition[0]!.partitionErrorCode);
    };
    expect(add([...topics, { name: TRANSACTIONS_TOPIC, partitions: [0] }])).toEqual([
      errorCodes.OPERATION_NOT_ATTEMPTED,
      errorCodes.TOPIC_AUTHORIZATION_FAILED,
    ]);
    expect(add(topics)).toEqual([errorCodes.NONE]);
    expect(stateOf(producer.transactionalId)).toMatchObject({
      errorCode: errorCodes.NONE,
      transactionState: "Ongoing",
      transactionTimeoutMs: 60_000,
      topics: [{ topic: "orders", partitions: [0] }],
    });
    const end = client.ask(endTxn, { ...producer, committed: true }, { version });
    expect(end!.errorCode).toBe(errorCodes.NONE);
    sim.eventually(() => stateOf(producer.transactionalId).transactionState === "CompleteCommit");
    const fenced = { ...producer, producerEpoch: producer.producerEpoch - 1, committed: true };
    const { PRODUCER_FENCED, INVALID_PRODUCER_EPOCH } = errorCodes;
    expect(client.ask(endTxn, fenced, { version })!.errorCode).toBe(
      version < 2 ? INVALID_PRODUCER_EPOCH : PRODUCER_FENCED,
    );
  });

  it.each([4, 5])("from several clients, whose brokers send AddPartitionsToTxn v%i", (version) => {
    const [first, second] = [init("new-1"), init("new-2")];
    const topics = [{ name: "orders", partitions: [0] }];
    const send = (verifyOnly: boolean) =>
      client
        .ask(
          addPartitionsToTxn,
          { transactions: [first, second].map((producer) => ({ ...producer, verifyOnly, topics })) },
          { version },
        )!
        .resultsByTransaction.map(({ topicResults }) => topicResults[0]!.resultsByPartition[0]!.partitionErrorCode);
    expect(send(true)).toEqual([errorCodes.TRANSACTION_ABORTABLE, errorCodes.TRANSACTION_ABORTABLE]);
    expect(send(false)).toEqual([errorCodes.NONE, errorCodes.NONE]);
    expect(send(true)).toEqual([errorCodes.NONE, errorCodes.NONE]);
    const { transactionalId: _, ...identity } = first;
    expect(client.ask(endTxn, { ...first, committed: false })).toMatchObject({
      errorCode: errorCodes.NONE,
      ...identity,
      producerEpoch: identity.producerEpoch + 1,
    });
    expect(client.ask(endTxn, { ...second, committed: true })!.errorCode).toBe(errorCodes.NONE);
  });

  it("survives a node crash at any point", () => {
    const producer = init("durable");
    const topics = [{ name: "orders", partitions: [0] }];
    client.ask(addPartitionsToTxn, { transactions: [{ ...producer, verifyOnly: false, topics }] });
    const end = client.ask(endTxn, { ...producer, committed: true });
    sim.cutPower();
    sim.start();
    sim.eventually(() => stateOf("durable").transactionState === "CompleteCommit");
    expect(stateOf("durable")).toMatchObject({ producerId: end!.producerId, producerEpoch: end!.producerEpoch });
  });

  it("includes the offsets of a group", () => {
    const producer = init("offsets");
    const send = () => client.ask(addOffsetsToTxn, { ...producer, groupId: "g" })!.errorCode;
    sim.eventually(() => send() === errorCodes.NONE);
    expect(stateOf("offsets").topics).toMatchObject([{ topic: "__consumer_offsets" }]);
  });
});

describe("InitProducerId", () => {
  it("requires both or neither of producer id and epoch", () => {
    init("half");
    const half = { transactionalId: "half", transactionTimeoutMs: 1000, producerId: 1 };
    expect(client.ask(initProducerId, half)).toMatchObject({ errorCode: errorCodes.INVALID_REQUEST, producerId: -1 });
  });

  it.each([3, 4, 5])("fences with an error that v%i clients support", (version) => {
    init("fenced");
    const expected = { producerId: 999_999, producerEpoch: 0 };
    const request = { transactionalId: "fenced", transactionTimeoutMs: 1000, ...expected };
    const { PRODUCER_FENCED, INVALID_PRODUCER_EPOCH } = errorCodes;
    const error = version < 4 ? INVALID_PRODUCER_EPOCH : PRODUCER_FENCED;
    expect(client.ask(initProducerId, request, { version })!.errorCode).toBe(error);
  });
});

describe("ListTransactions", () => {
  const list = (filters: Parameters<typeof client.ask<typeof listTransactions>>[1], version?: number) =>
    client.ask(listTransactions, filters, version === undefined ? {} : { version })!;

  it.each([0, 1, 2])("filters, in version %i", (version) => {
    const { producerId } = init("listed");
    const response = list({ stateFilters: ["Empty", "Dead", "Nowhere"], producerIdFilters: [producerId] }, version);
    expect(response).toMatchObject({
      errorCode: errorCodes.NONE,
      unknownStateFilters: ["Nowhere"],
      transactionStates: [{ transactionalId: "listed", producerId, transactionState: "Empty" }],
    });
  });

  it("accepts regular expressions", () => {
    init("pattern-1");
    const send = (transactionalIdPattern: string) =>
      list({ stateFilters: [], producerIdFilters: [], transactionalIdPattern });
    expect(send("pattern-\\d").transactionStates).toMatchObject([{ transactionalId: "pattern-1" }]);
    expect(send("((((){1000}){1000}){1000}){1000}").errorCode).toBe(errorCodes.INVALID_REGULAR_EXPRESSION);
    expect(send("(").errorCode).toBe(errorCodes.INVALID_REGULAR_EXPRESSION);
    expect(send("").transactionStates.length).toBeGreaterThan(1);
  });
});

it("the transaction state topic is internal", () => {
  init("x");
  const [topic] = client.ask(metadata, { topics: [{ name: TRANSACTIONS_TOPIC }] })!.topics;
  expect(topic).toMatchObject({ isInternal: true, errorCode: errorCodes.NONE });
  expect(topic!.partitions).toHaveLength(4);
  const [deleted] = client.ask(deleteTopics, { topics: [{ name: TRANSACTIONS_TOPIC }], timeoutMs: 1000 })!.responses;
  expect(deleted!.errorCode).toBe(errorCodes.INVALID_REQUEST);
  const resources = [
    {
      resourceType: CONFIG_RESOURCE.topic,
      resourceName: TRANSACTIONS_TOPIC,
      configurationKeys: [
        "cleanup.policy",
        "compression.type",
        "min.insync.replicas",
        "unclean.leader.election.enable",
      ],
    },
  ];
  const { configs } = client.ask(describeConfigs, { resources })!.results[0]!;
  expect(configs.map(({ value }) => value)).toEqual(["compact", "uncompressed", "1", "false"]);
});

it("a client-created topic with that name keeps its records until it is deleted", () => {
  const older = new SimNode({ seed: 4 });
  older.start();
  const old = createTopic({ name: TRANSACTIONS_TOPIC });
  assemblyOf(older.node)!.log.metadata.propose(old, { timeoutMs: 1000 }, () => {});
  const user = new SimClient(older);
  const find = () => user.ask(findCoordinator, { keyType: 1, coordinatorKeys: ["x"] })!.coordinators[0]!;
  older.eventually(() => user.offset(TRANSACTIONS_TOPIC, -1) === 0);
  expect(find()).toMatchObject({
    errorCode: errorCodes.INVALID_REQUEST,
    errorMessage: expect.stringContaining("delete it"),
  });
  const begin = { transactionalId: "x", transactionTimeoutMs: 1000 };
  expect(user.ask(initProducerId, begin)!.errorCode).toBe(errorCodes.UNSUPPORTED_VERSION);
  user.ask(deleteTopics, { topics: [{ name: TRANSACTIONS_TOPIC }], timeoutMs: 1000 });
  older.eventually(() => find().errorCode === errorCodes.NONE);
  older.eventually(() => user.ask(initProducerId, begin)!.errorCode === errorCodes.NONE);
});

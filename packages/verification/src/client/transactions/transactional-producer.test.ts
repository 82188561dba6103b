/** @module-tag long */

import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  endTxn,
  errorCodes,
  findCoordinator,
  initProducerId,
  isTransactionalBatch,
  produce,
  type RequestOf,
  readBatchHeader,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { type Incoming, ScriptedBrokers } from "../testing/scripted-brokers.ts";
import { TransactionalProducer, type TransactionalProducerOptions } from "./transactional-producer.ts";

const PARTITIONS = 3;

/** Sets up brokers that accept every request by default and bump epochs according to `transaction.version`. */
function transacting(options: Partial<TransactionalProducerOptions> = {}) {
  const brokers = new ScriptedBrokers();
  brokers.leaders = Array.from({ length: PARTITIONS }, (_, at) => ({ leaderId: 1 + at, leaderEpoch: 0 }));
  let producerEpoch = 0;
  const errors = { end: [] as number[], produce: [] as number[], init: [] as number[], add: [] as number[] };
  brokers.on(findCoordinator, ({ body, respond }) => {
    const [key] = body.coordinatorKeys;
    const nodeId = body.keyType === 1 ? 2 : 3;
    respond({ coordinators: [{ key: key!, nodeId, host: `node${nodeId}`, port: 9092, errorCode: 0 }] });
  });
  brokers.on(initProducerId, ({ respond }) => {
    respond({ errorCode: errors.init.shift() ?? 0, producerId: 7, producerEpoch: producerEpoch++ });
  });
  brokers.on(addPartitionsToTxn, ({ body, respond }) => {
    const partitionErrorCode = errors.add.shift() ?? 0;
    const { name, partitions } = body.v3AndBelowTopics[0]!;
    const resultsByPartition = partitions.map((partitionIndex) => ({ partitionIndex, partitionErrorCode }));
    respond({ resultsByTopicV3AndBelow: [{ name, resultsByPartition }] });
  });
  brokers.on(addOffsetsToTxn, ({ respond }) => respond({ errorCode: 0 }));
  brokers.on(txnOffsetCommit, ({ body, respond }) => {
    const [topic] = body.topics;
    const partitions = topic!.partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode: 0 }));
    respond({ topics: [{ name: topic!.name, partitions }] });
  });
  brokers.on(produce, ({ body, respond }) => {
    const errorCode = errors.produce.shift() ?? 0;
    const partitionResponses = body.topicData[0]!.partitionData.map(({ index }) => ({
      index,
      errorCode,
      baseOffset: 0,
    }));
    respond({ responses: [{ name: "t", topicId: body.topicData[0]!.topicId, partitionResponses }] });
  });
  brokers.on(endTxn, ({ version, respond }) => {
    const errorCode = errors.end.shift() ?? 0;
    const next = version >= 5 && errorCode === 0 ? { producerId: 7, producerEpoch: producerEpoch++ } : {};
    respond({ errorCode, ...next });
  });
  const producer = new TransactionalProducer({
    ...brokers.options("x"),
    transactionalId: "id",
    topic: "t",
    partitions: PARTITIONS,
    group: "g",
    requestTimeoutMs: 200,
    retryBackoffMs: 10,
    deliveryTimeoutMs: 1000,
    ...options,
  });
  producer.start();
  const transactions = () => brokers.history.of("transaction");
  /** Another producer takes over the transactional id. */
  const rival = () => {
    const value = { f: "init-producer", transactionalId: "id", producerId: 7, producerEpoch: 99 } as const;
    brokers.history.done("y", value);
  };
  const stop = () => {
    producer.stop();
    brokers.queue.runFor(5000);
  };
  return { brokers, producer, errors, transactions, rival, stop };
}

/** Returns the producer header fields of a Produce request, by partition. */
function batchesOf(incoming: Incoming<never>) {
  const body = incoming.body as unknown as RequestOf<typeof produce>;
  return body.topicData[0]!.partitionData.map(({ index, records }) => {
    const read = readBatchHeader(records!);
    if (!read.ok) throw new Error(read.problem);
    const { producerEpoch: epoch, baseSequence: sequence, lastOffsetDelta, attributes } = read.header;
    return { index, epoch, sequence, count: lastOffsetDelta + 1, isTransactional: isTransactionalBatch(attributes) };
  });
}

const named = (brokers: ScriptedBrokers, name: string) => brokers.named(name) as unknown as Incoming<never>[];

describe("TransactionalProducer", () => {
  it.each([1, 2] as const)("commits and aborts, and records each outcome (version %i)", (transactionVersion) => {
    const { brokers, producer, transactions, stop } = transacting({ transactionVersion });
    brokers.queue.runFor(1000);
    stop();
    expect(producer.idle).toBe(true);
    const outcomes = transactions().map(({ type }) => type);
    expect(new Set(outcomes)).toEqual(new Set(["ok", "fail"]));
    const committed = brokers.named("EndTxn").filter(({ body }) => (body as RequestOf<typeof endTxn>).committed);
    expect(outcomes.filter((type) => type === "ok")).toHaveLength(committed.length);
    const names = new Set(transactions().map(({ name }) => name));
    const sends = brokers.history.of("send");
    expect(sends.length).toBeGreaterThan(20);
    for (const { type, transaction } of sends) expect([type, names.has(transaction!)]).toEqual(["ok", true]);
    expect(brokers.history.of("report")).toEqual([]);
  });

  it("with version 2, lets brokers add partitions and starts each transaction in the returned epoch", () => {
    const { brokers, stop } = transacting();
    brokers.queue.runFor(1000);
    stop();
    expect([...brokers.named("AddPartitionsToTxn"), ...brokers.named("AddOffsetsToTxn")]).toEqual([]);
    const batches = named(brokers, "Produce").flatMap(batchesOf);
    const next = new Map<string, number>();
    for (const { index, epoch, sequence, count, isTransactional } of batches) {
      expect([isTransactional, sequence]).toEqual([true, next.get(`${index} ${epoch}`) ?? 0]);
      next.set(`${index} ${epoch}`, sequence + count);
    }
    expect(new Set(batches.map(({ epoch }) => epoch)).size).toBeGreaterThan(5);
  });

  it("with version 1, adds partitions before producing and continues its sequences", () => {
    const { brokers, stop } = transacting({ transactionVersion: 1 });
    brokers.queue.runFor(1000);
    stop();
    const entered = new Set<number>();
    const next = new Map<number, number>();
    for (const { name, incoming } of brokers.requests) {
      if (name === "EndTxn") entered.clear();
      if (name === "AddPartitionsToTxn") {
        const { v3AndBelowTopics } = incoming.body as RequestOf<typeof addPartitionsToTxn>;
        for (const partition of v3AndBelowTopics[0]!.partitions) entered.add(partition);
      }
      if (name !== "Produce") continue;
      for (const { index, epoch, sequence, count } of batchesOf(incoming as never)) {
        expect([entered.has(index), epoch, sequence]).toEqual([true, 0, next.get(index) ?? 0]);
        next.set(index, sequence + count);
      }
    }
    expect(next.size).toBe(PARTITIONS);
  });

  it("retries a commit that gets no response and uses the result of the retry", () => {
    const { brokers, producer, transactions, stop } = transacting({ abortPercent: 0 });
    let lost = 0;
    brokers.on(endTxn, ({ respond, close }) => {
      if (lost++ % 2 === 0) close();
      else respond({ errorCode: 0, producerId: 7, producerEpoch: lost });
    });
    brokers.queue.runFor(500);
    stop();
    expect(lost).toBeGreaterThan(2);
    expect(producer.idle).toBe(true);
    expect(transactions().some(({ type }) => type === "ok")).toBe(true);
    expect(transactions().some(({ type }) => type === "info")).toBe(false);
  });

  it("records an unknown outcome if a commit is rejected after a lost response", () => {
    const { brokers, producer, transactions, rival } = transacting({ abortPercent: 0 });
    let requested = 0;
    brokers.on(endTxn, ({ respond, close }) =>
      requested++ === 0 ? close() : respond({ errorCode: errorCodes.PRODUCER_FENCED }),
    );
    rival();
    brokers.queue.runFor(1000);
    expect([producer.idle, producer.fenced]).toEqual([true, true]);
    expect(transactions().at(-1)!.type).toBe("info");
  });

  it("stops when another producer takes its id, and its open transaction is not committed", () => {
    const { brokers, producer, errors, transactions, rival } = transacting({ abortPercent: 0 });
    errors.end.push(errorCodes.PRODUCER_FENCED);
    rival();
    brokers.queue.runFor(1000);
    expect([producer.idle, producer.fenced]).toEqual([true, true]);
    expect(transactions().at(-1)!.type).toBe("fail");
    expect(brokers.history.of("report")).toEqual([]);
  });

  it.each([1, 2] as const)(
    "aborts if records cannot be written and continues in a new epoch (version %i)",
    (transactionVersion) => {
      const { brokers, producer, errors, transactions, stop } = transacting({ transactionVersion, abortPercent: 0 });
      errors.produce.push(errorCodes.INVALID_TXN_STATE);
      brokers.queue.runFor(1000);
      stop();
      expect(producer.fenced).toBe(false);
      expect(
        transactions().filter(({ type, offsets }) => type === "ok" && offsets !== undefined).length,
      ).toBeGreaterThan(1);
      const ends = brokers.named("EndTxn").map(({ body }) => (body as RequestOf<typeof endTxn>).committed);
      expect([ends[0], ends.slice(1).includes(false)]).toEqual([false, false]);
      expect(brokers.named("InitProducerId")).toHaveLength(transactionVersion === 1 ? 2 : 1);
    },
  );

  it("when killed, records the transaction as indefinite during a commit and as failed otherwise", () => {
    for (const atCommit of [true, false]) {
      const { brokers, producer, transactions } = transacting({ abortPercent: 0, pauseMs: 5 });
      brokers.on(atCommit ? endTxn : produce, () => producer.kill());
      brokers.queue.runFor(1000);
      expect(producer.idle).toBe(true);
      expect(transactions().at(-1)!.type).toBe(atCommit ? "info" : "fail");
    }
  });

  it("reports an error that a correct client never receives", () => {
    const { brokers, errors } = transacting({ abortPercent: 0 });
    errors.end.push(errorCodes.PRODUCER_FENCED);
    brokers.queue.runFor(1000);
    expect(brokers.history.of("report").map(({ name, detail }) => `${name} ${detail}`)).toEqual([
      "unexpected-transaction-error id: EndTxn returned PRODUCER_FENCED",
    ]);
  });
});

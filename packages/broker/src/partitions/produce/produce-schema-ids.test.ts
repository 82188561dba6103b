import { gunzipSync, gzipSync } from "node:zlib";
import {
  checkBatchRecords,
  encodeBatch,
  errorCodes,
  findCoordinator,
  initProducerId,
  produce,
} from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { BrokerPorts } from "../../ports.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { CONFIRMED_MS, TIMEOUT_MS } from "../replica/append/schema-lookups.ts";

const { NONE, INVALID_RECORD, NOT_ENOUGH_REPLICAS } = errorCodes;
const VALUES = "confluent.value.schema.validation";
const gzip = {
  compress: (_codec: string, bytes: Uint8Array) => gzipSync(bytes),
  decompress: (_codec: string, bytes: Uint8Array) => gunzipSync(bytes),
};

type BatchOptions = Omit<Parameters<typeof encodeBatch>[0], "records"> & { readonly key?: string };

/** A payload with a schema id below 128. */
const withId = (id: number, text = "") => `\0\0\0\0${String.fromCharCode(id)}${text}`;

/** Starts a node with the topic `t`, whose value subject has the schemas 1 and 2. */
function setUp(setting = VALUES, ports: Partial<BrokerPorts> = {}) {
  const registry = {
    schemas: new Set(["t-value 1", "t-value 2", "t-key 3", "other-value 4"]),
    state: "up" as "up" | "failing" | "silent",
    lookups: 0,
    threadReads: 0,
  };
  const own: Partial<BrokerPorts> = {
    decompression: gzip,
    recordsReader: {
      read(batch, header, rules, done) {
        registry.threadReads++;
        const report = checkBatchRecords(batch, header, structuredClone(rules), { with: gzip, bytesMax: 2 ** 24 });
        sim.scheduler.timers.set(5, () => done(structuredClone(report)));
      },
    },
    subjects: {
      hasSchema(subject, id, done) {
        registry.lookups++;
        const result = registry.state === "up" ? registry.schemas.has(`${subject} ${id}`) : new Error("no leader");
        if (registry.state !== "silent") sim.scheduler.timers.set(20, () => done(result));
      },
    },
  };
  const sim: SimNode = new SimNode({ seed: 1, ports: { ...own, ...ports } });
  sim.start();
  const client = new SimClient(sim);
  client.addTopic("t", { [setting]: true });

  /** Sends a batch. Returns a function that waits for the partition's response. */
  const send = (values: readonly (string | null)[], { key, ...options }: BatchOptions = {}) => {
    const bytesOf = (text?: string | null) => (typeof text === "string" ? new TextEncoder().encode(text) : null);
    const records = values.map((value) => ({ timestamp: 1000, key: bytesOf(key), value: bytesOf(value) }));
    const topicData = [{ name: "t", partitionData: [{ index: 0, records: encodeBatch({ records, ...options }) }] }];
    const transactionalId = options.transactional ? "x" : null;
    const pending = client.send(produce, { transactionalId, acks: -1, timeoutMs: 5000, topicData }, { version: 12 });
    return () => {
      sim.until(() => pending.settled);
      return pending.response!.responses[0]!.partitionResponses[0]!;
    };
  };
  const errorOf = (...sent: Parameters<typeof send>) => send(...sent)().errorCode;
  return { sim, client, registry, send, errorOf };
}

it("accepts the subject's ids and nulls, and rejects a batch with any other record", () => {
  const { client, send, errorOf } = setUp();
  expect(errorOf([withId(1), null, withId(2)], { key: "plain" })).toBe(NONE);
  const reason = "the value has schema id 4, which is not registered under the subject t-value";
  expect(send([withId(1), withId(4)])()).toMatchObject({
    errorCode: INVALID_RECORD,
    errorMessage: `record 1 of the batch is invalid: ${reason}`,
    recordErrors: [{ batchIndex: 1, batchIndexErrorMessage: reason }],
  });
  expect(send([null, withId(1), "plain"])()).toMatchObject({
    errorCode: INVALID_RECORD,
    recordErrors: [{ batchIndex: 2, batchIndexErrorMessage: expect.stringContaining("the value has no schema id") }],
  });
  expect(client.offset("t", -1)).toBe(3);
});

it("validates keys against the key subject", () => {
  const { errorOf } = setUp("confluent.key.schema.validation");
  expect([3, 1].map((id) => errorOf(["plain"], { key: withId(id) }))).toEqual([NONE, INVALID_RECORD]);
});

it("validates compressed batches inline and on a thread", () => {
  const { registry, errorOf } = setUp();
  const compressed = { compression: { codec: "gzip", with: gzip } } as const;
  for (const [count, options] of [
    [1, compressed],
    [70_000, compressed],
  ] as const) {
    const errors = [1, 4].map((id) => errorOf([...Array(count).fill(null), withId(id)], options));
    expect(errors).toEqual([NONE, INVALID_RECORD]);
  }
  expect(registry.threadReads).toBe(2);
});

it("validates a batch that is read over several event loop turns", { tags: "long" }, () => {
  const { send } = setUp();
  // The first batch uses up part of the turn's budget of 100,000 records.
  const nulls: null[] = Array(60_000).fill(null);
  const responses = [send([...nulls, "plain"]), send([withId(1), ...nulls, withId(4)])];
  expect(responses.map((response) => response().recordErrors[0]?.batchIndex)).toEqual([60_000, 60_001]);
});

it("accepts a new schema at once, and stops accepting a deleted one when its confirmation expires", () => {
  const { sim, registry, errorOf } = setUp();
  expect(errorOf([withId(5)])).toBe(INVALID_RECORD);
  registry.schemas.add("t-value 5");
  expect(errorOf([withId(5)])).toBe(NONE);
  registry.schemas.delete("t-value 5");
  expect(errorOf([withId(5)])).toBe(NONE);
  expect(registry.lookups).toBe(2);
  sim.advance(CONFIRMED_MS);
  expect(errorOf([withId(5)])).toBe(INVALID_RECORD);
});

it("a batch of many unknown ids costs one lookup", () => {
  const { registry, errorOf } = setUp();
  expect(errorOf(Array.from({ length: 100 }, (_, index) => withId(10 + index)))).toBe(INVALID_RECORD);
  expect(registry.lookups).toBe(1);
});

it.each([false, true])(
  "later batches wait for one whose id is being looked up (transactional: %s)",
  (transactional) => {
    const { sim, client, send, errorOf } = setUp();
    let producer = { producerId: 0, producerEpoch: 0 };
    sim.eventually(() => {
      client.ask(findCoordinator, { keyType: 1, coordinatorKeys: ["x"] });
      const body = { transactionalId: transactional ? "x" : null, transactionTimeoutMs: 60_000 };
      const { errorCode, producerId, producerEpoch } = client.ask(initProducerId, body, { version: 4 })!;
      producer = { producerId, producerEpoch };
      return errorCode === NONE;
    });
    expect(errorOf([withId(1)])).toBe(NONE);
    const values = [withId(2), withId(1), null];
    const responses = values.map((value, baseSequence) => send([value], { ...producer, baseSequence, transactional }));
    expect(responses.map((response) => response().baseOffset)).toEqual([1, 2, 3]);
  },
);

it("returns a retriable error while the registry fails or is silent, even for an id that passed earlier", () => {
  const { sim, registry, send, errorOf } = setUp();
  expect(errorOf([withId(1)])).toBe(NONE);
  sim.advance(CONFIRMED_MS);
  for (const [state, reason] of [
    ["failing", "no leader"],
    ["silent", `within ${TIMEOUT_MS} ms`],
  ] as const) {
    registry.state = state;
    const errorMessage = expect.stringContaining(reason);
    expect(send([withId(1)])()).toMatchObject({ errorCode: NOT_ENOUGH_REPLICAS, errorMessage });
  }
  registry.state = "up";
  expect(errorOf([withId(1)])).toBe(NONE);
});

it("a new producer's second batch does not overtake a first one that must be retried", () => {
  const { registry, errorOf } = setUp();
  expect(errorOf([null])).toBe(NONE);
  const attempt = () =>
    [withId(1), null].map((value, baseSequence) => errorOf([value], { producerId: 7, producerEpoch: 0, baseSequence }));
  registry.state = "failing";
  const rejected = [NOT_ENOUGH_REPLICAS, errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER];
  expect([attempt(), attempt()]).toEqual([rejected, rejected]);
  registry.state = "up";
  expect(attempt()).toEqual([NONE, NONE]);
});

it("a leader without a registry rejects records until validation is disabled", () => {
  const { client, send, errorOf } = setUp(VALUES, { subjects: undefined });
  expect(send([withId(1)])()).toMatchObject({
    errorCode: errorCodes.INVALID_CONFIG,
    errorMessage: expect.stringContaining("its leader runs no schema registry"),
  });
  client.configure("topic", "t", { [VALUES]: false });
  expect(errorOf([withId(1), "plain"])).toBe(NONE);
});

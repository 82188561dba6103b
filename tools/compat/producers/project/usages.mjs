// The ways of using a producer that are compared. docs/getting-started/choose-a-client.md shows the safe ones.
import assert from "node:assert";
import kafkajs from "kafkajs";
import * as platformatic1 from "platformatic-1";
import * as platformatic2 from "platformatic-2";
// ../main.ts extracts this file from that page.
import { createSender } from "./sender.mjs";

export const TOPIC = "orders";

/**
 * @typedef {(messages: { key?: string, value: string }[]) => Promise<unknown>} Send
 * @typedef {(brokers: string[]) => Promise<{ send: Send, close?: () => Promise<void> }>} Connect
 * @typedef {object} Usage
 * @property {Connect} connect
 * @property {boolean} [overlaps] Whether a send starts before the previous one has ended.
 * @property {boolean} [spansPartitions] Whether the records of one send have different keys.
 * @property {boolean} [isKeyless] Whether each send has one record without a key.
 * @property {boolean} [mustResume] Whether some run must have a failed send, and an acknowledged one after it.
 * @property {string[]} [prevents] The anomalies that the manual rules out for this usage.
 */

/** @returns {Connect} */
function kafkaJS(options, { Kafka, logLevel, Partitioners } = kafkajs) {
  return async (brokers) => {
    const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, ...options });
    await producer.connect();
    return { send: (messages) => producer.send({ topic: TOPIC, messages }) };
  };
}

/** @returns {Connect} */
function platformatic({ Producer, stringSerializers: serializers }, options, sendOptions) {
  return async (bootstrapBrokers) => {
    const producer = new Producer({ clientId: "shop", bootstrapBrokers, serializers, ...options });
    const withTopic = (message) => ({ topic: TOPIC, ...message });
    return { send: (messages) => producer.send({ ...sendOptions, messages: messages.map(withTopic) }) };
  };
}

/** @returns {Connect} */
function wrapper(options) {
  return async (brokers) => {
    const sender = createSender(new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }), options);
    await assert.rejects(sender.send(TOPIC, undefined, ["no key"]), /a key is required/);
    const valuesOf = (messages) => messages.map(({ value }) => value);
    return { send: (messages) => sender.send(TOPIC, messages[0].key, valuesOf(messages)), close: sender.close };
  };
}

const IDEMPOTENT = { idempotent: true };
/** Makes sends fail during the simulated faults, as they do in a longer outage. */
const FEW_RETRIES = { idempotent: true, retry: { retries: 2 } };
const ONE_RETRY = { retry: { retries: 1 } };
const ALL = ["lost", "duplicated", "reordered", "stalled"];

/** @type {Record<string, Usage>} */
export const USAGES = {
  KafkaJS: { connect: kafkaJS({}), prevents: ["lost", "reordered", "stalled"] },
  "KafkaJS, overlapping": { connect: kafkaJS({}), overlaps: true, prevents: ["lost"] },
  "KafkaJS, no key": { connect: kafkaJS({}), isKeyless: true, prevents: ["lost"] },
  "KafkaJS, several partitions": { connect: kafkaJS({}), spansPartitions: true },
  "KafkaJS, idempotent, overlapping": { connect: kafkaJS(IDEMPOTENT), overlaps: true },
  "KafkaJS, idempotent, no key": { connect: kafkaJS(IDEMPOTENT), isKeyless: true },
  "KafkaJS, idempotent, several partitions": { connect: kafkaJS(IDEMPOTENT), spansPartitions: true },
  "KafkaJS, idempotent, 2 retries": { connect: kafkaJS(FEW_RETRIES) },
  "KafkaJS, wrapper, overlapping": { connect: wrapper(), overlaps: true, prevents: ALL },
  "KafkaJS, wrapper, overlapping, 1 retry": {
    connect: wrapper(ONE_RETRY),
    overlaps: true,
    mustResume: true,
    prevents: ALL,
  },
  "Platformatic 2": { connect: platformatic(platformatic2), prevents: ["lost"] },
  "Platformatic 2, idempotent": { connect: platformatic(platformatic2, IDEMPOTENT), prevents: ALL },
  "Platformatic 2, idempotent, overlapping": {
    connect: platformatic(platformatic2, IDEMPOTENT),
    overlaps: true,
    prevents: ["lost"],
  },
  "Platformatic 2, idempotent, several partitions": {
    connect: platformatic(platformatic2, IDEMPOTENT),
    spansPartitions: true,
    prevents: ALL,
  },
  "Platformatic 1, idempotent": { connect: platformatic(platformatic1, IDEMPOTENT) },
  "Platformatic 1, acks: -1": { connect: platformatic(platformatic1, {}, { acks: -1 }), prevents: ["lost"] },
};

/** @returns {Record<string, Usage>} The usages of `@cookiemonsterdev/kafka-core`, given its exports. */
export function kafkaCoreUsages(client) {
  const connect = kafkaJS(IDEMPOTENT, client);
  return {
    "kafka-core, idempotent": { connect, prevents: ALL },
    "kafka-core, idempotent, overlapping": { connect, overlaps: true, prevents: ALL },
    "kafka-core, idempotent, no key": { connect, isKeyless: true, prevents: ALL },
    "kafka-core, idempotent, several partitions": { connect, spansPartitions: true, prevents: ALL },
    "kafka-core, idempotent, overlapping, lingerMs: 0": {
      connect: kafkaJS({ ...IDEMPOTENT, lingerMs: 0 }, client),
      overlaps: true,
    },
    "kafka-core, idempotent, 1 retry": { connect: kafkaJS({ ...IDEMPOTENT, ...ONE_RETRY }, client) },
  };
}

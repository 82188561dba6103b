// The ways of using a producer that are compared. docs/getting-started/choose-a-client.md shows the safe ones.
import kafkajs from "kafkajs";
import * as platformatic1 from "platformatic-1";
import * as platformatic2 from "platformatic-2";

export const TOPIC = "orders";

/**
 * @typedef {(messages: { key?: string, value: string }[]) => Promise<unknown>} Send
 * @typedef {(brokers: string[]) => Promise<{ send: Send, disconnect?: () => Promise<void> }>} Connect
 * @typedef {object} Usage
 * @property {Connect} connect
 * @property {boolean} [overlaps] Whether a send starts before the previous one has ended.
 * @property {boolean} [spansPartitions] Whether the records of one send have different keys.
 * @property {boolean} [isKeyless] Whether each send has one record without a key.
 * @property {string[]} [prevents] The anomalies that the manual rules out for this usage.
 */

/** @returns {Connect} */
function kafkaJS(options) {
  return async (brokers) => {
    const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING });
    const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner, ...options });
    await producer.connect();
    return { send: (messages) => producer.send({ topic: TOPIC, messages }), disconnect: () => producer.disconnect() };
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

/**
 * Uses a new producer after each failed send.
 *
 * @param {Connect} connect
 * @returns {Connect}
 */
function replacing(connect) {
  return async (brokers) => {
    let producer = await connect(brokers);
    const send = async (messages) => {
      try {
        producer ??= await connect(brokers);
        await producer.send(messages);
      } catch (error) {
        const failed = producer;
        producer = undefined;
        await failed?.disconnect();
        throw error;
      }
    };
    return { send };
  };
}

const IDEMPOTENT = { idempotent: true };
/** Makes sends fail during the simulated faults, as they do in a longer outage. */
const FEW_RETRIES = { idempotent: true, retry: { retries: 2 } };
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
  "KafkaJS, idempotent, 2 retries, replaced": { connect: replacing(kafkaJS(FEW_RETRIES)), prevents: ALL },
  "Platformatic 2": { connect: platformatic(platformatic2) },
  "Platformatic 2, idempotent": { connect: platformatic(platformatic2, IDEMPOTENT), prevents: ALL },
  "Platformatic 2, idempotent, overlapping": {
    connect: platformatic(platformatic2, IDEMPOTENT),
    overlaps: true,
    prevents: ["lost"],
  },
  "Platformatic 2, idempotent, several partitions": {
    connect: platformatic(platformatic2, IDEMPOTENT),
    spansPartitions: true,
    prevents: ["lost"],
  },
  "Platformatic 1, idempotent": { connect: platformatic(platformatic1, IDEMPOTENT) },
  "Platformatic 1, acks: -1": { connect: platformatic(platformatic1, {}, { acks: -1 }), prevents: ["lost"] },
};

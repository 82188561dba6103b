// One service, written for each client: it stores every order, and copies it to a second topic.

const GROUP = { groupId: "billing", sessionTimeout: 6000, rebalanceTimeout: 10_000, heartbeatInterval: 1000 };

const SERVICES = {
  async kafkajs({ Kafka }, brokers, save) {
    const kafka = new Kafka({ brokers });
    const producer = kafka.producer();
    const consumer = kafka.consumer({ ...GROUP, maxWaitTimeInMs: 500 });
    await producer.connect();
    await consumer.subscribe({ topic: "orders", fromBeginning: true });
    consumer.on(consumer.events.CRASH, ({ payload }) => {
      if (!payload.restart) throw payload.error;
    });
    await consumer.run({
      async eachMessage({ message: { key, value } }) {
        await save(key.toString());
        await producer.send({ topic: "invoices", messages: [{ key, value }] });
      },
    });
  },

  async "@platformatic/kafka"({ Consumer, Producer, stringDeserializers, stringSerializers }, brokers, save) {
    const connection = { clientId: "billing", bootstrapBrokers: brokers, retries: 20, retryDelay: 200 };
    const producer = new Producer({ ...connection, serializers: stringSerializers });
    const consumer = new Consumer({ ...connection, ...GROUP, deserializers: stringDeserializers, maxWaitTime: 500 });
    const position = { mode: "committed", fallbackMode: "earliest", autocommit: false };
    for await (const message of await consumer.consume({ topics: ["orders"], ...position })) {
      await save(message.key);
      await producer.send({ acks: -1, messages: [{ topic: "invoices", key: message.key, value: message.value }] });
      await message.commit();
    }
  },
};

/** Returns the options of `simulate`. The buggy service stores an order again if it is delivered again. */
exports.billing = ({ simulator, client, library }, { isBuggy = false } = {}) => ({
  topics: {
    orders: { input: Array.from({ length: 20 }, (_, id) => ({ key: `order-${id}`, value: "paid" })) },
    invoices: {},
  },
  processes: {
    billing: {
      instances: 2,
      run: ({ brokers, store }) =>
        SERVICES[client](library, brokers, (id) => store.set(isBuggy ? `${id}/${Math.random()}` : id, id)),
    },
  },
  check({ records, store, group }) {
    simulator.exactlyOnce(records("orders"), store.entries(), { outputId: ({ value }) => value });
    simulator.atLeastOnce(records("orders"), records("invoices"));
    simulator.caughtUp(group("billing"));
  },
});

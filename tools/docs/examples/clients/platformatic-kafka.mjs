import { Consumer, Producer, stringDeserializers, stringSerializers } from "@platformatic/kafka";

export async function send({ brokers: bootstrapBrokers }, topic, values) {
  const producer = new Producer({ clientId: "writer", bootstrapBrokers, serializers: stringSerializers });
  const messages = values.map((value) => ({ topic, key: "one partition", value }));
  await producer.send({ acks: -1, messages, compression: "gzip" });
  await producer.close();
}

export async function receive({ brokers: bootstrapBrokers }, topic, count) {
  const options = { clientId: "reader", groupId: "readers", bootstrapBrokers, deserializers: stringDeserializers };
  const consumer = new Consumer(options);
  const stream = await consumer.consume({ topics: [topic], mode: "earliest" });
  const values = [];
  for await (const { value } of stream) {
    values.push(value);
    if (values.length === count) break;
  }
  await consumer.close(true);
  return values;
}

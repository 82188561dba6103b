import kafkajs from "kafkajs";

const clientOf = ({ brokers }) => new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.ERROR });

export async function send(kafka, topic, values) {
  const producer = clientOf(kafka).producer({ idempotent: true });
  await producer.connect();
  const messages = values.map((value) => ({ key: "one partition", value }));
  await producer.send({ topic, messages, compression: kafkajs.CompressionTypes.GZIP });
  await producer.disconnect();
}

export async function receive(kafka, topic, count) {
  const consumer = clientOf(kafka).consumer({ groupId: "readers", maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  const values = [];
  await new Promise((resolve, reject) => {
    const eachMessage = async ({ message }) => {
      values.push(String(message.value));
      if (values.length === count) resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  return values;
}

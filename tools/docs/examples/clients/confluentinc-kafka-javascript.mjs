import confluent from "@confluentinc/kafka-javascript";

const { Kafka, logLevel } = confluent.KafkaJS;
const clientOf = ({ brokers }) => new Kafka({ kafkaJS: { brokers, logLevel: logLevel.ERROR } });

export async function send(kafka, topic, values) {
  const producer = clientOf(kafka).producer({ kafkaJS: { idempotent: true } });
  await producer.connect();
  await producer.send({ topic, messages: values.map((value) => ({ value })) });
  await producer.disconnect();
}

export async function receive(kafka, topic, count) {
  const consumer = clientOf(kafka).consumer({ kafkaJS: { groupId: "readers", fromBeginning: true } });
  await consumer.connect();
  await consumer.subscribe({ topic });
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

import { startBroker } from "@chronik/broker/node";
import { Kafka, logLevel } from "kafkajs";

const broker = await startBroker({ dataDir: "data" }); // Listens on a free local port unless you pass `port`.

const kafka = new Kafka({ brokers: [broker.bootstrapServer], logLevel: logLevel.ERROR });
const producer = kafka.producer();
await producer.connect();
await producer.send({ topic: "greetings", messages: [{ value: "hello" }] });
await producer.disconnect();

const consumer = kafka.consumer({ groupId: "readers" });
await consumer.subscribe({ topic: "greetings", fromBeginning: true });
const value = await new Promise((resolve) => {
  consumer.run({ eachMessage: async ({ message }) => resolve(message.value) });
});
console.log(`${value}`); // hello

await consumer.disconnect();
await broker.stop();

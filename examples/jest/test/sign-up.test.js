const { startNode } = require("@chronik/server");
const { Kafka } = require("kafkajs");
const { signUp } = require("../sign-up");

let kafka;
let producer;

beforeAll(async () => {
  kafka = await startNode({ memory: true, topics: ["sign-ups"] });
  producer = new Kafka({ brokers: kafka.brokers }).producer();
  await producer.connect();
});

afterAll(async () => {
  await producer.disconnect();
  await kafka.close();
});

test("publishes a record keyed by the user's id", async () => {
  await signUp(producer, { id: "1", mail: "ada@example.org" });
  const [record] = await kafka.records("sign-ups");
  expect(record.key).toBe("1");
  expect(JSON.parse(record.value)).toEqual({ id: "1", mail: "ada@example.org" });
});

test("fails if the producer is not authorized for the topic", async () => {
  kafka.failNext("Produce", "TOPIC_AUTHORIZATION_FAILED");
  await expect(signUp(producer, { id: "2", mail: "bob@example.org" })).rejects.toThrow("Not authorized");
});

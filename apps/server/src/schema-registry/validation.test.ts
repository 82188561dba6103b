import kafkajs, { type Message } from "kafkajs";
import { expect, it, onTestFinished } from "vitest";
import { startCluster, startNode } from "../embedded/start.ts";

const topics = [{ name: "orders", configs: { "confluent.value.schema.validation": true } }];

/** Registers an Avro schema under the subject. Returns the prefix and the header value that identify it. */
async function register(url: string | undefined, subject: string, name: string) {
  const body = JSON.stringify({ schema: JSON.stringify({ type: "fixed", name, size: 1 }) });
  const post = { method: "POST", headers: { "content-type": "application/json" }, body };
  await fetch(`${url}/config/${subject}`, { ...post, method: "PUT", body: '{"compatibility":"NONE"}' });
  const response = await fetch(`${url}/subjects/${subject}/versions`, post);
  const { id, guid } = (await response.json()) as { id: number; guid: string };
  return { prefix: Buffer.of(0, 0, 0, 0, id), header: Buffer.from(`01${guid.replaceAll("-", "")}`, "hex") };
}

it("validates ids and GUIDs of plain and compressed batches against the node's registry", async () => {
  const kafka = await startNode({ memory: true, schemaRegistry: true, topics });
  onTestFinished(() => kafka.close());
  const own = await register(kafka.schemaRegistryUrl, "orders-value", "Order");
  const other = await register(kafka.schemaRegistryUrl, "users-value", "User");
  const client = new kafkajs.Kafka({ ...kafka.clientSettings.kafkajs, logLevel: kafkajs.logLevel.NOTHING });
  const producer = client.producer();
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  // Large enough to be decompressed on a worker thread.
  const large = { value: Buffer.concat([own.prefix, Buffer.alloc(100_000)]) };
  const send = (message: Message) =>
    producer.send({ topic: "orders", compression: kafkajs.CompressionTypes.GZIP, messages: [large, message] });

  await send({ value: "x", headers: { __value_schema_id: own.header } });
  await expect(send({ value: "x", headers: { __value_schema_id: other.header } })).rejects.toMatchObject({ code: 87 });
  await expect(kafka.produce("orders", [other.prefix])).rejects.toThrow(
    "not registered under the subject orders-value",
  );
  expect(await kafka.records("orders")).toHaveLength(2);
});

it("accepts a schema that was just registered on any node", { tags: "long" }, async () => {
  const kafka = await startCluster({ memory: true, schemaRegistry: true, topics });
  onTestFinished(() => kafka.close());
  for (const [index, node] of kafka.nodes.entries()) {
    const { prefix } = await register(node.schemaRegistryUrl, "orders-value", `Order${index}`);
    await kafka.produce("orders", [prefix]);
  }
  expect(await kafka.records("orders")).toHaveLength(3);
});

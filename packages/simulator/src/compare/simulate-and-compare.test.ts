/** @module-tag long */
import { fileURLToPath } from "node:url";
import { Kafka, logLevel } from "kafkajs";
import { expect, test } from "vitest";
import { type ComparisonOptions, type ProcessContext, simulateAndCompare } from "../index.ts";

const input = Array.from({ length: 8 }, (_, n) => ({ key: `order-${n}`, value: "paid" }));
const QUICK = { seeds: 10, faults: ["processCrashes"], durationMs: 1000, settleMs: 20_000 } as const;

function consumer(handle: (key: string, context: ProcessContext) => unknown): ComparisonOptions {
  async function app(context: ProcessContext) {
    const kafka = new Kafka({ brokers: context.brokers, logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId: "app", sessionTimeout: 6000, heartbeatInterval: 1000 });
    await consumer.subscribe({ topic: "orders", fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void (await handle(`${message.key}`, context)) });
  }
  return { ...QUICK, topics: { orders: { input } }, processes: { app } };
}

function api(env: Record<string, string>): ComparisonOptions {
  const entry = fileURLToPath(new URL("../service/testing/orders/api.cjs", import.meta.url));
  return {
    ...QUICK,
    topics: { events: {} },
    processes: { api: { entry, env: { BROKER: "localhost:9092", ...env } } },
    requests: { orders: { to: "api", input: input.map(({ key }) => ({ path: "/orders", body: { id: key } })) } },
  };
}

test("passes an idempotent service with generated values", async () => {
  const options = consumer((key, { store }) => store.set(key, { at: new Date(), token: Math.random() }));
  expect(await simulateAndCompare({ ...options, seeds: 3 })).toMatchObject({ ignored: ["store.value.token"] });
});

test("waits for a slow timer before it takes a result as final", async () => {
  const options = consumer(async (key, { store }) => {
    await store.set(key, "pending");
    setTimeout(() => store.set(`sent/${key}`, true), 40_000);
  });
  const lines: string[] = [];
  await simulateAndCompare({
    ...options,
    faults: false,
    seeds: 1,
    settleMs: 60_000,
    onProgress: (line) => lines.push(line),
  });
  expect(lines).toContain("Comparing: the store (16)");
});

test("finds a repeated side effect, and follows its input", async () => {
  const options = consumer((key, { store }) => store.set(crypto.randomUUID(), key));
  await expect(simulateAndCompare(options)).rejects.toThrow(/unexpected value[\s\S]*What happened to orders-/);
});

test("does not pass a service without output", async () => {
  const app = ({ store }: ProcessContext) => store.set("migrated", true);
  const options = { ...QUICK, topics: { orders: { input } }, processes: { app } };
  await expect(simulateAndCompare(options)).rejects.toThrow("the input has no effect");
});

test("does not pass a service that crashes without faults, even if it recovers", async () => {
  const options = consumer(async (key, { store }) => {
    const isNew = (await store.get(key)) === undefined;
    await store.set(key, true);
    if (isNew && key === "order-3") process.exit(3);
  });
  await expect(simulateAndCompare(options)).rejects.toThrow(/app-1 crashes without any fault.* exits with code 3/);
});

test("accepts either outcome of a request that failed", async () => {
  const summary = await simulateAndCompare({ ...api({}), faults: ["httpErrors", "httpLostResponses"], seeds: 3 });
  expect(summary.inconclusive).toEqual([]);
});

test("finds an acknowledged request without its record", async () => {
  await expect(simulateAndCompare(api({ RESPONDS_EARLY: "true" }))).rejects.toThrow("topic events lacks");
});

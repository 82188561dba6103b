/** @module-tag long */
import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import { expect, test } from "vitest";
import { atLeastOnce, type ProcessContext, type SimulationOptions, simulate, simulateAndCompare } from "../index.ts";

async function run({ brokers, store }: ProcessContext) {
  await sleep(1000);
  const consumer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).consumer({ groupId: "app" });
  await consumer.subscribe({ topic: "orders" });
  await consumer.run({ eachMessage: ({ message }) => store.set(`${message.key}`, true) });
}

const options: SimulationOptions = {
  topics: { orders: { input: Array.from({ length: 12 }, (_, n) => ({ key: `order-${n}`, value: "paid" })) } },
  processes: { app: run },
  check: ({ records, store }) => atLeastOnce(records("orders"), store.entries()),
};

test.each([1, 2])("%i consumers that start at the latest offset get the whole input", async (instances) => {
  await simulate({ ...options, processes: { app: { run, instances } }, faults: false, seeds: 4 });
});

test("still finds the records that such a consumer skips after a crash", async () => {
  await expect(simulate({ ...options, faults: ["processCrashes"], seeds: 10 })).rejects.toThrow(
    /were postponed by[\s\S]*before any commit/,
  );
});

test("does not postpone the input for a lookup of the end offsets", async () => {
  async function job({ brokers, store }: ProcessContext) {
    await sleep(10_000);
    const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
    const ends = await kafka.admin().fetchTopicOffsets("orders");
    if (ends.every(({ high }) => high === "0")) return;
    const consumer = kafka.consumer({ groupId: "job" });
    await consumer.subscribe({ topic: "orders", fromBeginning: true });
    await consumer.run({ eachMessage: ({ message }) => store.set(`${message.key}`, true) });
  }
  const batch = { ...options, processes: { job }, faults: false, seeds: 1, settleMs: 20_000 } as const;
  await simulate(batch);
  await expect(simulate({ ...batch, check: () => false })).rejects.not.toThrow("postponed");
});

test("does not start a run of functions again if it passes", async () => {
  let starts = 0;
  await simulate({ ...options, check: () => {}, beforeRun: () => void starts++, faults: false, seeds: 1 });
  // The first seed runs twice.
  expect(starts).toBe(2);
});

test("waits for each group of a process, also after a fault", async () => {
  async function app({ brokers, store }: ProcessContext) {
    setInterval(() => fetch("http://ping", { method: "POST" }), 500);
    for (const groupId of ["a", "b"]) {
      const consumer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).consumer({ groupId });
      await consumer.subscribe({ topic: "orders" });
      await consumer.run({ eachMessage: ({ message }) => store.set(`${groupId}/${message.key}`, `${message.key}`) });
      await sleep(10_000);
    }
  }
  const { runs } = await simulate({
    ...options,
    processes: { app },
    check: ({ records, store }) =>
      atLeastOnce(records("orders"), store.entries("b/"), { outputId: ({ value }) => `${value}` }),
    http: { "http://ping": () => new Response() },
    faults: ["httpErrors"],
    settleMs: 20_000,
    seeds: 1,
  });
  expect(runs[0]!.faults).toBeGreaterThan(0);
});

test("postpones requests for a consumer of a topic that another process writes", async () => {
  function api({ brokers }: ProcessContext) {
    const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
    createServer(async ({ url }, response) => {
      await producer.connect();
      await producer.send({ topic: "orders", messages: [{ key: url!, value: "paid" }] });
      response.end();
    }).listen(3000);
  }
  const input = Array.from({ length: 12 }, (_, n) => ({ path: `/order-${n}` }));
  const requests = { orders: { to: "api", input } };
  const common = { topics: { orders: {} }, processes: { api, run }, requests, faults: false, seeds: 1 } as const;
  await simulate({ ...options, ...common });
  expect((await simulateAndCompare(common)).ignored).toEqual([]);
});

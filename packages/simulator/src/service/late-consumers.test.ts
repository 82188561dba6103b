/** @module-tag long */
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import { expect, test } from "vitest";
import { atLeastOnce, type ProcessContext, type SimulationOptions, simulate } from "../index.ts";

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
  await expect(simulate({ ...options, faults: ["processCrashes"], seeds: 10 })).rejects.toThrow("before any commit");
});

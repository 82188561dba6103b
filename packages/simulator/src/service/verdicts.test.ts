/** @module-tag long */
import looseAssert from "node:assert";
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "kafkajs";
import { expect, onTestFinished, test, vi } from "vitest";
import { atLeastOnce, type ProcessContext, simulate } from "../index.ts";

const QUICK = { seeds: 1, faults: false, durationMs: 100, stableMs: 100, settleMs: 1000 } as const;
const processes = { app() {} };

test("shows the whole assertion, with the values that Vitest abbreviates", async () => {
  const list = (last: number) => Array.from({ length: 20 }, (_, n) => ({ n: n === 19 ? last : n }));
  for (const check of [() => assert.deepEqual(list(987), list(19)), () => expect(list(987)).toEqual(list(19))]) {
    await expect(simulate({ ...QUICK, processes, check })).rejects.toThrow(/n: 987/);
  }
});

test("shows the values that node:assert abbreviates", async () => {
  const text = (end: string) => "x".repeat(20_000) + end;
  const check = () => looseAssert.deepEqual([text("seen")], [text("wanted")]);
  await expect(simulate({ ...QUICK, processes, check })).rejects.toThrow(/xseen[\s\S]*xwanted/);
});

test.for(["check", "beforeRun"])("ends when the signal aborts during %s", async (name) => {
  const controller = new AbortController();
  const hang = () => new Promise(() => controller.abort(new Error("too late")));
  const options = { ...QUICK, processes, check() {}, [name]: hang, signal: controller.signal };
  await expect(simulate(options)).rejects.toThrow(/^too late$/);
});

test("prints how many seeds had passed when the signal aborted", async () => {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const controller = new AbortController();
  const beforeRun = ({ seed }: { seed: number }) => seed === 9 && controller.abort(new Error("too late"));
  const options = { ...QUICK, seeds: [4, 9, 2], processes, check() {}, beforeRun, signal: controller.signal };
  await expect(simulate(options)).rejects.toThrow(/^too late$/);
  expect(write).toHaveBeenCalledWith("The signal stopped the simulation in seed 9, after 1 of 3 seeds had passed.\n");
});

test("shows a request with a delayed response before its retry", async () => {
  const post = (n: number) =>
    fetch("https://pay.test", { method: "POST", body: `${n}`, signal: AbortSignal.timeout(150) });
  const simulation = simulate({
    ...QUICK,
    seeds: 20,
    faults: ["httpDelays"],
    durationMs: 1000,
    settleMs: 10_000,
    http: { "https://pay.test": (_, { store }) => store.set(crypto.randomUUID(), 1).then(() => new Response()) },
    processes: {
      async app({ store }) {
        for (let n = 0; n < 50; n++)
          await post(n)
            .catch(() => post(n))
            .then(() => sleep(20));
        await store.set("done", 1);
      },
    },
    check: ({ store }) => assert.equal(store.entries().length, 51),
  });
  await expect(simulation).rejects.toThrow(/took effect although app-1 got an error, and was sent again/);
});

test("calls beforeRun before every run, including the repetition of a seed", async () => {
  const seeds: number[] = [];
  await simulate({ ...QUICK, seeds: [4, 9], processes, check() {}, beforeRun: ({ seed }) => seeds.push(seed) });
  expect(seeds).toEqual([4, 4, 9]);
});

test.for([
  ["throws", () => JSON.parse("no price"), /consumer of app-1 in group g stopped at [\s\S]*no price/],
  ["never returns", () => new Promise<void>(() => {}), /consumer of app-1 in group g sent no heartbeat after/],
] as const)("reports a consumer whose handler %s", { timeout: 60_000 }, async ([, eachMessage, report]) => {
  async function app({ brokers }: ProcessContext) {
    setInterval(() => console.log("running"), 2000);
    const consumer = new Kafka({ brokers }).consumer({ groupId: "g" });
    await consumer.subscribe({ topic: "in", fromBeginning: true });
    await consumer.run({ eachMessage });
    const healthy = new Kafka({ brokers, logLevel: 0 }).consumer({ groupId: "audit" });
    await healthy.subscribe({ topic: "in" });
    await healthy.run({ eachMessage: async () => {} });
  }
  const simulation = simulate({
    ...QUICK,
    settleMs: 40_000,
    topics: { in: { input: [{ key: "a", value: "b" }] } },
    processes: { app },
    check: ({ records }) => atLeastOnce(records("in"), []),
  });
  await expect(simulation).rejects.toThrow(report);
});

test("names the bug with which KafkaJS loses part of a send", { timeout: 120_000 }, async () => {
  const sends = Array.from({ length: 150 }, (_, n) =>
    [0, 1, 2, 3, 4, 5].map((partition) => ({ partition, key: `k-${n}-${partition}`, value: "v" })),
  );
  // The bug needs a crash during a send, so the sends follow each other without a pause.
  async function app({ brokers, store }: ProcessContext) {
    const producer = new Kafka({ brokers }).producer();
    await producer.connect();
    for (const messages of sends) await producer.send({ topic: "out", messages });
    await store.set("sent", true);
    await producer.disconnect();
  }
  const simulation = simulate({
    faults: ["brokerCrashes"],
    durationMs: 300,
    settleMs: 60_000,
    topics: { out: { partitions: 6 } },
    processes: { app },
    check: ({ records }) => expect(new Set(records("out").map(({ key }) => key)).size).toBe(sends.flat().length),
  });
  await expect(simulation).rejects.toThrow(/KafkaJS 2.2.4 loses a batch/);
});

test("a pause holds up the write before which it begins", async () => {
  async function app({ store }: ProcessContext) {
    for (let n = 0; n < 30; n++) await store.set("last", Date.now());
  }
  async function observer({ store }: ProcessContext) {
    for (let seen: unknown; ; await sleep(50)) {
      const last = await store.get<number>("last");
      if (last !== seen && Date.now() - last! > 200) await store.set("stale", true);
      seen = last;
    }
  }
  await simulate({
    ...QUICK,
    faults: ["processPauses"],
    processes: { app, observer: { run: observer, faults: false } },
    check: ({ store }) => assert.equal(store.get("stale"), true),
  });
});

test.for([
  [100, ["start", "drained", "start"]],
  [5000, ["start", "start"]],
] as const)("SIGTERM gives a handler of %i ms its grace period", async ([drainMs, expected]) => {
  async function run({ store }: ProcessContext) {
    const log = (event: string) => store.set(`log/${Math.random()}`, event);
    process.once("SIGTERM", () =>
      sleep(drainMs)
        .then(() => log("drained"))
        .then(() => process.exit()),
    );
    await log("start");
    setInterval(() => store.set("tick", 1), 20);
  }
  await simulate({
    ...QUICK,
    faults: ["processTerminations"],
    processes: { app: { run, gracePeriodMs: 1000 } },
    check: ({ store }) =>
      assert.deepEqual(
        store
          .entries("log/")
          .map(({ value }) => value)
          .slice(0, expected.length),
        expected,
      ),
  });
});

test("loses no write of a process that exits in the callback in which it is paused", async () => {
  const app = async ({ store }: ProcessContext) => {
    await sleep(150);
    for (const key of ["a", "b", "c"]) store.set(key, 1);
    process.exit(0);
  };
  await simulate({
    ...QUICK,
    seeds: 5,
    faults: ["processPauses"],
    processes: { app },
    check: ({ store }) => assert.equal(store.entries().length, 3),
  });
});

import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import { describe, expect, it } from "vitest";
import { watchingResources } from "../sandbox/async-resources.ts";
import { installSandbox } from "../sandbox/install.ts";
import { caughtUp } from "./checks.ts";
import type { Fault } from "./fault-plan.ts";
import { runSeed } from "./run.ts";
import { settingsOf } from "./settings.ts";
import type { ProcessContext, ProcessFunction, SimulationOptions } from "./types.ts";

const SHORT = { durationMs: 500, stableMs: 1500, settleMs: 6000 };

function run(main: ProcessFunction, options: Partial<SimulationOptions> = {}, faults: object[] = []) {
  installSandbox();
  const settings = settingsOf({ processes: { app: main }, check: () => {}, ...SHORT, ...options });
  const plan = faults.map((fault, index) => ({ id: index + 1, atMs: 0, durationMs: 300, ...fault }) as Fault);
  return watchingResources(() => runSeed(1, plan, settings));
}

const kafka = ({ brokers }: ProcessContext) => new Kafka({ brokers, logLevel: logLevel.NOTHING });
const producerOf = async (context: ProcessContext) => {
  const producer = kafka(context).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  return producer;
};

it("kills a process before the chosen write, not counting reads, and restarts it with the same store", async () => {
  const writes: string[][] = [];
  const main: ProcessFunction = async ({ store }) => {
    await sleep(10);
    const start = (await store.entries()).length;
    for (const step of ["a", "b", "c"]) await store.set(`${start}${step}`, true);
  };
  const check: SimulationOptions["check"] = ({ store }) => void writes.push(store.entries().map(({ key }) => key));
  const { failure } = await run(main, { check }, [{ kind: "processCrashes", process: "app-1", effects: 2 }]);
  expect(failure).toBeNull();
  expect(writes.at(-1)).toEqual(["0a", "1a", "1b", "1c"]);
});

describe("a run", { tags: "long" }, () => {
  it("writes each input once and in order, although brokers crash", async () => {
    const input = Array.from({ length: 30 }, (_, n) => ({ key: "k", value: `${n}`, headers: { n: `${n}` } }));
    const crashes = [1, 2, 3].map((node) => ({ kind: "brokerCrashes", node, atMs: node * 100, losesPower: node > 1 }));
    const { contents, faults } = await run(() => {}, { topics: { in: { input: () => input } } }, crashes);
    expect(faults).toHaveLength(3);
    expect(contents!.topics.get("in")).toMatchObject(input);
  });

  it("does not wait for a timeout if a broker loses power during a write of the input", async () => {
    // The input is large enough to keep a write in flight most of the time.
    const topics = { in: { input: Array.from({ length: 2000 }, () => ({ value: "x" })) } };
    for (const atMs of [100, 101, 102, 103]) {
      const crashes = [1, 2, 3].map((node) => ({ kind: "brokerCrashes", node, atMs, losesPower: true }));
      const { failure, contents, simulatedMs } = await run(() => {}, { topics }, crashes);
      expect(failure).toBeNull();
      expect(contents!.topics.get("in")).toHaveLength(2000);
      expect(simulatedMs).toBeLessThan(20_000);
    }
  });

  it("executes a request whose response is lost", async () => {
    const main: ProcessFunction = async (context) => {
      const producer = await producerOf(context);
      await producer.send({ topic: "out", messages: [{ value: "once" }] });
      await producer.disconnect();
    };
    const lost = { kind: "lostResponses", process: "app-1", effects: 1, durationMs: 0 };
    const { contents } = await run(main, { topics: { out: { partitions: 1 } } }, [lost]);
    expect(contents!.topics.get("out")!.map(({ value }) => value)).toEqual(["once", "once"]);
  });

  it.each([
    { kind: "processPauses", process: "app-1", effects: 0 },
    { kind: "networkPartitions", process: "app-1", nodes: [1, 2, 3] },
  ])("delays a process with $kind", async (fault) => {
    let elapsedMs = 0;
    const main: ProcessFunction = async (context) => {
      const producer = await producerOf(context);
      await sleep(200);
      await producer.send({ topic: "out", messages: [{ value: "late" }] });
      elapsedMs = performance.now();
    };
    await run(main, { topics: { out: {} } }, [{ ...fault, atMs: 100, durationMs: 2000 }]);
    expect(elapsedMs).toBeGreaterThan(2100);
  });

  it("waits for a result that comes late, and detects one that does not last", async () => {
    const main: ProcessFunction = async ({ store }) => {
      await sleep(3000);
      await store.set("done", true);
      await sleep(1400);
      await store.set("done", false);
    };
    const check: SimulationOptions["check"] = ({ store }) => assert(store.get("done"), "not done");
    expect((await run(main, { check, stableMs: 100 })).failure).toBeNull();
    expect((await run(main, { check })).failure).toMatchObject({ kind: "check", message: "not done" });
  });

  it("does not count transaction markers as lag", async () => {
    const main: ProcessFunction = async (context) => {
      const producer = kafka(context).producer({
        transactionalId: "t",
        createPartitioner: Partitioners.DefaultPartitioner,
      });
      await producer.connect();
      for (const end of ["commit", "abort"] as const) {
        const transaction = await producer.transaction();
        await transaction.send({ topic: "out", messages: [{ value: end }] });
        await transaction[end]();
      }
      const admin = kafka(context).admin();
      await admin.setOffsets({ groupId: "g", topic: "out", partitions: [{ partition: 0, offset: "1" }] });
    };
    const check: SimulationOptions["check"] = ({ group }) => caughtUp(group("g"));
    const { failure, contents } = await run(main, { topics: { out: { partitions: 1 } }, check, settleMs: 30_000 });
    expect(failure).toBeNull();
    expect(contents!.topics.get("out")!.map(({ value }) => value)).toEqual(["commit"]);
  });

  it.each<[string, ProcessFunction, Partial<SimulationOptions>, string, string]>([
    ["a crash loop", () => Promise.reject(new Error("no")), {}, "process", "app-1 keeps failing with Error: no"],
    ["a failed assertion", () => assert.equal(1, 2), {}, "process", "process app-1 threw AssertionError"],
    ["a check that returns false", () => {}, { check: () => false }, "check", "the check returned false"],
    ["a misspelled topic", () => {}, { topics: { in: {} }, check: (r) => r.records("inn") }, "check", "topics are: in"],
    ["an event storm", () => setInterval(() => {}, 1), { maxEvents: 500 }, "limit", "of them in process app-1"],
  ])("fails for %s", async (_, main, options, kind, message) => {
    const { failure } = await run(main, options);
    expect(failure).toMatchObject({ kind, message: expect.stringContaining(message) });
  });

  it("rejects a topic that the cluster does not accept", async () => {
    const topics = { in: { configs: { "retention.mss": "1" } } };
    await expect(run(() => {}, { topics })).rejects.toThrow(/cannot create topic in: .*retention\.mss/);
  });

  it("stops when its signal is aborted", async () => {
    const controller = new AbortController();
    const main = () => setTimeout(() => controller.abort(new Error("timed out")), 100);
    await expect(run(main, { signal: controller.signal })).rejects.toThrow("timed out");
  });

  it("is unaffected by another simulation that runs at the same time", async () => {
    const main: ProcessFunction = async (context) => {
      await (await producerOf(context)).send({ topic: "out", messages: [{ value: `${Math.random()} ${Date.now()}` }] });
    };
    const alone = await run(main);
    expect(alone.failure).toBeNull();
    const together = await Promise.all([run(main), run(main)]);
    expect(together.map(({ trace }) => trace)).toEqual([alone.trace, alone.trace]);
  });
});

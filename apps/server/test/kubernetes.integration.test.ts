import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { metadata } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { eventually, findBasePort } from "./chronik-process.ts";
import { SECRET, StatefulSet } from "./deploy/stateful-set.ts";
import { sendAs, sendRequest } from "./send-request.ts";
import { SteadyProducer } from "./steady-producer.ts";

/** Each pod starts twice, sequentially. */
const LONG = { tags: "long", timeout: 600_000 };

let directory: string;
let pods: StatefulSet;
let producers: readonly SteadyProducer[];

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "chronik-kubernetes-"));
  pods = new StatefulSet(directory, await findBasePort());
  for (const ordinal of pods.ordinals) pods.create(ordinal);
  await Promise.all(pods.ordinals.map((ordinal) => pods.becomesReady(ordinal)));
  // Each pod leads one of the topics.
  producers = pods.ordinals.map(
    (leader) => new SteadyProducer(pods.servers(), `led-by-${leader}`, sendAs("admin", SECRET)),
  );
  await Promise.all(producers.map((producer, leader) => producer.start([leader, (leader + 1) % 3, (leader + 2) % 3])));
  await moreRecords();
});
afterEach(async () => {
  await Promise.all([...producers.map((producer) => producer.stop()), pods.killAll()]);
  rmSync(directory, { recursive: true });
});

async function moreRecords(): Promise<void> {
  const before = producers.map(({ acknowledged }) => acknowledged);
  await eventually("records in all topics", async () =>
    producers.every(({ acknowledged }, index) => acknowledged > before[index]! + 10),
  );
}

async function expectAllRecords(): Promise<void> {
  for (const producer of producers) {
    await producer.stop();
    expect(await producer.consume()).toEqual(Array.from({ length: producer.acknowledged }, (_, n) => n));
  }
}

it("an upgrade restarts every pod without offline partitions or lost records", LONG, async () => {
  expect(await pods.rollingUpdate()).toEqual([0, 0, 0]);
  await moreRecords();
  await expectAllRecords();
  expect(pods.log).toContain("leader changed");
  await expect(sendRequest(pods.servers()[0]!, metadata, { topics: null })).rejects.toThrow();
  expect(pods.log).not.toContain("partition offline");
});

it("the preStop hook holds a needed pod until the crashed one is back in sync", LONG, async () => {
  await pods.kill(2, "SIGKILL");
  await eventually("pod 0 to be needed", async () => (await pods.ask(0, CAN_STOP)).status === 503);
  let isLetGo = false;
  const hook = pods.preStop(0).then((code) => {
    isLetGo = true;
    return code;
  });
  await eventually("the log message", async () => pods.log.includes("a /can-stop request is waiting"));
  await moreRecords();
  expect(isLetGo).toBe(false);
  pods.create(2);
  expect(await hook).toBe(0);
  expect(await pods.kill(0, "SIGTERM")).toBe(0);
  await moreRecords();
  await expectAllRecords();
  expect(pods.log).not.toContain("partition offline");
});

const CAN_STOP = { httpGet: { path: "/can-stop?lease=false", port: "admin" } };

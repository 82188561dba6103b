import {
  describeGroups,
  errorCodes,
  findCoordinator,
  joinGroup,
  metadata,
  offsetCommit,
} from "@chronik/kafka-protocol";
import { afterAll, beforeAll, expect, test } from "vitest";
import { AdminClient } from "../../../test/admin-client.ts";
import { startNode } from "../start.ts";
import type { RunningNode } from "../types.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

let kafka: RunningNode;
let client: AdminClient;
beforeAll(async () => {
  kafka = await startNode({
    memory: true,
    topics: ["orders", { name: "short", configs: { "retention.ms": HOUR_MS } }, "read"],
  });
  client = new AdminClient([{ host: "127.0.0.1", port: kafka.port }]);
  await untilCoordinated();
});
afterAll(() => kafka.close());

/** Resolves when the offsets topic exists. */
async function untilCoordinated(): Promise<void> {
  const ask = () => client.ask(findCoordinator, { keyType: 0, coordinatorKeys: ["any"] });
  while ((await ask()).coordinators[0]!.errorCode !== errorCodes.NONE);
}

const valuesOf = async (topic: string) => (await kafka.records(topic)).map(({ value }) => value);

test("deletes records past their retention time, but not records written afterwards", async () => {
  await kafka.produce("orders", ["1"]);
  await kafka.advanceTime(4 * DAY_MS);
  expect(await valuesOf("orders")).toEqual(["1"]);
  await kafka.advanceTime(4 * DAY_MS);
  expect(await valuesOf("orders")).toEqual([]);
  await kafka.produce("orders", ["2"]);
  await kafka.advanceTime(6 * DAY_MS);
  expect(await valuesOf("orders")).toEqual(["2"]);
  await kafka.advanceTime(1.5 * DAY_MS);
  expect(await valuesOf("orders")).toEqual([]);
});

test("ages a record written just before the skip, but not one written just after", async () => {
  for (let round = 0; round < 20; round++) {
    await kafka.produce("short", [`${round}`]);
    await kafka.advanceTime(HOUR_MS + 1);
    expect(await valuesOf("short")).toEqual([]);
    await kafka.produce("short", [`${round}`]);
    await kafka.advanceTime(0);
    expect(await valuesOf("short")).toEqual([`${round}`]);
  }
});

/** Returns the number of members once the group has a coordinator. */
async function membersOf(group: string): Promise<number> {
  const { groups } = await client.ask(describeGroups, { groups: [group] });
  return groups[0]!.members.length;
}

test("expires a group member that sends no heartbeats", async () => {
  const join = {
    groupId: "billing",
    sessionTimeoutMs: HOUR_MS / 2,
    rebalanceTimeoutMs: HOUR_MS / 2,
    protocolType: "test",
  };
  const protocols = [{ name: "test", metadata: new Uint8Array() }];
  let memberId = "";
  for (let error = -1; error !== errorCodes.NONE;) {
    const response = await client.ask(joinGroup, { ...join, protocols, memberId });
    error = response.errorCode;
    memberId = response.memberId;
  }
  await kafka.advanceTime(HOUR_MS / 3);
  expect(await membersOf("billing")).toBe(1);
  await kafka.advanceTime(HOUR_MS / 3);
  expect(await membersOf("billing")).toBe(0);
});

test("reports what a group has not consumed, and keeps committed offsets", async () => {
  await kafka.produce("read", ["1", "2", "3"]);
  await kafka.createTopic({ name: "unread", records: ["1"] });
  const until = (topic?: string) => kafka.untilConsumed("reader", { timeoutMs: 0, ...(topic && { topic }) });
  const { topics } = await client.ask(metadata, { topics: [{ name: "read" }] });
  const commit = async (committedOffset: number) => {
    const partitions = [{ partitionIndex: 0, committedOffset }];
    const body = { groupId: "reader", topics: [{ topicId: topics[0]!.topicId, partitions }] };
    // The group may not have a coordinator yet.
    while ((await client.ask(offsetCommit, body)).topics[0]!.partitions[0]!.errorCode !== errorCodes.NONE);
  };
  await commit(1);
  await expect(until()).rejects.toThrow(
    "group reader did not consume all records within 0 ms: it has committed read-0 up to offset 1 of 3",
  );
  await expect(until("unread")).rejects.toThrow("it has committed nothing of unread-0, which has 1 records");
  await commit(3);
  await until();
  await kafka.advanceTime(8 * DAY_MS);
  await until();
});

test("rejects invalid arguments", async () => {
  await expect(kafka.advanceTime(-1)).rejects.toThrow("ms must be an integer of at least 0, not -1");
  await expect(kafka.untilConsumed("reader", { topic: "raed" })).rejects.toThrow("there is no topic raed");
});

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startNode } from "@chronik/server";
import { Sensor } from "../sensor.js";

let kafka;
let sensor;

before(async () => {
  kafka = await startNode({ memory: true, topics: ["temperatures"] });
  sensor = new Sensor("roof", kafka.brokers);
});

after(async () => {
  await sensor.stop();
  await kafka.close();
});

test("publishes readings keyed by the sensor's name", async () => {
  await sensor.report(21);
  const [{ key, value }] = await kafka.records("temperatures");
  assert.deepEqual({ key, value }, { key: "roof", value: "21" });
});

test("retries a reading after a leader change", async () => {
  kafka.failNext("Produce", "NOT_LEADER_OR_FOLLOWER");
  await sensor.report(22);
  const records = await kafka.records("temperatures");
  assert.equal(records.at(-1).value, "22");
});

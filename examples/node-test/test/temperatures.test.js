import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startNode } from "@chronik/server";
import { Temperatures } from "../temperatures.js";

let kafka;
let temperatures;

before(async () => {
  kafka = await startNode({ memory: true, topics: ["temperatures"] });
  temperatures = new Temperatures(kafka.brokers);
  await temperatures.start();
});

after(async () => {
  await temperatures.stop();
  await kafka.close();
});

test("keeps the highest temperature", async () => {
  const records = ["18.5", "21", "19"].map((value) => ({ key: "roof", value }));
  await kafka.produce("temperatures", records);
  await kafka.untilConsumed("temperatures");
  assert.equal(temperatures.highestOf("roof"), 21);
});

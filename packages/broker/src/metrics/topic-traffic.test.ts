import { expect, it } from "vitest";
import { TopicTraffics } from "./topic-traffic.ts";

it("sums all topics, including deleted ones", () => {
  const traffics = new TopicTraffics();
  traffics.of("1", "a").bytesIn += 5;
  traffics.of("2", "b").bytesIn += 7;
  traffics.of("1", "a").bytesIn += 1;
  expect([...traffics.all()].map(({ topic, bytesIn }) => [topic, bytesIn])).toEqual([
    ["a", 6],
    ["b", 7],
  ]);
  traffics.topicDeleted("1");
  traffics.topicDeleted("1");
  expect([...traffics.all()].map(({ topic }) => topic)).toEqual(["b"]);
  // A recreated topic starts from zero.
  expect(traffics.of("3", "a").bytesIn).toBe(0);
  expect(traffics.sum("bytesIn")).toBe(13);
});

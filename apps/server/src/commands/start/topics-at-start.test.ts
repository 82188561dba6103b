import { expect, it } from "vitest";
import { parseTopics, topicsAtStart } from "./topics-at-start.ts";

const shown = (text: string) =>
  parseTopics(text).map(({ name, partitions, replicas, configs }) => {
    return [name, partitions, replicas, ...configs.map((config) => `${config.name}=${config.value}`)].join(" ");
  });

it.each([
  ["", []],
  ["orders", ["orders  "]],
  ["orders:12", ["orders 12 "]],
  ["Topic1:1:3,Topic2:1:1:compact", ["Topic1 1 3", "Topic2 1 1 cleanup.policy=compact"]],
  ["a:2\n  b::3\n", ["a 2 ", "b  3"]],
  ["a:1,cleanup.policy=compact,delete,retention.ms=5, b", ["a 1  cleanup.policy=compact,delete retention.ms=5", "b  "]],
])("understands %j", (text, topics) => expect(shown(text)).toEqual(topics));

it.each(["orders:0", "orders:x", "a/b", "a:1:1:compact:x", "retention.ms=5", "a,=5", ":3"])("rejects %j", (text) => {
  expect(() => parseTopics(text)).toThrow("must be name:partitions:replicas");
});

it("prefers flags to the environment and reports all errors", () => {
  const topics = topicsAtStart(["a:2", "c"], { KAFKA_CREATE_TOPICS: "a:1,b:1" });
  expect(topics.map(({ name, partitions }) => [name, partitions])).toEqual([
    ["a", 2],
    ["b", 1],
    ["c", null],
  ]);
  expect(() => topicsAtStart(["a:0"], { KAFKA_CREATE_TOPICS: "b:x" })).toThrow(
    /^KAFKA_CREATE_TOPICS: .*\n--topic a:0: /,
  );
});

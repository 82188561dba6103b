import { describe, expect, it } from "vitest";
import { metricNameOf, TOPIC_NAME_LENGTH_MAX, validateTopicName } from "./topic-name.ts";

describe("whyInvalidTopicName", () => {
  it.each(["a", "A-Z_0.9", "...", "__consumer_offsets", "x".repeat(TOPIC_NAME_LENGTH_MAX)])("takes %j", (name) => {
    expect(validateTopicName(name)).toBeNull();
  });

  it.each(["", ".", "..", "a b", "a/b", "ä", "a\n", "x".repeat(TOPIC_NAME_LENGTH_MAX + 1)])("rejects %j", (name) => {
    expect(validateTopicName(name)).not.toBeNull();
  });
});

describe("metricNameOf", () => {
  it("is the same for names that differ only in '.' and '_'", () => {
    expect(metricNameOf("a.b_c")).toBe(metricNameOf("a_b.c"));
    expect(metricNameOf("a.b")).not.toBe(metricNameOf("a-b"));
  });
});

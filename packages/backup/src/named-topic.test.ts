import { expect, it } from "vitest";
import { withOneTopic } from "./named-topic.ts";

it.each([
  ["node 1: pay-roll.v2-0: offsets 0 to 2 are lost", "pay-roll.v2"],
  ["node 2 does not know yet what is committed in a-1-12, which it leads", "a-1"],
  ["__consumer_offsets-3 has no leader (2 partitions have none)", "__consumer_offsets"],
  ["cannot write s3://us-east-1/data/0000000001-123456789012: timeout", null],
  ["cannot list s3://backups: getaddrinfo ENOTFOUND minio-1", null],
])("finds the topic in %j", (message, topic) => {
  expect(withOneTopic(message)).toEqual({ topic, message });
});

it("names no second topic", () => {
  expect(withOneTopic("a-0 is not fully uploaded; a-1 is not fully uploaded; secret-0 has no leader")).toEqual({
    topic: "a",
    message: "a-0 is not fully uploaded; a-1 is not fully uploaded; another topic has no leader",
  });
});

import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { createTopic } from "./create-topic.ts";
import type { LocalNodes } from "./local-nodes.ts";

test("createTopic waits for a node that has not applied the creation yet", async () => {
  const errors: number[] = [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.UNKNOWN_TOPIC_OR_PARTITION];
  const nodes = {
    responsive: [1],
    requestAny: async () => ({ topics: [{ errorCode: 0 }] }),
    request: async (_nodeId: number, api: unknown) => {
      expect(api).toBe(metadata);
      return { topics: [{ errorCode: errors.shift() ?? 0, partitions: [] }] };
    },
  };
  await createTopic(nodes as unknown as LocalNodes, { name: "orders" }, new AbortController().signal);
  expect(errors).toEqual([]);
});

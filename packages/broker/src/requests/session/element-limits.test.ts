import { checkReassignments } from "@chronik/kafka-protocol/internal";
import { expect, test } from "vitest";
import { ELEMENT_LIMITS } from "./element-limits.ts";

function decodePlan(partitionCount: number) {
  const { request, key } = checkReassignments;
  const partitions = new Array(partitionCount).fill({ partitionIndex: 0, replicas: [1, 2, 3] });
  const bytes = request.encode({ topics: [{ name: "orders", partitions }] }, 0);
  return request.decodeLeading(bytes, 0, 0, ELEMENT_LIMITS.get(key));
}

test("CheckReassignments allows a large rebalance plan, but has a limit", () => {
  expect(decodePlan(200_000).topics[0]!.partitions.length).toBe(200_000);
  expect(() => decodePlan(250_000)).toThrow("more than 1000000 array elements");
});

import { expect, it } from "vitest";
import type { Partition } from "../partitions/index.ts";
import { checkTierless } from "./findings.ts";

it("reports tiered records on a node without remote storage", () => {
  const partition = (topic: string, startOffset: number) =>
    ({ topic, startOffset, replica: { logStartOffset: 5 } }) as unknown as Partition;
  expect([...checkTierless(1, [partition("local", 5)])]).toEqual([]);
  expect([...checkTierless(1, [partition("clicks", 0)])]).toMatchObject([{ kind: "unreadableTier", topic: "clicks" }]);
});

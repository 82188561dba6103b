import type { ConsumedRecord } from "@chronik/client";
import { expect, it } from "vitest";
import { newestOf } from "./last-records.ts";

const at = (partition: number, ...timestamps: number[]) =>
  timestamps.map((timestamp, offset) => ({ partition, offset, timestamp }) as ConsumedRecord);

it("takes the newest records across partitions and preserves the order within each", () => {
  const newest = newestOf([at(0, 1, 5, 3), at(1), at(2, 2, 4)], 4);
  expect(newest.map(({ partition, offset }) => `${partition}:${offset}`)).toEqual(["2:0", "0:1", "0:2", "2:1"]);
  expect(newestOf([at(0, 1)], 4)).toHaveLength(1);
});

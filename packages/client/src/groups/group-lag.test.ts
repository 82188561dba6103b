import { expect, it } from "vitest";
import { EARLIEST } from "../topics/offsets.ts";
import { keyOf } from "../topics/partitions.ts";
import { readLags } from "./group-lag.ts";

it("counts the retained records of partitions without a committed offset", async () => {
  const existing = ["read", "subscribed", "other"].flatMap((topic) =>
    [0, 1].map((partition) => ({ topic, partition })),
  );
  const committed = ["read", "deleted"].map((topic) => ({ topic, partition: 0, offset: 9 }));
  const [lags] = await readLags(
    [{ committed, members: [{ topics: ["subscribed"] }] }],
    existing,
    async (wanted, time) => {
      const online = wanted.map(keyOf).filter((key) => key !== "subscribed-1");
      return new Map(online.map((key) => [key, time === EARLIEST ? 4 : 10]));
    },
    async () => new Map(),
  );
  expect(lags!.map((each) => [keyOf(each), each.committed, each.lag])).toEqual([
    ["deleted-0", 9, null],
    ["read-0", 9, 1],
    ["read-1", null, 6],
    ["subscribed-0", null, 6],
    ["subscribed-1", null, null],
  ]);
});

it.each([
  [40, 0],
  [25, 15],
  [5, 30],
])("counts only the retained records if the log starts at offset %i", async (start, lag) => {
  const committed = [{ topic: "orders", partition: 0, offset: 10 }];
  const lookUp = async (_: unknown, time: number) => new Map([["orders-0", time === EARLIEST ? start : 40]]);
  const [lags] = await readLags([{ committed, members: [] }], committed, lookUp, async () => new Map());
  expect(lags).toMatchObject([{ committed: 10, end: 40, lag }]);
});

it("does not count deleted records in the lag of a share group", async () => {
  const committed = [{ topic: "jobs", partition: 0, offset: 10, lag: 95 }];
  const lookUp = async (_: unknown, time: number) => new Map([["jobs-0", time === EARLIEST ? 100 : 105]]);
  const [lags] = await readLags([{ type: "share", committed, members: [] }], committed, lookUp, async () => new Map());
  expect(lags).toMatchObject([{ committed: 10, lag: 5 }]);
});

it.each([
  [3, 7],
  [500, 5],
  [1002, 3],
])("does not count the gap of a restore in the lag at offset %i", async (offset, lag) => {
  const committed = [{ topic: "orders", partition: 0, offset }];
  const gaps = new Map([["orders-0", [{ firstOffset: 5, endOffset: 1000 }]]]);
  const lookUp = async (_: unknown, time: number) => new Map([["orders-0", time === EARLIEST ? 0 : 1005]]);
  const [lags] = await readLags([{ committed, members: [] }], committed, lookUp, async () => gaps);
  expect(lags).toMatchObject([{ committed: offset, end: 1005, lag }]);
});

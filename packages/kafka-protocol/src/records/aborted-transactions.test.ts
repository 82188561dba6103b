import { expect, it } from "vitest";
import { AbortedTransactions } from "./aborted-transactions.ts";
import { type BatchHeader, batchAttributes } from "./batch-header.ts";

function batch(baseOffset: number, producerId: number, kind: "plain" | "transactional" | "marker"): BatchHeader {
  const attributes = batchAttributes({
    codec: "none",
    logAppendTime: false,
    transactional: kind !== "plain",
    control: kind === "marker",
    deleteHorizon: false,
  });
  return { baseOffset, lastOffsetDelta: 0, producerId, attributes } as BatchHeader;
}

it("finds the batches of aborted transactions, up to the marker that ends each", () => {
  const aborted = new AbortedTransactions([
    { producerId: 7, firstOffset: 5 },
    { producerId: 7, firstOffset: 1 },
  ]);
  const batches = [
    batch(0, 7, "plain"),
    batch(1, 7, "transactional"),
    batch(2, 8, "transactional"),
    batch(3, 7, "marker"),
    batch(4, 7, "transactional"),
    batch(5, 7, "transactional"),
    batch(6, 7, "marker"),
    batch(7, 7, "transactional"),
  ];
  expect(batches.filter((each) => aborted.has(each)).map(({ baseOffset }) => baseOffset)).toEqual([1, 5]);
});

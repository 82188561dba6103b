import { encodeBatch } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { countBatches } from "./fan-out.ts";

function batchAt(baseOffset: number, value = "value"): Buffer {
  const record = { timestamp: 1, key: null, value: Buffer.from(value) };
  return Buffer.from(encodeBatch({ baseOffset, records: [record, record] }));
}

test("a partial batch at the end of a response is not counted", () => {
  expect(countBatches(Buffer.concat([batchAt(10), batchAt(12), batchAt(14).subarray(0, -1)]), batchAt(0), 10)).toBe(2);
});

test.each([
  ["missing", batchAt(14)],
  ["altered", batchAt(12, "other")],
])("a batch that is %s fails the turn", (_, second) => {
  expect(() => countBatches(Buffer.concat([batchAt(10), second]), batchAt(0), 10)).toThrow("at offset 12");
});

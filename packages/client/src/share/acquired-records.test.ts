import { encodeBatch } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { splitAcquired } from "./acquired-records.ts";

const ATTRIBUTES_LOW_BYTE = 22;
const CONTROL = 0x30;
const GZIP = 1;

function batch(baseOffset: number, count: number, attributes = 0): Buffer {
  const records = Array.from({ length: count }, () => ({ key: null, value: Uint8Array.of(1), timestamp: 0 }));
  const bytes = Buffer.from(encodeBatch({ records }));
  bytes.writeBigInt64BE(BigInt(baseOffset));
  bytes[ATTRIBUTES_LOW_BYTE] = attributes;
  return bytes;
}

function split(batches: Buffer[], ...ranges: [number, number][]): string[] {
  const acquired = ranges.map(([firstOffset, lastOffset]) => ({ firstOffset, lastOffset, deliveryCount: 1 }));
  return [...splitAcquired(Buffer.concat(batches), acquired)].map(
    (part) => `${part.kind} ${part.firstOffset}-${part.lastOffset}`,
  );
}

it("returns only the acquired records of a batch", () => {
  expect(split([batch(0, 6)], [1, 2], [4, 4])).toEqual(["record 1-1", "record 2-2", "record 4-4"]);
});

it("returns transaction markers and removed offsets as ranges", () => {
  const batches = [batch(2, 1), batch(3, 1, CONTROL), batch(1e12, 1)];
  expect(split(batches, [0, 1e12 + 1])).toEqual([
    "gap 0-1",
    "record 2-2",
    `gap 3-${1e12 - 1}`,
    `record ${1e12}-${1e12}`,
    `gap ${1e12 + 1}-${1e12 + 1}`,
  ]);
});

it("does not take a batch that cannot be decompressed for a gap", () => {
  expect(split([batch(0, 3, GZIP), batch(3, 1)], [1, 3])).toEqual(["unreadable 1-2", "record 3-3"]);
});

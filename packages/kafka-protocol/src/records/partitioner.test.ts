import { expect, it } from "vitest";
import { murmur2, partitionOf } from "./partitioner.ts";

it.each([
  ["21", -973_932_308],
  ["foobar", -790_332_482],
  ["a-little-bit-long-string", -985_981_536],
  ["a-little-bit-longer-string", -1_486_304_829],
  ["lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8", -58_897_971],
  ["abc", 479_470_107],
])("hashes %s as Kafka's own producers do", (text, hash) => {
  expect(murmur2(Buffer.from(text))).toBe(hash);
  expect(partitionOf(Buffer.from(text), 7)).toBe((hash & 0x7fffffff) % 7);
});

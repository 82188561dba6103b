import { expect, it } from "vitest";
import { PartitionSet } from "./partition-set.ts";

it("merges the partitions of a repeated topic without copying them", () => {
  let iterated = 0;
  const counted = (partition: number) =>
    Object.assign([partition], {
      *[Symbol.iterator]() {
        iterated++;
        yield partition;
      },
    });
  const named = Array.from({ length: 1000 }, (_, partition) => ({ topicId: "a", partitions: counted(partition) }));
  const set = new PartitionSet([...named, { topicId: "b", partitions: [7] }]);
  expect(named.every((_, partition) => set.has("a", partition))).toBe(true);
  expect([set.has("b", 7), set.has("b", 1), set.has("c", 7)]).toEqual([true, false, false]);
  expect(iterated).toBe(1000);
});

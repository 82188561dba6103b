import { expect, it } from "vitest";
import { EvictionQueue } from "./eviction-queue.ts";

it("evicts the oldest item of the address that has the most", () => {
  const queue = new EvictionQueue<string>();
  for (const item of ["a1", "b1", "c1", "b2", "b3", "c2", "b4"]) queue.add(item, item[0]!);
  expect([queue.delete("b2"), queue.delete("b2")]).toEqual([true, false]);
  expect([queue.size, queue.countMax, queue.countFrom("c"), queue.oldestFrom("c")]).toEqual([6, 3, 2, "c1"]);
  const evicted: string[] = [];
  for (let item = queue.next; item !== undefined; item = queue.next) {
    evicted.push(item);
    queue.delete(item);
  }
  expect(evicted).toEqual(["b1", "c1", "b3", "a1", "c2", "b4"]);
  expect([queue.size, queue.countMax]).toEqual([0, 0]);
});

import { expect, it } from "vitest";
import { OrderedWork } from "./ordered-work.ts";

it("runs work sequentially per key, without blocking other keys", () => {
  const work = new OrderedWork<string>();
  const begun: string[] = [];
  const ends: (() => void)[] = [];
  const slow = (name: string) => (done: () => void) => {
    begun.push(name);
    ends.push(done);
  };
  const quick = (name: string) => (done: () => void) => {
    begun.push(name);
    done();
  };
  work.add("a", quick("a1"));
  expect(work.isBusy("a")).toBe(false);
  work.add("a", slow("a2"));
  for (let count = 0; count < 20_000; count++) work.add("a", quick("a"));
  work.add("a", slow("a3"));
  work.add("b", quick("b1"));
  expect([begun, work.isBusy("a"), work.isBusy("b")]).toEqual([["a1", "a2", "b1"], true, false]);
  ends.shift()!();
  expect([begun.length, begun.at(-1)]).toEqual([20_004, "a3"]);
  work.add("a", quick("dropped"));
  work.clear();
  ends.shift()!();
  expect([begun.at(-1), work.isBusy("a")]).toEqual(["a3", false]);
});

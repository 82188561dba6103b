import { ManualTime } from "@chronik/testkit";
import { expect, it } from "vitest";
import { MemoryStore } from "../testing/memory-store.ts";
import { Bucket } from "./bucket.ts";
import { choosePoint, listPoints, pointKey } from "./catalog.ts";

it("selects each point by its own time after the clock was set back", () => {
  const times = [100, 900, 200, 300];
  const points = times.map((timeMs, round) => ({ round, timeMs, object: `${round}-a`, isComplete: true }));
  expect([...times, 250, undefined].map((atMs) => choosePoint(points, { atMs }).round)).toEqual([0, 1, 2, 3, 2, 3]);
});

const keyOf = (round: number) => pointKey({ round, timeMs: 1, object: `${round}-0123456789ab`, isComplete: true });

/** Lists the points of a store that changes each page of its listings. */
function listRounds(count: number, change: (keys: readonly string[]) => readonly string[]): number[] {
  const store = new MemoryStore(new ManualTime());
  for (let round = 1; round <= count; round++) store.set(keyOf(round), []);
  const list = store.list.bind(store);
  store.list = (directory, page, done) => list(directory, page, (keys) => done(change(keys as string[])));
  return store.run(listPoints(new Bucket(store, ""))).map(({ round }) => round);
}

it.each([[[1, 2, 5, 3]], [[1, 2, 2]]])("rejects a store that lists the points as %j", (rounds) => {
  expect(() => listRounds(5, () => rounds.map(keyOf))).toThrow("memory: does not list its keys in ascending order");
});

it("finds a point that one listing omits", () => {
  let pages = 0;
  expect(listRounds(3, (keys) => (pages++ === 0 ? keys.toSpliced(1, 1) : keys))).toEqual([1, 2, 3]);
});

it("finds all points if the store omits a key at the end of each full page", () => {
  expect(listRounds(2500, (keys) => (keys.length > 900 ? keys.toSpliced(-2, 1) : keys))).toHaveLength(2500);
});

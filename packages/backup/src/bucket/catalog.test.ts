import { ManualTime } from "@chronik/testkit";
import { expect, it } from "vitest";
import { MemoryStore } from "../testing/memory-store.ts";
import { Bucket } from "./bucket.ts";
import { choosePoint, findBackup, listPoints, pointKey } from "./catalog.ts";

it("selects each point by its own time after the clock was set back", () => {
  const times = [100, 900, 200, 300];
  const points = times.map((timeMs, round) => ({ round, timeMs, object: `${round}-a`, isComplete: true }));
  expect([...times, 250, undefined].map((atMs) => choosePoint(points, { atMs }).round)).toEqual([0, 1, 2, 3, 2, 3]);
});

const keyOf = (round: number) => pointKey({ round, timeMs: 1, object: `${round}-0123456789ab`, isComplete: true });

/** Lists the points of a store that changes its listings. */
function listRounds(count: number, change: (keys: readonly string[], pageKeys: number) => readonly string[]): number[] {
  const store = new MemoryStore(new ManualTime());
  for (let round = 1; round <= count; round++) store.set(keyOf(round), []);
  const list = store.list.bind(store);
  store.list = (directory, query, done) =>
    list(directory, query, (keys) => done(change(keys as string[], query.pageKeys ?? 1000)));
  return store.run(listPoints(new Bucket(store, ""))).map(({ round }) => round);
}

it("orders the points of a store that lists them in another order", () => {
  expect(listRounds(4, () => [1, 2, 4, 3, 2].map(keyOf))).toEqual([1, 2, 3, 4]);
});

it("finds a point that one listing omits", () => {
  let pages = 0;
  expect(listRounds(3, (keys) => (pages++ === 0 ? keys.toSpliced(1, 1) : keys))).toEqual([1, 2, 3]);
});

it("finds all points if the store omits a key at the end of each full page", () => {
  expect(listRounds(2500, (keys, pageKeys) => keys.filter((_, at) => at % pageKeys !== pageKeys - 2))).toHaveLength(
    2500,
  );
});

it.each([
  ["orders", "billing"],
  ["billing", "orders"],
])("finds the backups of %s and %s in a store that lists keys in the order of their upload", (...clusters) => {
  const store = new MemoryStore(new ManualTime());
  for (const cluster of clusters) for (const round of [1, 2]) store.set(`${cluster}.0/${keyOf(round)}`, []);
  store.list = (directory, { after, limit }, done) => {
    const keys = store.keys(directory).filter((key) => key > after);
    const timer = store.time.set(1, () => done(keys.slice(0, limit)));
    return () => timer.cancel();
  };
  expect(() => store.run(findBackup(store))).toThrow(/several clusters; specify one of .*billing\.0.*orders\.0/);
});

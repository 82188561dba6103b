import { ManualTime, SeededRandom } from "@chronik/testkit";
import { mapTasks } from "@chronik/wal/internal";
import { expect, test } from "vitest";
import { EmptyBackup } from "../testing/backups.ts";
import { RANGE_IDS, randomStart, reserveSchemaIds } from "./schema-ranges.ts";

function fixture(seed = 1) {
  const time = new ManualTime();
  const seeded = new SeededRandom(seed);
  const random = { below: (bound: number) => seeded.below(bound), uuid: () => "" };
  const [first, second] = [new EmptyBackup(time), new EmptyBackup(time)] as const;
  for (const backup of [first, second]) backup.addPoint(0);
  const reservation = (clusterId: string, highestId: number, ...backups: EmptyBackup[]) =>
    reserveSchemaIds(
      backups.map(({ bucket }) => bucket),
      { clusterId, highestId, random },
    );
  const reserve = (...values: Parameters<typeof reservation>) => first.store.run(reservation(...values));
  return { first, second, random, reservation, reserve };
}

function smallestDistance(starts: readonly number[]): number {
  const sorted = starts.toSorted((one, other) => one - other);
  return Math.min(...sorted.slice(1).map((start, at) => start - sorted[at]!));
}

test("restores of any generation get consecutive ranges far above the original's ids, and a resumed one keeps its own", () => {
  const { first, second, reserve } = fixture();
  const child = reserve("child", 5, first);
  const others = [
    reserve("sibling", 9, first),
    reserve("grandchild", child.start + 80, second, first),
    reserve("later", 9, first),
  ];
  const expected = [0, 1, 2, 3].map((at) => ({ start: 100_000_000 + at * RANGE_IDS, problem: null }));
  expect([child, ...others]).toEqual(expected);
  expect(reserve("child", 5, first)).toEqual(child);
});

test.each([1, 2, 3, 4, 5])("concurrent restores get different ranges (seed %i)", (seed) => {
  const { first, random, reservation } = fixture(seed);
  first.store.network = () => ({ delayMs: 1 + random.below(20) });
  const ranges = first.store.run(mapTasks([..."abcdef"], 6, (name) => reservation(name, 1, first)));
  expect(ranges.map(({ problem }) => problem)).toEqual(Array(6).fill(null));
  expect(smallestDistance(ranges.map(({ start }) => start))).toBeGreaterThanOrEqual(RANGE_IDS);
});

test("a backup that cannot be written makes the range random, and is named", () => {
  const { first, reserve } = fixture();
  first.denyWrites();
  const ranges = ["a", "b", "c"].map((name) => reserve(name, 1, first));
  for (const { problem } of ranges) expect(problem).toContain("access denied");
  expect(smallestDistance([100_000_000, ...ranges.map(({ start }) => start)])).toBeGreaterThan(RANGE_IDS);
});

test("daily restores without an earlier backup neither meet nor exhaust the ids, and write nothing to its place", () => {
  const { first, reserve } = fixture();
  const gone = new EmptyBackup(first.store.time);
  const ranges = Array.from({ length: 200 }, (_, day) => reserve(`day-${day}`, 1, first, gone));
  expect(new Set(ranges.map(({ problem }) => problem))).toEqual(new Set(["there is no backup at memory:"]));
  expect(smallestDistance(ranges.map(({ start }) => start))).toBeGreaterThanOrEqual(RANGE_IDS);
  expect(gone.store.keys()).toEqual([]);
});

test.each([0, 1_999_999_999, 2 ** 31 - 2])(
  "a random range after id %i is neither below it nor too high",
  (highestId) => {
    const start = randomStart({ clusterId: "", highestId, random: { below: (bound) => bound - 1, uuid: () => "" } });
    expect([start >= highestId, start < 2 ** 31]).toEqual([true, true]);
  },
);

test("a random range has 1.4 billion possible starts, and the next generation at least 270 million", () => {
  const startsAfter = (highestId: number) => {
    const startAt = (below: (bound: number) => number) =>
      randomStart({ clusterId: "", highestId, random: { below, uuid: () => "" } });
    const last = startAt((bound) => bound - 1);
    return { last, count: last - startAt(() => 0) + 1 };
  };
  const first = startsAfter(5);
  expect(first.count).toBe(1_400_000_000);
  expect(startsAfter(first.last).count).toBeGreaterThan(270_000_000);
});

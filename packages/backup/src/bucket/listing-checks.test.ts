import { ManualTime } from "@chronik/testkit";
import { expect, it } from "vitest";
import { MemoryStore } from "../testing/memory-store.ts";
import { Bucket, dataKey } from "./bucket.ts";
import { pointKey } from "./catalog.ts";
import { requireListed, unlistedPointsProblem } from "./listing-checks.ts";

const pointOf = (round: number) => ({ round, timeMs: round, object: `${round}-0123456789ab`, isComplete: true });

/** A store that lists the first two points, and has the objects of more rounds. */
function fixture(rounds: number) {
  const time = new ManualTime();
  const store = new MemoryStore(time);
  for (let round = 1; round <= rounds; round++) store.set(dataKey(pointOf(round).object), []);
  const publish = (round: number) => store.set(pointKey(pointOf(round)), []);
  for (const round of [1, 2]) publish(round);
  return { time, store, publish, bucket: new Bucket(store, "") };
}

it("waits for a point that is listed late, and rejects a store that does not list it", () => {
  const { time, store, publish, bucket } = fixture(4);
  time.set(1000, () => publish(3));
  store.run(requireListed(bucket, pointOf(3), 5000));
  expect(() => store.run(requireListed(bucket, pointOf(4), 5000))).toThrow("but does not list it");
});

it.each([
  [2, null],
  [3, null],
  [4, expect.stringContaining("lists no restore point after 1970-01-01T00:00:00.002Z")],
])("reports unlisted points only if their existence is proven: objects of %i rounds", (rounds, expected) => {
  const { store, bucket } = fixture(rounds);
  expect(store.run(unlistedPointsProblem(bucket, pointOf(1)))).toEqual(expected);
});

it("does not report the points that a running cluster publishes meanwhile", () => {
  const { store, publish, bucket } = fixture(4);
  store.network = (_verb, directory) => {
    if (directory === "data/") publish(3);
    return { delayMs: 1 };
  };
  expect(store.run(unlistedPointsProblem(bucket, pointOf(2)))).toBeNull();
});

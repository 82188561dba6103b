import { expect, it } from "vitest";
import { parsePointKey, pointKey } from "./catalog.ts";
import { deletionFilter, mayContain } from "./deletion-filter.ts";

const topicAt = (at: number) => ({ topicId: `${at}`, name: `test-${at}`, timeMs: 1_800_000_000_000 + at });

it.each([1, 10, 100, 2000])("selects few of the final points of 2,000 topics that are deleted %i at a time", (size) => {
  const topics = Array.from({ length: 2000 }, (_, at) => topicAt(at));
  const filters = Array.from({ length: 2000 / size }, (_, at) =>
    deletionFilter(topics.slice(at * size, (at + 1) * size)),
  );
  for (const at of [0, 777, 1999]) {
    for (const entry of [topicAt(at).name, topicAt(at).timeMs]) {
      expect(mayContain(filters[Math.floor(at / size)]!, entry)).toBe(true);
      expect(filters.filter((filter) => mayContain(filter, entry)).length).toBeLessThanOrEqual(16);
    }
  }
  const point = { round: 1, timeMs: topicAt(0).timeMs, object: "1-0123456789ab", isComplete: false };
  const key = pointKey({ ...point, finalOf: filters[0]! });
  expect(parsePointKey(key)).toEqual({ ...point, finalOf: filters[0] });
  expect(key.length).toBeLessThan(255);
});

it("is a stored format", () => {
  expect(deletionFilter([topicAt(0)])).toMatchInlineSnapshot(`"00000000f0810000"`);
});

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { DueIndex, type IndexEntry } from "./due-index.ts";

/** Few first words, so that buckets have long chains. */
const wordsOf = (key: number) => [key % 7, key >> 4, key & 15];
const change = fc.record({
  first: fc.nat(300),
  count: fc.nat(200),
  kind: fc.constantFrom("set", "set", "delete", "deleteBefore"),
  salt: fc.nat(1000),
});

test("a large index keeps its entries and aliases while it frees the memory that it has outgrown", () => {
  const index = new DueIndex();
  const count = 70_000;
  for (let key = 0; key < count; key++) index.set([key, 0, 0], 1, count - key, key, key === 5 ? 77 : 0);
  expect(index.due(2, 10).map(({ offset }) => offset)).toEqual([count - 1, count - 2]);
  for (let key = 10; key < count; key++) index.delete([key, 0, 0]);
  expect(index.due(Infinity, Infinity).map(({ offset }) => offset)).toEqual([9, 8, 7, 6, 5, 4, 3, 2, 1, 0]);
  expect(index.withAlias(1, 77).map(({ offset }) => offset)).toEqual([5]);
});

test("the index agrees with a map while it grows and shrinks", () => {
  const property = fc.property(fc.array(change, { maxLength: 12 }), (changes) => {
    const index = new DueIndex();
    const model = new Map();
    let offset = 0;
    for (const { first, count, kind, salt } of changes) {
      if (kind === "deleteBefore") {
        index.deleteBefore(salt);
        for (const [key, entry] of model) if (entry.offset < salt) model.delete(key);
      }
      for (let key = first; key < first + count && kind !== "deleteBefore"; key++) {
        const entry = { words: wordsOf(key), type: 1 + (key % 2), dueMs: (key * salt) % 50, offset: offset++ };
        if (kind === "set") index.set(entry.words, entry.type, entry.dueMs, entry.offset);
        else index.delete(entry.words);
        if (kind === "set") model.set(key, entry);
        else model.delete(key);
      }
      const sorted = [...model.values()].sort((a, b) => a.dueMs - b.dueMs || a.offset - b.offset);
      const offsets = (entries: IndexEntry[]) => entries.map((entry) => entry.offset).join();
      expect(offsets(index.due(Infinity, Infinity))).toBe(offsets(sorted));
      expect(index.due(20, 10)).toEqual(sorted.filter(({ dueMs }) => dueMs <= 20).slice(0, 10));
      expect(index.earliestMs).toBe(sorted[0]?.dueMs ?? Infinity);
      expect(index.count(2)).toBe(sorted.filter(({ type }) => type === 2).length);
      expect(index.get(wordsOf(first))).toEqual(model.get(first));
    }
  });
  fc.assert(property, { numRuns: 60 });
});

import type { LoadedPart } from "@chronik/wal";
import { expect, it } from "vitest";
import { SteadyReader } from "./steady-reader.ts";

it("prefetches old records for many reads at once and reads recent ones directly", () => {
  const ends: ((part: LoadedPart | null) => void)[] = [];
  let resumed = 0;
  const reader = new SteadyReader({
    isRecent: (offset) => offset >= 100,
    read: () => new Uint8Array(40),
    readAhead: (_range, done) => ends.push(done),
  });
  const read = (offset: number) => reader.read({ offset, bytesMax: 40 }, () => resumed++)?.length ?? null;
  expect([read(0), resumed]).toEqual([null, 0]);
  ends.shift()!({ bytes: new Uint8Array(100) });
  expect([resumed, read(0), read(1), read(2), read(3)]).toEqual([1, 40, 40, 40, null]);
  // Read-ahead is unsupported or failed. The read itself reports any error.
  ends.shift()!(null);
  expect([resumed, read(3), read(100), read(101)]).toEqual([2, 40, 40, 40]);
  expect(ends).toEqual([]);
});

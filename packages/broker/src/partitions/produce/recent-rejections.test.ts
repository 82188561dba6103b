import { expect, it } from "vitest";
import { RecentRejections } from "./recent-rejections.ts";

function fixture() {
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs };
  return { clock, rejections: new RecentRejections(clock) };
}

const batch = (baseSequence: number, producerEpoch = 0, producerId = 7) => ({
  producerId,
  producerEpoch,
  baseSequence,
});

it("the earliest rejection precedes only later batches of the same producer, epoch and partition", () => {
  const { rejections } = fixture();
  for (const sequence of [6, 5, 7]) rejections.noteRejected("t", 0, batch(sequence));
  expect(rejections.mayPrecede("t", 0, batch(6))).toBe(true);
  for (const other of [batch(4), batch(5), batch(6, 1), batch(6, 0, 8)]) {
    expect(rejections.mayPrecede("t", 0, other)).toBe(false);
  }
  expect(rejections.mayPrecede("t", 1, batch(6))).toBe(false);
  expect(rejections.mayPrecede("u", 0, batch(6))).toBe(false);
});

it("a rejection in an older epoch does not replace one in a newer epoch", () => {
  const { rejections } = fixture();
  for (const rejected of [batch(1), batch(5, 1), batch(0)]) rejections.noteRejected("t", 0, rejected);
  expect([5, 6].map((sequence) => rejections.mayPrecede("t", 0, batch(sequence, 1)))).toEqual([false, true]);
});

it("a corrupt batch may be of any producer, and one with an unknown topic id of any topic", () => {
  const { rejections } = fixture();
  rejections.noteCorrupt("t", 0);
  rejections.noteRejected(undefined, 1, batch(5));
  expect([0, 1, 2].map((partition) => rejections.mayPrecede("t", partition, batch(6)))).toEqual([true, true, false]);
});

it("any batch may have been rejected while there are too many to remember", () => {
  const { clock, rejections } = fixture();
  for (let partition = 0; partition < 50_000; partition++) rejections.noteRejected("t", partition, batch(5));
  expect(rejections.mayPrecede("u", 0, batch(6))).toBe(false);
  rejections.noteRejected("v", 0, batch(5));
  expect(rejections.mayPrecede("u", 0, batch(6))).toBe(true);
  clock.nowMs = 30_000;
  expect(["t", "u"].map((topic) => rejections.mayPrecede(topic, 0, batch(6)))).toEqual([false, false]);
});

import { expect, it } from "vitest";
import { Semaphore } from "./semaphore.ts";

it("runs up to the limit concurrently, and queues the rest", async () => {
  const semaphore = new Semaphore(2);
  const ends: (() => void)[] = [];
  const begun: number[] = [];
  const works = [0, 1, 2, 3].map((number) =>
    semaphore.during(async () => {
      begun.push(number);
      await new Promise<void>((resolve) => ends.push(resolve));
      if (number === 1) throw new Error("it fails");
    }),
  );
  const all = Promise.allSettled(works);
  expect(begun).toEqual([0, 1]);
  expect(semaphore.enter()).toBe(false);
  ends[1]!();
  await expect(works[1]).rejects.toThrow("it fails");
  await Promise.resolve();
  expect(begun).toEqual([0, 1, 2]);
  ends[0]!();
  await works[0];
  ends[2]!();
  await works[2];
  ends[3]!();
  await all;
  expect([semaphore.enter(), semaphore.enter(), semaphore.enter()]).toEqual([true, true, false]);
});

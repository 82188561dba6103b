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

it("gives one user at most half of the permits", () => {
  const semaphore = new Semaphore(4);
  expect(["bob", "bob", "bob", "ada"].map((user) => semaphore.enter(user))).toEqual([true, true, false, true]);
  semaphore.leave("bob");
  expect(semaphore.enter("bob")).toBe(true);
});

it("forgets a waiter that has been aborted", async () => {
  const semaphore = new Semaphore(1);
  const controller = new AbortController();
  semaphore.enter();
  const waiting = semaphore.during(async () => "done", controller.signal);
  controller.abort(new Error("disconnected"));
  await expect(waiting).rejects.toThrow("disconnected");
  semaphore.leave();
  expect(semaphore.enter()).toBe(true);
});

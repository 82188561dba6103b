import { expect, it } from "vitest";
import { FetchWaiters } from "./fetch-waiters.ts";

it("still wakes the other waiters when the first one has completed", () => {
  const waiters = new FetchWaiters<null>();
  const woken: string[] = [];
  const waiter = (name: string) => ({ isOver: false, wake: () => woken.push(name) });
  const [first, second] = [waiter("first"), waiter("second")];
  waiters.add(first);
  waiters.add(second);
  waiters.wakeAll(null);
  first.isOver = true;
  for (let times = 0; times < 2; times++) waiters.wakeAll(null);
  expect(woken).toEqual(["first", "second", "second", "second"]);
});

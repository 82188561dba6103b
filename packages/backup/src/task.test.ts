import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { mapTasks, Scope, sleep, type Task, wait } from "./task.ts";

const run = (task: Task<unknown>) => new Promise((resolve) => new Scope(nodeTimers).run(task, resolve));

it("does not grow the stack with steps that complete synchronously", async () => {
  function* count(): Task<number> {
    let sum = 0;
    while (sum < 100_000) sum += yield* wait<number>((done) => done(1));
    return sum;
  }
  expect(await run(count())).toBe(100_000);
});

it("limits concurrency, and after an error waits for the running tasks but starts no more", async () => {
  const events: string[] = [];
  const failure = new Error("failed");
  const result = await run(
    mapTasks([1, 20, 1], 2, function* (delayMs) {
      events.push(`start ${delayMs}`);
      yield* sleep(delayMs);
      if (delayMs === 1) throw failure;
      events.push(`end ${delayMs}`);
    }),
  );
  expect(result).toBe(failure);
  expect(events).toEqual(["start 1", "start 20", "end 20"]);
});

it("cancels the step and runs the finally block of a task whose scope is closed", () => {
  const events: string[] = [];
  let complete = () => {};
  function* task(): Task {
    try {
      yield* wait((done) => {
        complete = done;
        return () => events.push("canceled");
      });
      events.push("continued");
    } finally {
      events.push("finally");
    }
  }
  const scope = new Scope(nodeTimers);
  scope.run(task(), () => events.push("done"));
  scope.close();
  complete();
  expect(events).toEqual(["canceled", "finally"]);
});

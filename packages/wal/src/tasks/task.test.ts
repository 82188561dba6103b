import { ManualTime } from "@chronik/testkit";
import { expect, it, vi } from "vitest";
import { InvariantError } from "../errors.ts";
import { nodeTimers } from "../nodejs/node-timers.ts";
import { fork, mapTasks, runSync, Scope, sleep, type Task, wait } from "./index.ts";

const run = (task: Task<unknown>) => new Promise((resolve) => new Scope(nodeTimers).runCatching(task, resolve));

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

const bug = new TypeError("a bug");

function throwBug(): never {
  throw bug;
}

function* failAfter(delayMs: number, error: Error = bug): Task {
  yield* sleep(delayMs);
  throw error;
}

function* withCleanup(cleanUp: () => void): Task {
  try {
    yield* sleep(10);
  } finally {
    cleanUp();
  }
}

it("throws the exception of a task to the event loop", () => {
  const time = new ManualTime();
  const done = vi.fn();
  new Scope(time).run(failAfter(1), done);
  expect(() => time.advance(1)).toThrow(bug);
  expect(done).not.toHaveBeenCalled();
});

it.for<[string, (task: Task) => Task<unknown>]>([
  ["a task", (task) => task],
  ["a fork", fork],
  ["mapTasks", (task) => mapTasks([task, sleep(10)], 2, (each) => each)],
])("never passes a failed assertion in %s to a handler", ([, wrap]) => {
  const time = new ManualTime();
  const violation = new InvariantError("it holds");
  const handler = vi.fn();
  new Scope(time, { onError: handler }).runCatching(wrap(failAfter(1, violation)), handler);
  expect(() => time.advance(1)).toThrow(violation);
  expect(handler).not.toHaveBeenCalledWith(violation);
});

it("does not turn the exception of a step into a result", () => {
  expect(() => new Scope(new ManualTime()).runCatching(wait(throwBug), () => {})).toThrow(bug);
});

it("throws the exception of a fork that is never joined", () => {
  const time = new ManualTime();
  new Scope(time).run(fork(failAfter(1)));
  expect(() => time.advance(1)).toThrow(bug);
});

it("throws the exception of a task that has closed its own scope", () => {
  const time = new ManualTime();
  const scope = new Scope(time);
  function* task(): Task {
    yield* sleep(1);
    scope.close();
    throw bug;
  }
  scope.runCatching(task(), () => {});
  expect(() => time.advance(1)).toThrow(bug);
});

it("cancels the other tasks before it throws the exception of a finally block", () => {
  const time = new ManualTime();
  const scope = new Scope(time);
  const cleanUp = vi.fn();
  scope.runCatching(withCleanup(throwBug), () => {});
  scope.run(withCleanup(cleanUp));
  expect(() => scope.close()).toThrow(bug);
  expect(cleanUp).toHaveBeenCalledOnce();
  expect(time.timerCount).toBe(0);
});

it("reports the errors that mapTasks cannot throw: a second one, and one before a cancellation", () => {
  const time = new ManualTime();
  const [onError, done] = [vi.fn(), vi.fn()];
  const scope = new Scope(time, { onError });
  const failWithDelay = (delayMs: number): Task => failAfter(delayMs, new Error(String(delayMs)));
  scope.runCatching(mapTasks([1, 2], 2, failWithDelay), done);
  scope.runCatching(mapTasks([3, 10], 2, failWithDelay), done);
  time.advance(5);
  scope.close();
  expect(done.mock.calls).toEqual([[new Error("1")]]);
  expect(onError.mock.calls).toEqual([[new Error("2")], [new Error("3")]]);
});

it("cancels a task whose scope is closed just before it resumes", () => {
  const time = new ManualTime();
  const [cleanUp, done] = [vi.fn(), vi.fn()];
  const scope: Scope = new Scope(time, { beforeResume: () => scope.close() });
  scope.run(withCleanup(cleanUp), done);
  time.advance(10);
  expect(cleanUp).toHaveBeenCalledOnce();
  expect(done).not.toHaveBeenCalled();
});

it("rejects a wait in a task that must be synchronous", () => {
  expect(() => runSync(sleep(1))).toThrow(InvariantError);
});

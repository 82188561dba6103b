import { ManualTime } from "@chronik/testkit";
import { expect, it } from "vitest";
import { Scope, sleep, type Task, TaskSlot, wait } from "./index.ts";

function setUp() {
  const time = new ManualTime();
  const scope = new Scope(time);
  const events: string[] = [];
  function* job(name: string): Task {
    try {
      events.push(`start ${name}`);
      yield* sleep(100);
      events.push(`finish ${name}`);
    } finally {
      events.push(`end ${name}`);
    }
  }
  return { time, scope, slot: new TaskSlot(scope), events, job };
}

it("cancels the running task before it starts the next", () => {
  const { time, slot, events, job } = setUp();
  slot.start(job("a"));
  time.advance(99);
  slot.start(job("b"));
  time.advance(99);
  expect(events.splice(0)).toEqual(["start a", "end a", "start b"]);
  time.advance(1);
  expect(events).toEqual(["finish b", "end b"]);
  expect(slot.isRunning).toBe(false);
});

it("keeps the running task with startIfIdle", () => {
  const { time, slot, events, job } = setUp();
  slot.startIfIdle(job("a"));
  slot.startIfIdle(job("b"));
  expect(slot.isRunning).toBe(true);
  time.advance(100);
  slot.startIfIdle(job("c"));
  slot.cancel();
  expect(events).toEqual(["start a", "finish a", "end a", "start c", "end c"]);
  expect(time.timerCount).toBe(0);
});

it("cancels its task with the scope, and starts none afterward", () => {
  const { time, scope, slot, events, job } = setUp();
  slot.start(job("a"));
  scope.close();
  slot.start(job("b"));
  expect(events).toEqual(["start a", "end a"]);
  expect(slot.isRunning).toBe(false);
  expect(time.timerCount).toBe(0);
});

it("does not resume its task with a callback that closing the scope causes", () => {
  const { scope, slot, events } = setUp();
  const pending: (() => void)[] = [];
  scope.run(wait(() => () => pending[0]!()));
  function* request(): Task {
    yield* wait((done) => pending.push(done));
    events.push("resumed");
  }
  slot.start(request());
  scope.close();
  expect(events).toEqual([]);
});

it("lets a task replace itself, and ends it at its next wait", () => {
  const { time, slot, events, job } = setUp();
  function* replacing(): Task {
    slot.start(job("b"));
    yield* job("a");
  }
  slot.start(replacing());
  expect(slot.isRunning).toBe(true);
  time.advance(100);
  expect(events).toEqual(["start b", "start a", "end a", "finish b", "end b"]);
});

it("runs only the latest task if a canceled one starts another", () => {
  const { time, slot, events, job } = setUp();
  slot.start(wait(() => () => slot.start(job("latest"))));
  slot.start(job("superseded"));
  time.advance(100);
  expect(events).toEqual(["start latest", "finish latest", "end latest"]);
});

it("is idle when it calls back, so the callback can request the work again", () => {
  const { time, slot } = setUp();
  let runs = 0;
  const request = (): void => slot.startIfIdle(sleep(100), () => ++runs < 3 && request());
  request();
  request();
  time.advance(1000);
  expect(runs).toBe(3);
});

it("does not call back for a task that was canceled while it executed", () => {
  const { time, slot, events } = setUp();
  function* canceling(): Task {
    yield* sleep(1);
    slot.cancel();
    events.push("returned");
  }
  slot.start(canceling(), () => events.push("done"));
  time.advance(1);
  expect(events).toEqual(["returned"]);
});

it("passes on the exception of a task, and is idle afterward", () => {
  const { time, slot } = setUp();
  function* failing(): Task {
    yield* sleep(1);
    throw new Error("bug");
  }
  slot.start(failing());
  expect(() => time.advance(1)).toThrow("bug");
  expect(slot.isRunning).toBe(false);
});

it("closes a child scope without affecting its parent", () => {
  const { time, scope, events, job } = setUp();
  const child = scope.child();
  scope.run(job("parent"));
  child.run(job("child"));
  child.close();
  time.advance(100);
  expect(events).toEqual(["start parent", "start child", "end child", "finish parent", "end parent"]);
});

it("sleeps on other timers than those of the scope, and cancels that timer too", () => {
  const { time, scope } = setUp();
  const other = new ManualTime();
  scope.run(sleep(100, other));
  expect([time.timerCount, other.timerCount]).toEqual([0, 1]);
  scope.close();
  expect(other.timerCount).toBe(0);
});

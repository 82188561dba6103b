/**
 * Sequential asynchronous code without promises, which the simulator could not schedule. A task is a generator that
 * delegates to other tasks with `yield*`. A `Scope` runs tasks and cancels them.
 */
import { assert } from "../errors.ts";
import type { Defer, Timers } from "../ports.ts";

export type Task<Value = void> = Generator<Step<unknown>, Value, unknown>;

/**
 * Starts an operation, and calls `done` with its result or failure, possibly synchronously. Only the first call counts.
 * May return a function that cancels the operation.
 */
export type Step<Value> = (done: (result: Value | Error) => void, scope: TaskContext) => unknown;

export interface TaskTimers extends Timers {
  readonly defer: Defer;
}

/** Performs an operation of the given cost, and may wait before or after it to limit the rate of a task. */
export type Pacer = <Value>(cost: number, operation: Task<Value>) => Task<Value>;

/** The part of its scope that a task can use. */
export interface TaskContext {
  readonly timers: TaskTimers;
  readonly pacer: Pacer | undefined;
  runCatching<Value>(task: Task<Value>, done: (result: Value | Error) => void): void;
  report(error: unknown): void;
}

/** Waits for an operation. Throws its result if that is an error. */
export function* wait<Value = void>(step: Step<Value>): Task<Value> {
  return (yield step as Step<unknown>) as Value;
}

/** @param timers Default: those of the scope. */
export function sleep(delayMs: number, timers?: Timers): Task {
  return wait((done, scope) => {
    const timer = (timers ?? scope.timers).set(delayMs, () => done());
    return () => timer.cancel();
  });
}

/** Lets the event loop serve other work. */
export function nextTurn(): Task {
  return wait((done, { timers }) => timers.defer(() => done()));
}

export function currentScope(): Task<TaskContext> {
  return wait<TaskContext>((done, scope) => done(scope));
}

/** Like {@link wait}, but the scope's pacer, if it has one, decides when the operation starts. */
export function* paced<Value = void>(cost: number, step: Step<Value>): Task<Value> {
  const { pacer } = yield* currentScope();
  return yield* pacer === undefined ? wait(step) : pacer(cost, wait(step));
}

/** Lets the scope's pacer pause a task that only computes. */
export function pacingPoint(): Task {
  return paced(0, (done) => done());
}

/** Returns the result of a task that never waits, such as a search whose reader is synchronous. */
export function runSync<Value>(task: Task<Value>): Value {
  const next = task.next();
  assert(next.done === true, "a task that runs synchronously does not wait");
  return next.value;
}

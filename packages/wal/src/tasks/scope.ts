import { rethrowViolation } from "../errors.ts";
import { type Pacer, type Step, type Task, type TaskContext, type TaskTimers, wait } from "./task.ts";

export interface ScopeOptions {
  /** Schedules the operations that tasks wrap in `paced`. By default, they start at once. */
  readonly pacer?: Pacer;
  /** Called before a task continues after a wait. It may close the scope if the work has become obsolete. */
  readonly beforeResume?: () => void;
  /** Receives the errors that the scope would otherwise throw, except for failed assertions. */
  readonly onError?: (error: Error) => void;
}

/**
 * Runs tasks until it is closed.
 *
 * No exception is dropped. One that a task does not catch is thrown to the code that started, resumed or canceled the
 * task. That is usually the event loop, so the node stops or the simulation fails.
 */
export class Scope implements TaskContext {
  readonly timers: TaskTimers;
  readonly pacer: Pacer | undefined;
  readonly #options: ScopeOptions;
  /** The tasks that wait, each with the return value of its step. */
  readonly #waiting = new Map<Task<unknown>, unknown>();
  #parent: Scope | null = null;
  /** Removes this scope from its parent. */
  #detach: (() => void) | null = null;
  #isClosed = false;

  constructor(timers: TaskTimers, options: ScopeOptions = {}) {
    this.timers = timers;
    this.pacer = options.pacer;
    this.#options = options;
  }

  /** True from the moment at which this scope or its parent begins to close. */
  get isClosed(): boolean {
    return this.#isClosed || this.#parent?.isClosed === true;
  }

  /** Returns a scope with the same options that closes with this one, and that can also be closed earlier. */
  child(): Scope {
    const child = new Scope(this.timers, this.#options);
    child.#parent = this;
    this.run(
      wait((done) => {
        child.#detach = done;
        return () => child.close();
      }),
    );
    return child;
  }

  /** Calls `done` with the task's result, possibly synchronously, unless it throws or the scope is closed first. */
  run<Value>(task: Task<Value>, done: (value: Value) => void = () => {}): void {
    this.#drive(task, done, (error) => this.report(error));
  }

  /** Like {@link run}, but `done` also receives an error that the task throws, unless it is a failed assertion. */
  runCatching<Value>(task: Task<Value>, done: (result: Value | Error) => void): void {
    this.#drive(task, done, (error) => {
      rethrowViolation(error);
      if (error instanceof Error && !this.isClosed) done(error);
      else this.report(error);
    });
  }

  /** Calls `stop` when the scope closes, or at once if it is closed. */
  onEnd(stop: () => void): void {
    if (this.isClosed) return stop();
    // The step never completes, so the scope cancels it.
    this.run(wait(() => stop));
  }

  /** Throws an error that no caller receives, or passes it to `onError`. */
  report(error: unknown): void {
    rethrowViolation(error);
    if (this.#options.onError === undefined || !(error instanceof Error)) throw error;
    this.#options.onError(error);
  }

  /**
   * Cancels what the tasks wait for, and runs their `finally` blocks, which must not wait. A task that is executing
   * continues until its next wait.
   */
  close(): void {
    this.#isClosed = true;
    this.#detach?.();
    const errors: unknown[] = [];
    for (const [task, cancel] of this.#waiting) {
      this.#waiting.delete(task);
      try {
        if (typeof cancel === "function") cancel();
        if (!task.return(undefined).done) throw new Error("a canceled task tried to wait");
      } catch (error) {
        errors.push(error);
      }
    }
    for (const error of errors) this.report(error);
  }

  #drive<Value>(task: Task<Value>, done: (value: Value) => void, fail: (error: unknown) => void): void {
    // A loop, so that steps that complete synchronously do not grow the stack.
    const advance = (first: unknown): void => {
      for (let input = first; !this.isClosed;) {
        let next: IteratorResult<Step<unknown>, Value>;
        try {
          next = input instanceof Error ? task.throw(input) : task.next(input);
        } catch (error) {
          return fail(error);
        }
        if (this.isClosed) break;
        if (next.done) return done(next.value);
        const immediate = this.#start(task, next.value, advance);
        if (immediate === null) return;
        input = immediate.result;
        if (!this.isClosed) this.#options.beforeResume?.();
      }
      this.#suspend(task, undefined);
    };
    advance(undefined);
  }

  /** Returns the result of a step that completes synchronously. Otherwise `resume` receives it. */
  #start(task: Task<unknown>, step: Step<unknown>, resume: (result: unknown) => void): { result: unknown } | null {
    let outcome: { result: unknown } | null = null;
    let isWaiting = false;
    let cancel: unknown;
    try {
      cancel = step((result) => {
        if (outcome !== null) return;
        outcome = { result };
        if (!isWaiting || this.isClosed) return;
        this.#waiting.delete(task);
        this.#options.beforeResume?.();
        resume(result);
      }, this);
    } catch (error) {
      // A step passes its failures to `done`, so this is a bug. The task's `catch` blocks could take it for an I/O
      // error, and therefore see it only after it was reported.
      this.report(error);
      return { result: error };
    }
    if (outcome !== null) return outcome;
    isWaiting = true;
    this.#suspend(task, cancel);
    return null;
  }

  /** Registers a waiting task. Cancels it at once if the scope was closed while the task was executing. */
  #suspend(task: Task<unknown>, cancel: unknown): void {
    this.#waiting.set(task, cancel);
    if (this.isClosed) this.close();
  }
}

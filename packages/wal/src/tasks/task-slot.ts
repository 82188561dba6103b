import type { Scope } from "./scope.ts";
import type { Task } from "./task.ts";

/** Runs at most one task at a time in a scope, for work that events start, restart or cancel. */
export class TaskSlot {
  readonly #parent: Scope;
  #scope: Scope | null = null;

  constructor(scope: Scope) {
    this.#parent = scope;
  }

  /** Whether a task has started, and has neither ended nor been canceled. */
  get isRunning(): boolean {
    return this.#scope?.isClosed === false;
  }

  /**
   * Cancels the running task, and starts this one. After the scope has closed, it starts nothing.
   *
   * @param done Called if the task completes. The slot is idle by then, so `done` can start the next task.
   */
  start(task: Task, done?: () => void): void {
    const previous = this.#scope;
    const scope = this.#parent.child();
    // Assigned first, because the `finally` blocks of the previous task may use the slot.
    this.#scope = scope;
    previous?.close();
    scope.run(closing(scope, task, done));
  }

  /**
   * Starts the task unless one is running. A task that needs to see the requests that arrive while it runs must check
   * for more work before it ends.
   */
  startIfIdle(task: Task, done?: () => void): void {
    if (!this.isRunning) this.start(task, done);
  }

  cancel(): void {
    this.#scope?.close();
  }
}

function* closing(scope: Scope, task: Task, done: (() => void) | undefined): Task {
  try {
    yield* task;
    // A task that is canceled while it executes may end without another wait.
    if (scope.isClosed) return;
  } finally {
    scope.close();
  }
  done?.();
}

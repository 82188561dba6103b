import type { Operation, OperationOf, OperationValue } from "./operation.ts";

/**
 * The operations of all clients and their outcomes, in invocation order.
 *
 * Invariants:
 * - An operation is written on invocation and on completion, and never changes afterwards.
 * - `invoked` and `completed` number all invocations and completions in a single real-time order.
 */
export class History {
  readonly #time: { readonly nowMs: number };
  readonly #operations: Operation[] = [];
  #order = 0;

  constructor(time: { readonly nowMs: number }) {
    this.#time = time;
  }

  get operations(): readonly Operation[] {
    return this.#operations;
  }

  /** Returns all operations of one kind. */
  of<F extends Operation["f"]>(f: F): Extract<Operation, { f: F }>[] {
    return this.#operations.filter((operation): operation is Extract<Operation, { f: F }> => operation.f === f);
  }

  /** Records the start of an operation. */
  invoke<Value extends OperationValue>(process: string, value: Value): OperationOf<Value> {
    const operation: OperationOf<Value> = {
      process,
      invokedAtMs: this.#time.nowMs,
      invoked: this.#order++,
      type: "open",
      completedAtMs: Number.POSITIVE_INFINITY,
      completed: Number.POSITIVE_INFINITY,
      error: null,
      ...value,
    };
    this.#operations.push(operation as Operation);
    return operation;
  }

  /** Records success. `result` holds the fields that are known only on completion. */
  ok<Value extends OperationValue>(operation: OperationOf<Value>, result?: Partial<Value>): void {
    if (result !== undefined) Object.assign(operation, result);
    this.#complete(operation as Operation, "ok", null);
  }

  /** Records a definite failure: the operation never takes effect. */
  fail(operation: Operation, error: string): void {
    this.#complete(operation, "fail", error);
  }

  /** Records an unknown outcome: the operation may have taken effect, or may do so later. */
  info(operation: Operation, error: string): void {
    this.#complete(operation, "info", error);
    operation.completed = Number.POSITIVE_INFINITY;
  }

  /** Records an operation that was not confirmed. It has failed, unless it may still take effect. */
  failOrInfo(operation: Operation, error: string, isUncertain: boolean): void {
    if (isUncertain) this.info(operation, error);
    else this.fail(operation, error);
  }

  /** Records an operation that succeeds instantly. */
  done<Value extends OperationValue>(process: string, value: Value): void {
    this.ok(this.invoke(process, value));
  }

  /** Records a protocol violation that a client detected, as an anomaly with this name. */
  report(process: string, name: string, detail: string): void {
    this.done(process, { f: "report", name, detail });
  }

  #complete(operation: Operation, type: "ok" | "fail" | "info", error: string | null): void {
    if (operation.type !== "open") throw new Error(`${operation.f} of ${operation.process} completed twice`);
    operation.type = type;
    operation.error = error;
    operation.completedAtMs = this.#time.nowMs;
    operation.completed = this.#order++;
  }
}

/** Makes a node shut down exactly once, whatever its owner calls. */
import type { Timers } from "../ports.ts";

type Done = (error: Error | null) => void;

/** Gives the result of a node's one shutdown to the callers that asked for it again. */
export class ShutdownCallers {
  readonly #timers: Pick<Timers, "defer">;
  readonly #waiting: Done[] = [];
  /** Undefined until the shutdown has ended. */
  #result: Error | null | undefined;

  constructor(timers: Pick<Timers, "defer">) {
    this.#timers = timers;
  }

  /** Calls `done` once, asynchronously. */
  add(done: Done): void {
    this.#waiting.push(done);
    if (this.#result !== undefined) this.finish(this.#result);
  }

  finish(result: Error | null): void {
    this.#result = result;
    for (const done of this.#waiting.splice(0)) this.#timers.defer(() => done(result));
  }
}

/** Lets the owner close its clients. Calls `stop` at most once, and also if the owner throws. */
export function handOver(handedOver: (stop: () => void) => void, stop: () => void): void {
  let isCalled = false;
  const stopOnce = (): void => {
    if (isCalled) return;
    isCalled = true;
    stop();
  };
  try {
    handedOver(stopOnce);
  } catch (error) {
    stopOnce();
    throw error;
  }
}

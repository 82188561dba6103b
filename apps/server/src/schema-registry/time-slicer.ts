/** The share of one event loop turn that the registry's calls get. */
const TURN_MS_MAX = 2;

/** Runs short tasks in order, and yields to the event loop whenever they have used their share of a turn. */
export class TimeSlicer {
  readonly #tasks: (() => void)[] = [];
  #isScheduled = false;

  run<Result>(task: () => Result | Promise<Result>): Promise<Result> {
    return new Promise((resolve) => {
      this.#tasks.push(() => resolve((async () => task())()));
      if (!this.#isScheduled) this.#schedule();
    });
  }

  #schedule(): void {
    this.#isScheduled = this.#tasks.length > 0;
    if (this.#isScheduled) setImmediate(() => void this.#runSlice());
  }

  async #runSlice(): Promise<void> {
    const endMs = performance.now() + TURN_MS_MAX;
    do {
      this.#tasks.shift()!();
      // Lets an asynchronous task continue, so that its time counts too.
      await Promise.resolve();
    } while (this.#tasks.length > 0 && performance.now() < endMs);
    this.#schedule();
  }
}

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Catches the first stop signal so that a command can finish its current work. A second signal kills the process. */
export class Interruption {
  /** The received signal. The process must exit by it, so that the shell sees the interruption. */
  signal: NodeJS.Signals | null = null;
  /** Resolves when the signal arrives. */
  readonly received: Promise<void>;
  readonly #waiters = new Set<(result: undefined) => void>();

  constructor(source: NodeJS.EventEmitter = process) {
    this.received = new Promise((resolve) => {
      const onSignal = (signal: NodeJS.Signals) => {
        this.signal = signal;
        // Restore the default action for the next signal.
        for (const each of SIGNALS) source.off(each, onSignal);
        resolve();
        for (const wake of this.#waiters) wake(undefined);
      };
      for (const each of SIGNALS) source.on(each, onSignal);
    });
  }

  /**
   * Returns the result of `work`, or undefined if the signal arrives first. Use it in loops: racing against `received`
   * keeps every result in memory until the signal arrives.
   */
  race<Result>(work: Promise<Result>): Promise<Result | undefined> {
    return new Promise((resolve, reject) => {
      if (this.signal !== null) resolve(undefined);
      this.#waiters.add(resolve);
      work.then(resolve, reject).finally(() => this.#waiters.delete(resolve));
    });
  }
}

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Catches the first stop signal so that a command can finish its current work. A second signal kills the process. */
export class Interruption {
  /** The received signal. The process must exit by it, so that the shell sees the interruption. */
  signal: NodeJS.Signals | null = null;
  /** Resolves when the signal arrives. */
  readonly asked: Promise<void>;

  constructor(source: NodeJS.EventEmitter = process) {
    this.asked = new Promise((resolve) => {
      const onSignal = (signal: NodeJS.Signals) => {
        this.signal = signal;
        // Restore the default action for the next signal.
        for (const each of SIGNALS) source.off(each, onSignal);
        resolve();
      };
      for (const each of SIGNALS) source.on(each, onSignal);
    });
  }
}

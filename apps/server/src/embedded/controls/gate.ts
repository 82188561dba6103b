import type { Timers } from "@chronik/broker";

/** All events for a node pass through the gate. While it is closed they are queued, and later delivered in order. */
export class Gate {
  #waiting: (() => void)[] | null = null;

  get isClosed(): boolean {
    return this.#waiting !== null;
  }

  close(): void {
    this.#waiting ??= [];
  }

  open(): void {
    // Events that arrive while draining must queue behind the earlier ones.
    for (let next = this.#waiting?.shift(); next !== undefined; next = this.#waiting?.shift()) next();
    this.#waiting = null;
  }

  pass(event: () => void): void {
    if (this.#waiting === null) event();
    else this.#waiting.push(event);
  }

  /** Timers that fire only while the gate is open. */
  timers(timers: Timers): Timers {
    return {
      defer: (callback) => timers.defer(() => this.pass(callback)),
      set: (delayMs, callback) => {
        let isCancelled = false;
        const timer = timers.set(delayMs, () => this.pass(() => isCancelled || callback()));
        return {
          cancel() {
            isCancelled = true;
            timer.cancel();
          },
        };
      },
    };
  }
}

/** Traffic that is waiting for a powered-off host. */
export interface PowerWaiter {
  /** Called when the host is back on, without its earlier state. TCP retransmits after `delayMs`. */
  hostCameBack(delayMs: number): void;
}

/** The power state of a host. A host that is off sends no replies, not even resets. */
export class HostPower {
  readonly name: string;
  #isOn = true;
  #waiters = new Set<PowerWaiter>();

  constructor(name: string) {
    this.name = name;
  }

  get isOn(): boolean {
    return this.#isOn;
  }

  switchOff(): void {
    this.#isOn = false;
  }

  /** @param retryDelayMs Draws a delay for each waiter. */
  switchOn(retryDelayMs: () => number): void {
    if (this.#isOn) return;
    this.#isOn = true;
    const waiters = this.#waiters;
    this.#waiters = new Set();
    for (const waiter of waiters) waiter.hostCameBack(retryDelayMs());
  }

  /** Notifies the waiter once, when the host is back on. */
  wait(waiter: PowerWaiter): void {
    this.#waiters.add(waiter);
  }
}

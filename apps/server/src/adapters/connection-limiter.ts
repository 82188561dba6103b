import type { Timers } from "@chronik/broker";
import type { ConnectionPace } from "@chronik/broker/internal";

/** The listener and remote address of a connection. */
export interface Arrival {
  readonly listener: string;
  readonly address: string;
  /** True if the connection was counted against the creation rate before it authenticated. */
  readonly isRateCounted?: boolean;
}

/** A connected client that is waiting for a slot. */
export interface WaitingClient extends Arrival {
  /** Called after a slot has been assigned to the client. */
  enter(): void;
  /** Called when the client has waited too long. */
  dismiss(): void;
}

export interface ConnectionLimiterOptions {
  /** Maximum number of connections served at once. */
  readonly max: number;
  /** Maximum number of additional connections that may wait. Nothing is read from them. */
  readonly waitingMax: number;
  /** Per-listener limits, by listener name. Default: none. */
  readonly listenerMax?: ReadonlyMap<string, number>;
  readonly perAddressMax?: number;
  /** Per-address overrides of `perAddressMax`. */
  readonly addressMax?: ReadonlyMap<string, number>;
  /** Limits the connection creation rate. Default: unlimited. */
  readonly pace?: { readonly of: Pick<ConnectionPace, "enter" | "refuse">; readonly timers: Timers };
}

/** No client waits this long for its first response, so it has most likely given up. */
const WAIT_MS_MAX = 60_000;

/**
 * Enforces the connection limits across all listeners of a node. A client waits if all slots are taken or the creation
 * rate is exceeded. Waiters are admitted in FIFO order, except that a listener at its own limit does not block other
 * listeners.
 */
export class ConnectionLimiter {
  readonly #options: ConnectionLimiterOptions;
  readonly #perAddress = new Map<string, number>();
  readonly #perListener = new Map<string, number>();
  /** Maps each waiter to its arrival time. */
  readonly #waiting = new Map<WaitingClient, number>();
  /** Listeners that are throttled by the creation rate. */
  readonly #paused = new Set<string>();
  /** Listeners whose throttle delay has elapsed for the next waiter. */
  readonly #due = new Set<string>();
  #taken = 0;

  constructor(options: ConnectionLimiterOptions) {
    this.#options = options;
  }

  get max(): number {
    return this.#options.max;
  }

  get waitingMax(): number {
    return this.#options.waitingMax;
  }

  get taken(): number {
    return this.#taken;
  }

  get waiting(): number {
    return this.#waiting.size;
  }

  /**
   * Returns whether an address has reached its connection limit.
   *
   * @param unauthenticated Number of its connections that are still authenticating.
   */
  hasTooManyFrom(address: string, unauthenticated = 0): boolean {
    const { perAddressMax = Number.POSITIVE_INFINITY, addressMax } = this.#options;
    return (this.#perAddress.get(address) ?? 0) + unauthenticated >= (addressMax?.get(address) ?? perAddressMax);
  }

  /**
   * Applies the per-address creation rate. Returns the delay in milliseconds after which to close the connection, or 0
   * to keep it.
   */
  rejectionDelayMs(address: string): number {
    return this.#options.pace?.of.refuse(address) ?? 0;
  }

  /** Takes a slot. Returns false if none is free or other clients are already waiting. */
  take(arrival: Arrival): boolean {
    if (this.#taken >= this.max || this.#hasWaiters(arrival) || !this.#mayEnter(arrival)) return false;
    this.#enter(arrival);
    count(this.#perAddress, arrival.address, 1);
    return true;
  }

  /** Queues a client for a slot. Returns false if the queue is full. */
  wait(client: WaitingClient, nowMs: number): boolean {
    if (this.#waiting.size >= this.waitingMax) return false;
    this.#waiting.set(client, nowMs);
    count(this.#perAddress, client.address, 1);
    return true;
  }

  /** Releases a slot and admits the next waiter. */
  leave({ listener, address }: Arrival): void {
    this.#taken--;
    count(this.#perListener, listener, -1);
    count(this.#perAddress, address, -1);
    this.#admitWaiters();
  }

  /** Removes a client from the queue. */
  cancelWait(client: WaitingClient): void {
    if (this.#waiting.delete(client)) count(this.#perAddress, client.address, -1);
  }

  /** Dismisses clients that have waited too long. */
  expireWaiters(nowMs: number): void {
    for (const [client, sinceMs] of this.#waiting) {
      if (nowMs - sinceMs < WAIT_MS_MAX) return;
      this.cancelWait(client);
      client.dismiss();
    }
  }

  #admitWaiters(): void {
    const blocked = new Set<string>();
    for (const next of this.#waiting.keys()) {
      if (this.#taken >= this.max) return;
      if (blocked.has(next.listener)) continue;
      if (this.#mayEnter(next)) {
        this.#waiting.delete(next);
        this.#enter(next);
        next.enter();
      } else blocked.add(next.listener);
    }
  }

  #enter({ listener }: Arrival): void {
    this.#taken++;
    count(this.#perListener, listener, 1);
  }

  #hasWaiters({ listener }: Arrival): boolean {
    for (const client of this.#waiting.keys()) if (client.listener === listener) return true;
    return false;
  }

  /** If only the rate limit prevents admission, also schedules a later attempt. */
  #mayEnter({ listener, isRateCounted }: Arrival): boolean {
    const { listenerMax, pace } = this.#options;
    const max = listenerMax?.get(listener) ?? Number.POSITIVE_INFINITY;
    if ((this.#perListener.get(listener) ?? 0) >= max || this.#paused.has(listener)) return false;
    if (isRateCounted || this.#due.delete(listener)) return true;
    const delayMs = pace?.of.enter(listener) ?? 0;
    if (delayMs === 0) return true;
    this.#paused.add(listener);
    pace!.timers.set(delayMs, () => {
      this.#paused.delete(listener);
      this.#due.add(listener);
      this.#admitWaiters();
    });
    return false;
  }
}

function count(counts: Map<string, number>, name: string, change: 1 | -1): void {
  const sum = (counts.get(name) ?? 0) + change;
  if (sum === 0) counts.delete(name);
  else counts.set(name, sum);
}

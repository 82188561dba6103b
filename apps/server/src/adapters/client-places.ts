import type { ConnectionPace, Timers } from "@chronik/broker";

/** Where somebody came in, and from where. */
export interface Arrival {
  readonly listener: string;
  readonly address: string;
  /** True if the connection was counted against the creation rate before it authenticated. */
  readonly isRateCounted?: boolean;
}

/** Somebody who is connected and waits for a place. */
export interface WaitingClient extends Arrival {
  /** There is a place, which is taken. */
  enter(): void;
  /** It has waited too long. */
  dismiss(): void;
}

export interface ClientPlacesOptions {
  /** How many may be served at once. */
  readonly max: number;
  /** How many more may wait: they are connected, and nothing is read from them. */
  readonly waitingMax: number;
  /** How many may be served on one listener, by its name. Default: all. */
  readonly listenerMax?: ReadonlyMap<string, number>;
  readonly perAddressMax?: number;
  /** The same for single addresses. */
  readonly addressMax?: ReadonlyMap<string, number>;
  /** How fast they may come. Default: as fast as they like. */
  readonly pace?: { readonly of: Pick<ConnectionPace, "enter" | "refuse">; readonly timers: Timers };
}

/** Whoever waits for longer has gone, most likely: no client waits so long for its first answer. */
const WAIT_MS_MAX = 60_000;

/**
 * The places for clients on all listeners of a node. Who comes when all are taken, or too early, waits: first come, first served, except that nobody waits for
 * those of another listener that has a limit of its own.
 */
export class ClientPlaces {
  readonly #options: ClientPlacesOptions;
  readonly #perAddress = new Map<string, number>();
  readonly #perListener = new Map<string, number>();
  /** With when they came. */
  readonly #waiting = new Map<WaitingClient, number>();
  /** Listeners on which it is too early for somebody else. */
  readonly #paused = new Set<string>();
  /** Those on which the time of the next one has come. */
  readonly #due = new Set<string>();
  #taken = 0;

  constructor(options: ClientPlacesOptions) {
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

  /** In how many milliseconds a new connection is to be closed, since its address opens too many; 0 where it may stay. */
  refuse(address: string): number {
    return this.#options.pace?.of.refuse(address) ?? 0;
  }

  /** Takes a place; false where there is none now, or others wait for one. */
  take(arrival: Arrival): boolean {
    if (this.#taken >= this.max || this.#isAwaited(arrival) || !this.#mayEnter(arrival)) return false;
    this.#enter(arrival);
    count(this.#perAddress, arrival.address, 1);
    return true;
  }

  /** Has somebody wait for a place; false where too many do. */
  wait(client: WaitingClient, nowMs: number): boolean {
    if (this.#waiting.size >= this.waitingMax) return false;
    this.#waiting.set(client, nowMs);
    count(this.#perAddress, client.address, 1);
    return true;
  }

  /** Somebody has left who had a place: the next one gets it. */
  leave({ listener, address }: Arrival): void {
    this.#taken--;
    count(this.#perListener, listener, -1);
    count(this.#perAddress, address, -1);
    this.#letIn();
  }

  /** Somebody waits no longer. */
  giveUp(client: WaitingClient): void {
    if (this.#waiting.delete(client)) count(this.#perAddress, client.address, -1);
  }

  /** Dismisses those who have waited for too long. */
  dismissOld(nowMs: number): void {
    for (const [client, sinceMs] of this.#waiting) {
      if (nowMs - sinceMs < WAIT_MS_MAX) return;
      this.giveUp(client);
      client.dismiss();
    }
  }

  #letIn(): void {
    const closed = new Set<string>();
    for (const next of this.#waiting.keys()) {
      if (this.#taken >= this.max) return;
      if (closed.has(next.listener)) continue;
      if (this.#mayEnter(next)) {
        this.#waiting.delete(next);
        this.#enter(next);
        next.enter();
      } else closed.add(next.listener);
    }
  }

  #enter({ listener }: Arrival): void {
    this.#taken++;
    count(this.#perListener, listener, 1);
  }

  #isAwaited({ listener }: Arrival): boolean {
    for (const client of this.#waiting.keys()) if (client.listener === listener) return true;
    return false;
  }

  /** Where it is only too early, those who wait are let in later. */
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
      this.#letIn();
    });
    return false;
  }
}

function count(counts: Map<string, number>, name: string, change: 1 | -1): void {
  const sum = (counts.get(name) ?? 0) + change;
  if (sum === 0) counts.delete(name);
  else counts.set(name, sum);
}

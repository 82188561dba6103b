/** Maximum number of tracked clients. Their names are untrusted input. */
const METERS_MAX = 10_000;

/** Measures one client's usage. */
export interface Meter {
  /** Whether the meter can be dropped without changing any result. */
  isIdle(nowMs: number): boolean;
}

/** Usage meters by client. Idle meters are dropped, and above the limit so are the least recently used ones. */
export class Meters<M extends Meter> {
  readonly #make: () => M;
  readonly #max: number;
  /** Ordered from least to most recently used. */
  readonly #meters = new Map<string, M>();

  constructor(make: () => M, max: number = METERS_MAX) {
    this.#make = make;
    this.#max = max;
  }

  get size(): number {
    return this.#meters.size;
  }

  of(client: string, nowMs: number): M {
    const known = this.#meters.get(client);
    if (known === undefined) this.#evict(nowMs);
    else this.#meters.delete(client);
    const meter = known ?? this.#make();
    this.#meters.set(client, meter);
    return meter;
  }

  clear(): void {
    this.#meters.clear();
  }

  #evict(nowMs: number): void {
    for (const [client, meter] of this.#meters) {
      if (this.#meters.size < this.#max && !meter.isIdle(nowMs)) return;
      this.#meters.delete(client);
    }
  }
}

import type { BrokerPorts, SubjectDirectory } from "../../../ports.ts";

/** How long a confirmation is valid, from the start of its lookup. A deleted version passes for at most this long. */
export const CONFIRMED_MS = 5000;
export const CONFIRMED_MAX = 10_000;
/** Maximum number of ids per round that have not been confirmed before. */
export const NEW_PER_ROUND = 50;
/** Maximum number of such ids that wait for a round. */
export const NEW_QUEUED_MAX = 1000;
/** Pause after a round in which an id was not confirmed. */
export const PAUSE_MS = 50;
export const TIMEOUT_MS = 5000;

/** A schema id and the subject to which it must belong. */
export interface SubjectSchema {
  readonly subject: string;
  readonly id: number | string;
}

type Done = (result: boolean | Error) => void;

interface Lookup extends SubjectSchema {
  readonly waiters: Done[];
}

/**
 * Looks up schema ids in the registry, in one round at a time, and caches the confirmations.
 *
 * Invariants:
 * - A result comes from a lookup that started after the call. Negative results are not cached, so a schema passes as
 *   soon as it is registered.
 * - Unknown ids cause at most {@link NEW_PER_ROUND} lookups per {@link PAUSE_MS}. Ids whose confirmation has expired do
 *   not queue behind them.
 */
export class SchemaLookups {
  readonly #directory: SubjectDirectory;
  readonly #ports: Pick<BrokerPorts, "clock" | "timers">;
  /** Monotonic expiration times, least recently confirmed first. Expired entries stay until they are evicted. */
  readonly #confirmed = new Map<string, number>();
  readonly #renewals = new Map<string, Lookup>();
  readonly #new = new Map<string, Lookup>();
  /** Whether a round is scheduled or in flight. */
  #isBusy = false;
  #pausedUntilMs = 0;

  constructor(directory: SubjectDirectory, ports: Pick<BrokerPorts, "clock" | "timers">) {
    this.#directory = directory;
    this.#ports = ports;
  }

  stateOf(schema: SubjectSchema): "confirmed" | "expired" | "new" {
    const expiresMs = this.#confirmed.get(keyOf(schema));
    if (expiresMs === undefined) return "new";
    return this.#ports.clock.monotonicMs() < expiresMs ? "confirmed" : "expired";
  }

  /** Calls `done` once, asynchronously, with whether the subject has the schema, or with why that is unknown. */
  lookUp({ subject, id }: SubjectSchema, done: Done): void {
    const key = keyOf({ subject, id });
    const queue = this.#confirmed.has(key) ? this.#renewals : this.#new;
    const queued = queue.get(key);
    if (queued !== undefined) queued.waiters.push(done);
    else if (queue === this.#renewals || queue.size < NEW_QUEUED_MAX) queue.set(key, { subject, id, waiters: [done] });
    else this.#ports.timers.defer(() => done(new Error("too many unknown schema ids are waiting for the registry")));
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isBusy || this.#renewals.size + this.#new.size === 0) return;
    this.#isBusy = true;
    const { clock, timers } = this.#ports;
    const delayMs = this.#pausedUntilMs - clock.monotonicMs();
    if (delayMs > 0) timers.set(delayMs, () => this.#startRound());
    else timers.defer(() => this.#startRound());
  }

  #startRound(): void {
    const { clock, timers } = this.#ports;
    const expiresMs = clock.monotonicMs() + CONFIRMED_MS;
    const inFlight = new Set(this.#dequeue(NEW_PER_ROUND));
    const finish = (lookup: Lookup, result: boolean | Error) => {
      if (!inFlight.delete(lookup)) return;
      if (result !== true) this.#pausedUntilMs = clock.monotonicMs() + PAUSE_MS;
      if (typeof result === "boolean") this.#remember(keyOf(lookup), result ? expiresMs : null);
      for (const done of lookup.waiters) done(result);
      if (inFlight.size > 0) return;
      timeout.cancel();
      this.#isBusy = false;
      this.#schedule();
    };
    const timeout = timers.set(TIMEOUT_MS, () => {
      // Also fail the queue, which would otherwise drain by one round per timeout.
      for (const lookup of this.#dequeue(Infinity)) inFlight.add(lookup);
      const error = new Error(`the schema registry did not respond within ${TIMEOUT_MS} ms`);
      for (const lookup of [...inFlight]) finish(lookup, error);
    });
    for (const lookup of [...inFlight]) {
      this.#directory.hasSchema(lookup.subject, lookup.id, (result) => finish(lookup, result));
    }
  }

  /** Removes and returns all renewals and the oldest new lookups. */
  #dequeue(newMax: number): Lookup[] {
    const oldest = [...this.#new.values()].slice(0, newMax);
    for (const lookup of oldest) this.#new.delete(keyOf(lookup));
    const lookups = [...this.#renewals.values(), ...oldest];
    this.#renewals.clear();
    return lookups;
  }

  #remember(key: string, expiresMs: number | null): void {
    this.#confirmed.delete(key);
    if (expiresMs !== null) this.#confirmed.set(key, expiresMs);
    if (this.#confirmed.size > CONFIRMED_MAX) this.#confirmed.delete(this.#confirmed.keys().next().value!);
  }
}

function keyOf({ subject, id }: SubjectSchema): string {
  return `${id} ${subject}`;
}

import type { BrokerOptions, QuotaWindows } from "../../config/index.ts";
import type { PersistentMap } from "../../metadata/index.ts";
import { clientQuotas, type QuotaName } from "../../metadata/index.ts";
import type { Clock, Timers } from "../../ports.ts";
import { Meters } from "./meters.ts";
import { QuotaLimits } from "./quota-limits.ts";
import { TokenBucket } from "./token-bucket.ts";
import { WindowedRate } from "./windowed-rate.ts";

export interface QuotaKeeperOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  /** Returns the current quotas from the metadata. */
  readonly stored: () => PersistentMap<string>;
  readonly windows?: BrokerOptions["quotaWindows"];
}

const WINDOWS: QuotaWindows = { count: 11, sizeMs: 1000 };

/** A client's quota limit and the meter that it shares with others. */
export interface Share<Meter> {
  readonly limit: number;
  readonly meter: Meter;
}

/** The limits and usage for one kind of quota. */
class QuotaTracker<Meter extends WindowedRate | TokenBucket> {
  readonly #meters: Meters<Meter>;
  limits = new QuotaLimits();

  constructor(make: () => Meter) {
    this.#meters = new Meters(make);
  }

  /** Returns null if the client has no such quota. */
  of(user: string, clientId: string, nowMs: number): Share<Meter> | null {
    const found = this.limits.find(user, clientId);
    return found && { limit: found.limit, meter: this.#meters.of(found.sharedBy, nowMs) };
  }

  setLimits(limits: QuotaLimits): void {
    this.limits = limits;
    if (limits.isEmpty) this.#meters.clear();
  }
}

/**
 * Tracks the quota usage of this node's clients. As in Kafka, each node enforces quotas independently.
 *
 * Without quotas, a request costs one comparison.
 */
export class QuotaKeeper {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly windows: QuotaWindows;
  readonly produced: QuotaTracker<WindowedRate>;
  readonly fetched: QuotaTracker<WindowedRate>;
  /** In percent of event loop time. */
  readonly worked: QuotaTracker<WindowedRate>;
  readonly mutations: QuotaTracker<TokenBucket>;
  readonly #stored: () => PersistentMap<string>;
  #known: PersistentMap<string> | null = null;
  #hasAny = false;
  /** By address; null is the default. */
  #connectionRates = new Map<string | null, number>();

  constructor({ clock, timers, stored, windows }: QuotaKeeperOptions) {
    this.clock = clock;
    this.timers = timers;
    this.#stored = stored;
    this.windows = windows?.clients ?? WINDOWS;
    const rate = () => new WindowedRate(this.windows);
    this.produced = new QuotaTracker(rate);
    this.fetched = new QuotaTracker(rate);
    this.worked = new QuotaTracker(rate);
    this.mutations = new QuotaTracker(() => new TokenBucket(windows?.mutations ?? WINDOWS));
  }

  /** Whether any user or client id has a quota. */
  get hasAny(): boolean {
    this.#update();
    return this.#hasAny;
  }

  /** Returns the connections per second allowed for an address, or undefined if no quota is set. */
  connectionRate(address: string): number | undefined {
    this.#update();
    return this.#connectionRates.get(address) ?? this.#connectionRates.get(null);
  }

  #update(): void {
    const stored = this.#stored();
    if (stored === this.#known) return;
    this.#known = stored;
    this.#connectionRates = new Map();
    const limits = new Map<QuotaName, QuotaLimits>();
    for (const quota of clientQuotas(stored)) {
      const address = quota.entity.get("ip");
      if (address !== undefined) this.#connectionRates.set(address, quota.value);
      else limits.set(quota.name, (limits.get(quota.name) ?? new QuotaLimits()).with(quota));
    }
    this.#hasAny = limits.size > 0;
    const limitsOf = (name: QuotaName) => limits.get(name) ?? new QuotaLimits();
    this.produced.setLimits(limitsOf("producer_byte_rate"));
    this.fetched.setLimits(limitsOf("consumer_byte_rate"));
    this.worked.setLimits(limitsOf("request_percentage"));
    this.mutations.setLimits(limitsOf("controller_mutation_rate"));
  }
}

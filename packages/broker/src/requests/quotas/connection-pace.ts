import type { QuotaWindows } from "../../config/index.ts";
import { INT_MAX } from "../../config/index.ts";
import type { Clock } from "../../ports.ts";
import { Meters } from "./meters.ts";
import { WindowedRate } from "./windowed-rate.ts";

export interface ConnectionPaceOptions {
  readonly clock: Clock;
  readonly windows: QuotaWindows;
  /** Maximum number of new connections per second across all listeners. */
  readonly max: number;
  /** The limit for each listener, by name. */
  readonly listenerMax?: ReadonlyMap<string, number>;
  /** Returns the limit for an address, or undefined if it has none. */
  readonly addressMax?: (address: string) => number | undefined;
}

/** Limits the connection creation rate (KIP-612). */
export class ConnectionPace {
  readonly #options: ConnectionPaceOptions;
  readonly #all: WindowedRate;
  readonly #byListener = new Map<string, WindowedRate>();
  readonly #byAddress: Meters<WindowedRate>;

  constructor(options: ConnectionPaceOptions) {
    this.#options = options;
    this.#all = new WindowedRate(options.windows);
    this.#byAddress = new Meters(() => new WindowedRate(options.windows));
  }

  /**
   * Counts a connection and returns the delay in milliseconds before it may be served. The caller must not submit
   * another connection of that listener until then.
   */
  enter(listener: string): number {
    const { clock, windows, max, listenerMax } = this.#options;
    const ownMax = listenerMax?.get(listener) ?? INT_MAX;
    if (max === INT_MAX && ownMax === INT_MAX) return 0;
    const nowMs = clock.monotonicMs();
    const own = this.#byListener.getOrInsertComputed(listener, () => new WindowedRate(windows));
    this.#all.add(1, nowMs);
    own.add(1, nowMs);
    return Math.min(windows.sizeMs, Math.max(this.#all.excessMs(max, nowMs), own.excessMs(ownMax, nowMs)));
  }

  /**
   * Counts a connection from an address and returns 0. If the address is over its limit, returns the delay in
   * milliseconds before the connection is to be closed.
   */
  refuse(address: string): number {
    const { clock, windows, addressMax } = this.#options;
    const max = addressMax?.(address) ?? INT_MAX;
    if (max === INT_MAX) return 0;
    const nowMs = clock.monotonicMs();
    const rate = this.#byAddress.of(address, nowMs);
    const delayMs = rate.excessMs(max, nowMs, 1);
    if (delayMs > 0) return Math.min(delayMs, windows.sizeMs);
    rate.add(1, nowMs);
    return 0;
  }
}

import { nodeClock } from "@chronik/common";
import { readTrustStore, type StoreSettings } from "@chronik/credentials";
import type { ListenerSecurity } from "@chronik/security";

const CACHE_MS = 60_000;

/** The CA certificates for verifying other nodes, as PEM. Reloaded on demand, at most once a minute. */
export class TrustedCas {
  readonly #stores: readonly StoreSettings[];
  #read: Promise<readonly string[]> = Promise.resolve([]);
  #readMs = Number.NEGATIVE_INFINITY;

  /** @param listeners CAs that these listeners trust are also trusted for other nodes. */
  constructor(listeners: readonly ListenerSecurity[]) {
    this.#stores = listeners.filter(({ protocol }) => protocol.endsWith("SSL")).map(({ settings }) => settings);
  }

  get(): Promise<readonly string[]> {
    if (nodeClock.monotonicMs() - this.#readMs < CACHE_MS) return this.#read;
    this.#readMs = nodeClock.monotonicMs();
    const before = this.#read;
    // If a file is broken, keep the previous certificates, as the listeners do. They also log the error.
    this.#read = Promise.all(this.#stores.map((store) => readTrustStore(store))).then(
      (found) => [...new Set(found.flatMap((store) => store?.certificates.map(String) ?? []))],
      () => before,
    );
    return this.#read;
  }
}

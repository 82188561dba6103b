import { readTrustStore, type StoreSettings } from "@chronik/security";

export interface TrustedCasOptions {
  /** The listeners' trust stores. CAs that are trusted there are also trusted for other nodes. */
  readonly stores: readonly StoreSettings[];
  readonly nowMs: () => number;
}

const CACHE_MS = 60_000;

/** The CA certificates for verifying other nodes, as PEM. Reloaded on demand, at most once a minute. */
export class TrustedCas {
  readonly #options: TrustedCasOptions;
  #read: Promise<readonly string[]> = Promise.resolve([]);
  #readMs = Number.NEGATIVE_INFINITY;

  constructor(options: TrustedCasOptions) {
    this.#options = options;
  }

  get(): Promise<readonly string[]> {
    const { nowMs, stores } = this.#options;
    if (nowMs() - this.#readMs < CACHE_MS) return this.#read;
    this.#readMs = nowMs();
    const before = this.#read;
    // If a file is broken, keep the previous certificates, as the listeners do. They also log the error.
    this.#read = Promise.all(stores.map((store) => readTrustStore(store))).then(
      (found) => [...new Set(found.flatMap((store) => store?.certificates.map(String) ?? []))],
      () => before,
    );
    return this.#read;
  }
}

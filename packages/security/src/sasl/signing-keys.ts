import { readFile } from "node:fs/promises";
import type { Clock, Logger } from "@chronik/broker";
import type { CryptoKey, JWSHeaderParameters } from "jose";

const FETCH_MS_MAX = 10_000;
const BYTES_MAX = 1024 * 1024;
/**
 * How long stale keys stay valid if fetching fails. An attacker who blocks the endpoint must not keep a revoked key
 * alive forever.
 */
const STALE_MS_MAX = 24 * 3_600_000;
/** Minimum interval between fetches that tokens with unknown key ids trigger. */
const UNKNOWN_KEY_PAUSE_MS = 10_000;

export interface SigningKeysOptions {
  /** `https:`, `file:`, or `http:` on loopback. */
  readonly url: URL;
  readonly refreshMs: number;
  /** Exponential backoff after a failed fetch. */
  readonly retry: { readonly backoffMs: number; readonly backoffMsMax: number };
  readonly clock: Clock;
  readonly logger: Logger;
}

/** No signing keys are available. This is not the client's fault. */
export class KeysMissingError extends Error {
  override readonly name = "KeysMissingError";
  readonly code = "KEYS_MISSING";
  readonly retriable = true;
}

type KeySet = (header: JWSHeaderParameters) => Promise<CryptoKey>;

/**
 * The token issuer's public keys (JWKS). Without keys, no token is accepted.
 *
 * The keys are refetched when they are old or a token names an unknown one. The old keys stay in use until the new ones
 * arrive.
 */
export class SigningKeys {
  readonly #options: SigningKeysOptions;
  #keys: KeySet | null = null;
  #fetchedAtMs = Number.NEGATIVE_INFINITY;
  #attemptedAtMs = Number.NEGATIVE_INFINITY;
  #failures = 0;
  #fetching: Promise<KeySet> | null = null;

  constructor(options: SigningKeysOptions) {
    this.#options = options;
  }

  /** Prefetches the keys so that the first client does not wait. Failures are logged. */
  prepare(): void {
    this.#fetch().catch(() => {});
  }

  /** The key resolver for `jwtVerify`. */
  readonly find = async (header: JWSHeaderParameters): Promise<CryptoKey> => {
    const keys = await this.#current();
    try {
      return await keys(header);
    } catch (error) {
      const isUnknown = (error as { code?: unknown }).code === "ERR_JWKS_NO_MATCHING_KEY";
      if (!isUnknown || this.#options.clock.monotonicMs() - this.#attemptedAtMs < UNKNOWN_KEY_PAUSE_MS) throw error;
    }
    return (await this.#fetch())(header);
  };

  async #current(): Promise<KeySet> {
    const { clock, refreshMs } = this.#options;
    const ageMs = clock.monotonicMs() - this.#fetchedAtMs;
    if (this.#keys === null || ageMs > refreshMs + STALE_MS_MAX) return this.#fetch();
    if (ageMs > refreshMs) this.prepare();
    return this.#keys;
  }

  #fetch(): Promise<KeySet> {
    if (this.#fetching !== null) return this.#fetching;
    const { clock, retry } = this.#options;
    const pauseMs = this.#failures && Math.min(retry.backoffMsMax, retry.backoffMs * 2 ** (this.#failures - 1));
    if (clock.monotonicMs() - this.#attemptedAtMs < pauseMs)
      return Promise.reject(new KeysMissingError(this.#errorMessage));
    this.#attemptedAtMs = clock.monotonicMs();
    this.#fetching = this.#load().finally(() => {
      this.#fetching = null;
    });
    return this.#fetching;
  }

  async #load(): Promise<KeySet> {
    const { url, clock, logger } = this.#options;
    try {
      const text = await (url.protocol === "file:" ? readFile(url, "utf8") : download(url));
      const { createLocalJWKSet } = await import("jose");
      const keys = createLocalJWKSet(JSON.parse(text)) as KeySet;
      this.#keys = keys;
      this.#fetchedAtMs = clock.monotonicMs();
      this.#failures = 0;
      return keys;
    } catch (error) {
      this.#failures++;
      logger.warn(this.#errorMessage, { url: url.href, reason: reasonOf(error as Error) });
      throw new KeysMissingError(this.#errorMessage);
    }
  }

  get #errorMessage(): string {
    return "cannot fetch the token signing keys (sasl.oauthbearer.jwks.endpoint.url)";
  }
}

/** Does not follow redirects, so keys come only from the configured URL. */
async function download(url: URL): Promise<string> {
  const response = await fetch(url, { redirect: "error", signal: AbortSignal.timeout(FETCH_MS_MAX) });
  if (response.status !== 200) throw new Error(`the server responded with status ${response.status}`);
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response.body ?? []) {
    bytes += chunk.byteLength;
    if (bytes > BYTES_MAX) throw new Error(`the response exceeds ${BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}

/** `fetch` reports only "fetch failed" and puts the reason in `cause`. */
function reasonOf({ message, cause }: Error): string {
  return cause instanceof Error ? `${message}: ${cause.message || (cause as { code?: string }).code}` : message;
}

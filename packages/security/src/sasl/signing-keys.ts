import { createPublicKey, KeyObject, type webcrypto } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import type { Clock, Logger } from "@chronik/broker";
import { textOfFile } from "@chronik/common";
import type { StoreSettings } from "@chronik/credentials";
import { readTlsOptions, tryOtherPaths } from "@chronik/credentials";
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
  /** The `ssl.*` settings for an `https:` URL. The stores are read for each fetch, so they can be replaced. */
  readonly tls?: StoreSettings;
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
  /** The {@link encodingOf} each key in the set. */
  #published: ReadonlySet<string> = new Set();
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

  /**
   * Returns a function that reports whether a key from {@link find} has left the set. Calling it refreshes old keys, so
   * that a removal is noticed even if no client authenticates. A failed refresh revokes nothing.
   */
  watch(key: CryptoKey): () => boolean {
    const { clock, refreshMs } = this.#options;
    const encoding = encodingOf(KeyObject.from(key as webcrypto.CryptoKey));
    return () => {
      const ageMs = clock.monotonicMs() - this.#attemptedAtMs;
      if (ageMs > Math.max(refreshMs, UNKNOWN_KEY_PAUSE_MS)) this.prepare();
      return !this.#published.has(encoding);
    };
  }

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
    const { url, tls = new Map(), clock, logger } = this.#options;
    try {
      const text = url.protocol === "file:" ? textOfFile(await readFile(url), "the file") : await download(url, tls);
      const { createLocalJWKSet } = await import("jose");
      const set = JSON.parse(text);
      const keys = createLocalJWKSet(set) as KeySet;
      this.#keys = keys;
      this.#published = new Set((set.keys as webcrypto.JsonWebKey[]).flatMap(encodingsOf));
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

/** Identifies a key by its value, because its id is optional and can be reused. */
function encodingOf(key: KeyObject): string {
  return key.export({ type: "spki", format: "der" }).toString("base64");
}

function encodingsOf(key: webcrypto.JsonWebKey): string[] {
  try {
    return [encodingOf(createPublicKey({ key, format: "jwk" }))];
  } catch {
    // A set may have keys of unknown types, which verify no token (RFC 7517, section 5).
    return [];
  }
}

/** Does not follow redirects, so keys come only from the configured URL. */
async function download(url: URL, tls: StoreSettings): Promise<string> {
  const isSecure = url.protocol === "https:";
  const { get } = await (isSecure ? import("node:https") : import("node:http"));
  const context = isSecure ? (await readTlsOptions(tls)).context : {};
  const options = {
    ...context,
    headers: { accept: "application/json, */*", connection: "close", "user-agent": "chronik" },
    signal: AbortSignal.timeout(FETCH_MS_MAX),
  };
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    get(url, options, resolve)
      .on("socket", (socket) => tryOtherPaths(socket, context))
      .on("error", reject),
  );
  if (response.statusCode !== 200) {
    response.destroy();
    throw new Error(`the server responded with status ${response.statusCode}`);
  }
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += chunk.byteLength;
    if (bytes > BYTES_MAX) throw new Error(`the response exceeds ${BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}

/** An error for several addresses has no message, and a timeout is reported as the cause of an abort. */
function reasonOf({ message, code, cause }: NodeJS.ErrnoException): string {
  return code === "ABORT_ERR" && cause instanceof Error ? cause.message : message || String(code);
}

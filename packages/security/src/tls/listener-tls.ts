import { randomBytes, type X509Certificate } from "node:crypto";
import { stat } from "node:fs/promises";
import { createSecureContext } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import type { Logger } from "@chronik/broker";
import type { KeyStore, StoreSettings, StoreTools } from "@chronik/credentials";
import { expiryWarning, invalidSetting, readTlsOptions, replacementProblem } from "@chronik/credentials";
import type { ListenerSecurity } from "../listener-security.ts";
import { ClientHandshakes, type HandshakeRules } from "./client-handshakes.ts";
import { type PortableRules, parseRules } from "./portable-rules.ts";
import { parsePrincipalRules } from "./principal-rules.ts";

export interface ListenerTlsOptions {
  readonly listener: string;
  readonly security: ListenerSecurity;
  readonly logger: Logger;
  /** True if the caller never requests client certificates, as on the admin listener. Default: false. */
  readonly ignoresClientAuth?: boolean;
  readonly tools?: StoreTools;
  /** Default: {@link POLL_INTERVAL_MS}. */
  readonly pollIntervalMs?: number;
}

/** Interval between checks for changed store files. */
const POLL_INTERVAL_MS = 10_000;
/** Interval between warnings about a certificate that expires soon. */
const EXPIRY_INTERVAL_MS = 86_400_000;

const TICKET_KEYS_BYTES = 48;

interface Loaded {
  readonly rules: HandshakeRules;
  readonly portableRules: PortableRules;
  readonly keyStore: KeyStore;
  /** The version of each file from just before it was read. */
  readonly versions: ReadonlyMap<string, string>;
}

/**
 * The TLS state of one listener. Reloads the certificates when their files change, and keeps the current ones if the
 * new ones are invalid.
 */
export class ListenerTls {
  readonly handshakes: ClientHandshakes;
  readonly #options: ListenerTlsOptions;
  readonly #pollTimer: NodeJS.Timeout;
  readonly #expiryTimer: NodeJS.Timeout;
  readonly #followers: ((rules: PortableRules) => void)[] = [];
  #settings: StoreSettings;
  #loaded: Loaded;
  #isPolling = false;
  #validate: ((rules: HandshakeRules) => string | undefined) | undefined;
  /** Serializes reloads. */
  #work: Promise<void> = Promise.resolve();

  private constructor(options: ListenerTlsOptions, loaded: Loaded) {
    this.#options = options;
    this.#settings = options.security.settings;
    this.#loaded = loaded;
    this.handshakes = new ClientHandshakes(loaded.rules);
    this.#pollTimer = setInterval(() => void this.#reloadChanged(), options.pollIntervalMs ?? POLL_INTERVAL_MS).unref();
    this.#expiryTimer = setInterval(() => this.#warnOfExpiry(), EXPIRY_INTERVAL_MS).unref();
  }

  /** @throws ServerError if the TLS settings or stores are invalid. */
  static async open(options: ListenerTlsOptions): Promise<ListenerTls> {
    try {
      const loaded = await load(options, options.security.settings);
      const tls = new ListenerTls(options, loaded);
      for (const warning of loaded.keyStore.warnings) options.logger.warn(`listener ${options.listener}: ${warning}`);
      // The keystore's own warning covers a certificate that has already expired.
      if (loaded.keyStore.warnings.length === 0) tls.#warnOfExpiry();
      return tls;
    } catch (error) {
      throw invalidSetting(`listener ${options.listener}`, (error as Error).message, error);
    }
  }

  /** The rules currently in effect. */
  get rules(): HandshakeRules {
    return this.#loaded.rules;
  }

  get portableRules(): PortableRules {
    return this.#loaded.portableRules;
  }

  /** Calls back with the rules in effect: now, and whenever they change. For handshakes on other threads. */
  follow(follower: (rules: PortableRules) => void): void {
    this.#followers.push(follower);
    follower(this.#loaded.portableRules);
  }

  /** The certificate that the listener currently presents. */
  get certificate(): X509Certificate {
    return this.#loaded.keyStore.chain[0]!;
  }

  /** Sets a check that reloaded stores have to pass. It returns the reason to reject them, or undefined. */
  validateReloads(validate: (rules: HandshakeRules) => string | undefined): void {
    this.#validate = validate;
  }

  /** Validates new settings without applying them. Returns the problem, or null. */
  async check(settings: StoreSettings): Promise<string | null> {
    try {
      await this.#successor(settings);
      return null;
    } catch (error) {
      return `listener ${this.#options.listener}: ${(error as Error).message}`;
    }
  }

  /**
   * Reloads the certificates, whether or not their files have changed.
   *
   * @param settings The new settings.
   */
  reload(settings: StoreSettings): Promise<void> {
    this.#work = this.#work.then(() => this.#reload(settings));
    return this.#work;
  }

  /**
   * Waits for reloads, and then makes sure that the truststore of these settings is in effect, even if their keystore
   * is invalid. The previous truststore may accept certificates that have been revoked.
   *
   * @throws ServerError if the truststore is invalid.
   */
  async requireTruststore(settings: StoreSettings): Promise<void> {
    await this.#work;
    const isTruststore = ([name]: [string, string]) => name.startsWith("ssl.truststore.");
    const others = [...this.#settings].filter((entry) => !isTruststore(entry));
    const wanted = new Map([...others, ...[...settings].filter(isTruststore)]);
    if (this.rules.clientAuth === "none" || isDeepStrictEqual(wanted, this.#settings)) return;
    try {
      this.#use(await this.#successor(wanted, { keepsKeyStore: true }), wanted);
    } catch (error) {
      const problem = `the truststore that was set dynamically cannot be used: ${(error as Error).message}`;
      throw invalidSetting(`listener ${this.#options.listener}`, `${problem}. Restore the file`, error);
    }
  }

  close(): void {
    clearInterval(this.#pollTimer);
    clearInterval(this.#expiryTimer);
    this.handshakes.close();
  }

  #warnOfExpiry(): void {
    const warning = expiryWarning(this.certificate);
    if (warning !== undefined) this.#options.logger.warn(`listener ${this.#options.listener}: ${warning}`);
  }

  async #reloadChanged(): Promise<void> {
    // On a slow disk, the previous check may still be running.
    if (this.#isPolling) return;
    this.#isPolling = true;
    await this.#work;
    const { versions } = this.#loaded;
    const now = await versionsOf([...versions.keys()]);
    if ([...versions].some(([file, version]) => now.get(file) !== version)) await this.reload(this.#settings);
    this.#isPolling = false;
  }

  /**
   * Loads and validates a replacement.
   *
   * @throws Error if it cannot replace the current certificates.
   */
  async #successor(settings: StoreSettings, { keepsKeyStore = false } = {}): Promise<Loaded> {
    const loaded = await load(this.#options, settings);
    const before = this.#loaded.keyStore.chain[0]!;
    const after = loaded.keyStore.chain[0]!;
    const keyStoreFault = loaded.keyStore.warnings[0] ?? replacementProblem(before, after, settings);
    // A certificate that is already in use may have expired.
    const fault = (keepsKeyStore ? undefined : keyStoreFault) ?? this.#validate?.(loaded.rules);
    if (fault !== undefined) throw new Error(fault);
    // Let OpenSSL report any remaining problem.
    createSecureContext(loaded.rules.context);
    return loaded;
  }

  #use(loaded: Loaded, settings: StoreSettings): void {
    this.handshakes.change(loaded.rules);
    this.#loaded = loaded;
    this.#settings = settings;
    for (const follower of this.#followers) follower(loaded.portableRules);
  }

  async #reload(settings: StoreSettings): Promise<void> {
    const { listener, logger } = this.#options;
    const before = this.#loaded;
    // Record the versions now, so that a broken file is reported once and retried only when it changes.
    const versions = await versionsOf([...before.versions.keys()]);
    try {
      const loaded = await this.#successor(settings);
      this.#use(loaded, settings);
      const old = before.keyStore.chain[0]!;
      const { fingerprint256, validTo } = loaded.keyStore.chain[0]!;
      if (fingerprint256 === old.fingerprint256) logger.debug("certificates reloaded", { listener });
      else logger.info("listener certificate changed", { listener, validTo });
      this.#warnOfExpiry();
    } catch (error) {
      this.#loaded = { ...before, versions };
      logger.error(`listener ${listener} keeps its current certificates: ${(error as Error).message}`);
    }
  }
}

async function load(options: ListenerTlsOptions, settings: StoreSettings): Promise<Loaded> {
  const { security, tools, ignoresClientAuth } = options;
  const files = ["ssl.keystore.location", "ssl.truststore.location"].flatMap((name) => settings.get(name) || []);
  const versions = await versionsOf(files);
  const { context, keyStore } = await readTlsOptions(settings, tools);
  if (keyStore === undefined) {
    throw invalidSetting("ssl.keystore.location", "must be set, or ssl.keystore.key: TLS needs a certificate");
  }
  const clientAuth = (settings.get("ssl.client.auth") || "none") as HandshakeRules["clientAuth"];
  // Without a truststore, Node.js would verify client certificates against its own CAs, as Kafka does with Java's.
  if (clientAuth !== "none" && context.ca === undefined && !ignoresClientAuth) {
    throw invalidSetting(
      "ssl.truststore.location",
      `must be set with ssl.client.auth=${clientAuth}, because otherwise a certificate from any public CA would be ` +
        "accepted: set it to the CA that signs the certificates of this listener's clients",
    );
  }
  const mapping = settings.get("ssl.principal.mapping.rules") || "DEFAULT";
  // On SASL listeners, the principal comes from SASL. Invalid rules are reported nevertheless.
  parsePrincipalRules(mapping);
  const portableRules = {
    // With the same keys, a session that began on one thread can be resumed on another.
    context: { ...context, ticketKeys: randomBytes(TICKET_KEYS_BYTES) },
    clientAuth,
    mapping: security.protocol === "SSL" ? mapping : null,
  };
  return { rules: parseRules({ ...portableRules, context }), portableRules, keyStore, versions };
}

/** Returns a version for each file that changes when the file is replaced or overwritten. */
async function versionsOf(files: readonly string[]): Promise<Map<string, string>> {
  const versions = new Map<string, string>();
  for (const file of files) {
    const found = await stat(file).catch(() => undefined);
    versions.set(file, found === undefined ? "missing" : `${found.ino} ${found.size} ${found.mtimeMs}`);
  }
  return versions;
}

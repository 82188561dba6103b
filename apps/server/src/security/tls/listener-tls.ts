import { stat } from "node:fs/promises";
import { createSecureContext } from "node:tls";
import type { Logger } from "@chronik/broker";
import type { ListenerSecurity } from "../../config/listener-security.ts";
import { ServerError } from "../../error.ts";
import { whyNotSuccessor } from "./certificates.ts";
import { ClientHandshakes, type HandshakeRules } from "./client-handshakes.ts";
import { parsePrincipalRules } from "./principal-rules.ts";
import type { KeyStore, StoreSettings, StoreTools } from "./stores.ts";
import { readTlsOptions } from "./tls-options.ts";

export interface ListenerTlsOptions {
  readonly listener: string;
  readonly security: ListenerSecurity;
  readonly logger: Logger;
  readonly tools?: StoreTools;
  /** Default: {@link LOOK_INTERVAL_MS}. */
  readonly lookIntervalMs?: number;
}

/** How often files are looked at for whether they have changed. */
const LOOK_INTERVAL_MS = 10_000;

interface Loaded {
  readonly rules: HandshakeRules;
  readonly keyStore: KeyStore;
  /** What each file looked like before it was read. */
  readonly versions: ReadonlyMap<string, string>;
}

/** TLS on one listener. Its certificates are read again when their files change; where they are broken then, those of before stay. */
export class ListenerTls {
  readonly handshakes: ClientHandshakes;
  readonly #options: ListenerTlsOptions;
  readonly #look: NodeJS.Timeout;
  #settings: StoreSettings;
  #loaded: Loaded;
  #isLooking = false;
  #validate: ((rules: HandshakeRules) => string | undefined) | undefined;
  /** One after the other. */
  #work: Promise<void> = Promise.resolve();

  private constructor(options: ListenerTlsOptions, loaded: Loaded) {
    this.#options = options;
    this.#settings = options.security.settings;
    this.#loaded = loaded;
    this.handshakes = new ClientHandshakes(loaded.rules);
    this.#look = setInterval(() => void this.#reloadChanged(), options.lookIntervalMs ?? LOOK_INTERVAL_MS).unref();
  }

  /** @throws ServerError that says what to change. */
  static async open(options: ListenerTlsOptions): Promise<ListenerTls> {
    try {
      const loaded = await load(options, options.security.settings);
      const tls = new ListenerTls(options, loaded);
      for (const warning of loaded.keyStore.warnings) options.logger.warn(`listener ${options.listener}: ${warning}`);
      return tls;
    } catch (error) {
      const message = `listener ${options.listener}: ${(error as Error).message}`;
      throw new ServerError("INVALID_CONFIGURATION", message, { cause: error });
    }
  }

  /** As they are now. */
  get rules(): HandshakeRules {
    return this.#loaded.rules;
  }

  /** Sets a check that reloaded stores have to pass. It returns the reason to reject them, or undefined. */
  validateReloads(validate: (rules: HandshakeRules) => string | undefined): void {
    this.#validate = validate;
  }

  /** Why the certificates cannot be those that the settings name; null where they can. Nothing changes. */
  async check(settings: StoreSettings): Promise<string | null> {
    try {
      await this.#successor(settings);
      return null;
    } catch (error) {
      return `listener ${this.#options.listener}: ${(error as Error).message}`;
    }
  }

  /** Reads the certificates anew, whether their files have changed or not. @param settings As they are from now on. */
  reload(settings: StoreSettings): Promise<void> {
    this.#work = this.#work.then(() => this.#reload(settings));
    return this.#work;
  }

  close(): void {
    clearInterval(this.#look);
    this.handshakes.close();
  }

  async #reloadChanged(): Promise<void> {
    // Slow disks: the look before is not over.
    if (this.#isLooking) return;
    this.#isLooking = true;
    await this.#work;
    const { versions } = this.#loaded;
    const now = await versionsOf([...versions.keys()]);
    if ([...versions].some(([file, version]) => now.get(file) !== version)) await this.reload(this.#settings);
    this.#isLooking = false;
  }

  /** @throws Error that says why it cannot take the place of what there is. */
  async #successor(settings: StoreSettings): Promise<Loaded> {
    const loaded = await load(this.#options, settings);
    const [before, after] = [this.#loaded.keyStore.chain[0]!, loaded.keyStore.chain[0]!];
    const fault =
      loaded.keyStore.warnings[0] ?? whyNotSuccessor(before, after, settings) ?? this.#validate?.(loaded.rules);
    if (fault !== undefined) throw new Error(fault);
    // Whatever is left to object to, OpenSSL does here.
    createSecureContext(loaded.rules.context);
    return loaded;
  }

  async #reload(settings: StoreSettings): Promise<void> {
    const { listener, logger } = this.#options;
    const before = this.#loaded;
    // Seen now, so that a broken file is spoken of once, and looked at again when it changes.
    const versions = await versionsOf([...before.versions.keys()]);
    try {
      const loaded = await this.#successor(settings);
      this.handshakes.change(loaded.rules);
      this.#loaded = loaded;
      this.#settings = settings;
      const [old, { fingerprint256, validTo }] = [before.keyStore.chain[0]!, loaded.keyStore.chain[0]!];
      if (fingerprint256 === old.fingerprint256) logger.debug("certificates were read again", { listener });
      else logger.info("the listener has another certificate", { listener, validTo });
    } catch (error) {
      this.#loaded = { ...before, versions };
      logger.error(`listener ${listener} keeps the certificates that it has: ${(error as Error).message}`);
    }
  }
}

async function load({ security, tools }: ListenerTlsOptions, settings: StoreSettings): Promise<Loaded> {
  const files = ["ssl.keystore.location", "ssl.truststore.location"].flatMap((name) => settings.get(name) || []);
  const versions = await versionsOf(files);
  const { context, keyStore } = await readTlsOptions(settings, tools);
  if (keyStore === undefined) {
    const sentence = "ssl.keystore.location: must be set, or ssl.keystore.key: TLS needs a certificate";
    throw new ServerError("INVALID_CONFIGURATION", sentence);
  }
  const clientAuth = (settings.get("ssl.client.auth") || "none") as HandshakeRules["clientAuth"];
  const principalRules = parsePrincipalRules(settings.get("ssl.principal.mapping.rules") || "DEFAULT");
  // Where clients sign in, they are whom they sign in as.
  const rules = { context, clientAuth, principalRules: security.protocol === "SSL" ? principalRules : null };
  return { rules, keyStore, versions };
}

/** What tells a file from one that was put in its place, or written over it. */
async function versionsOf(files: readonly string[]): Promise<Map<string, string>> {
  const versions = new Map<string, string>();
  for (const file of files) {
    const found = await stat(file).catch(() => undefined);
    versions.set(file, found === undefined ? "missing" : `${found.ino} ${found.size} ${found.mtimeMs}`);
  }
  return versions;
}

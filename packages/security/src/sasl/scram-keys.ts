import { createHmac, pbkdf2, randomBytes } from "node:crypto";
import { promisify } from "node:util";
import type { DelegationTokenSecret, ScramCredential } from "@chronik/broker";
import {
  deriveScramKeys,
  SCRAM_ITERATIONS_MIN as ITERATIONS,
  SCRAM_HASHES,
  type ScramMechanism,
} from "@chronik/credentials";

const TOKENS_KEPT_MAX = 1000;
const derive = promisify(pbkdf2);

/** Creates the SCRAM credentials that are not stored in the metadata: for unknown users and for delegation tokens. */
export class ScramKeys {
  readonly hashName: string;
  readonly #hashBytes: number;
  readonly #secret = randomBytes(32);
  /** Keyed by the token's HMAC. */
  readonly #tokens = new Map<string, Promise<ScramCredential>>();

  constructor(mechanism: ScramMechanism) {
    const { name, bytes } = SCRAM_HASHES[mechanism];
    this.hashName = name;
    this.#hashBytes = bytes;
  }

  /**
   * Returns a dummy credential that no password matches. The salt is stable per name and looks like those of Kafka's
   * tools.
   */
  ofUnknownUser(user: string): ScramCredential {
    const digest = createHmac("sha256", this.#secret).update(user).digest("hex");
    const salt = Buffer.from((BigInt(`0x${digest}`) >> 126n).toString(36));
    return { salt, iterations: ITERATIONS, storedKey: randomBytes(this.#hashBytes), serverKey: this.#secret };
  }

  /** Derives a token's credential on the thread pool and caches it, because that takes thousands of iterations. */
  ofToken({ hmac }: DelegationTokenSecret): Promise<ScramCredential> {
    const known = this.#tokens.get(hmac);
    if (known !== undefined) return known;
    const credential = this.#derive(hmac);
    const oldest = this.#tokens.keys().next();
    if (this.#tokens.size >= TOKENS_KEPT_MAX && !oldest.done) this.#tokens.delete(oldest.value);
    this.#tokens.set(hmac, credential);
    return credential;
  }

  async #derive(password: string): Promise<ScramCredential> {
    const hash = this.hashName;
    const salt = randomBytes(16);
    const salted = await derive(password, salt, ITERATIONS, this.#hashBytes, hash);
    const { storedKey, serverKey } = deriveScramKeys(hash, salted);
    return { salt, iterations: ITERATIONS, storedKey, serverKey };
  }
}

import { createHmac, pbkdf2, randomBytes, timingSafeEqual } from "node:crypto";
import { promisify } from "node:util";
import type { ScramCredential } from "@chronik/broker";
import { deriveScramKeys, SCRAM_HASHES, SCRAM_ITERATIONS_MIN, type ScramMechanism } from "../sasl/scram-crypto.ts";

const derive = promisify(pbkdf2);
const VERIFIED_MAX = 10_000;
const WAITING_MAX = 256;

/** A password and the stored credential that it must match. */
export interface PasswordCheck {
  readonly mechanism: ScramMechanism;
  readonly credential: ScramCredential;
  readonly password: string;
}

/**
 * Checks clear-text passwords against SCRAM credentials.
 *
 * A match is remembered together with the credential, so a changed or deleted credential takes effect at the next
 * check. Keys are derived one at a time, because the thread pool also serves the disk.
 */
export class ScramPasswords {
  readonly #secret = randomBytes(32);
  /** HMACs of the checks that have succeeded, oldest first. */
  readonly #verified = new Set<string>();
  #last: Promise<unknown> = Promise.resolve();
  #waiting = 0;

  /** Whether this check has succeeded before. */
  isVerified(check: PasswordCheck): boolean {
    return this.#verified.has(this.#keyOf(check));
  }

  /** @throws Error if too many checks are waiting. */
  async verify(check: PasswordCheck): Promise<boolean> {
    if (this.#waiting >= WAITING_MAX) throw new Error("too many passwords are waiting to be checked; try again");
    this.#waiting++;
    const turn = this.#last.then(() => this.isVerified(check) || this.#derive(check));
    this.#last = Promise.allSettled([turn]).then(() => this.#waiting--);
    return turn;
  }

  async #derive(check: PasswordCheck): Promise<boolean> {
    const { name, bytes } = SCRAM_HASHES[check.mechanism];
    const { salt, iterations, storedKey } = check.credential;
    if (iterations < SCRAM_ITERATIONS_MIN) return false;
    const derived = deriveScramKeys(name, await derive(check.password, salt, iterations, bytes, name));
    if (!timingSafeEqual(derived.storedKey, storedKey)) return false;
    if (this.#verified.size >= VERIFIED_MAX) this.#verified.delete(this.#verified.values().next().value!);
    this.#verified.add(this.#keyOf(check));
    return true;
  }

  #keyOf({ mechanism, credential, password }: PasswordCheck): string {
    return createHmac("sha256", this.#secret)
      .update(mechanism)
      .update(credential.storedKey)
      .update(password)
      .digest("hex");
  }
}

import { createHmac, pbkdf2, randomBytes, timingSafeEqual } from "node:crypto";
import { promisify } from "node:util";
import type { ScramCredential } from "@chronik/broker";
import { deriveScramKeys, SCRAM_HASHES, SCRAM_ITERATIONS_MIN, type ScramMechanism } from "@chronik/credentials";

const derive = promisify(pbkdf2);
const VERIFIED_MAX = 10_000;
export const WAITING_MAX = 256;

/** A password and the stored credential that it must match. */
export interface PasswordCheck {
  readonly mechanism: ScramMechanism;
  readonly credential: ScramCredential;
  readonly password: string;
}

interface Waiter {
  readonly check: PasswordCheck;
  readonly resolve: (isMatch: boolean) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Checks clear-text passwords against SCRAM credentials.
 *
 * A match is remembered together with the credential, so a changed or deleted credential takes effect at the next
 * check. Keys are derived one at a time, because the thread pool also serves the disk. Client addresses take
 * turns, so that one that sends many wrong passwords delays only itself.
 */
export class ScramPasswords {
  readonly #secret = randomBytes(32);
  /** HMACs of the checks that have succeeded, oldest first. */
  readonly #verified = new Set<string>();
  /** The waiting checks of each address. The first address is next, and no list is empty. */
  readonly #waiting = new Map<string, Waiter[]>();
  #isWorking = false;

  /** Whether this check has succeeded before. */
  isVerified(check: PasswordCheck): boolean {
    return this.#verified.has(this.#keyOf(check));
  }

  /** @throws Error if too many checks are waiting, and the client's address has the most of them. */
  verify(check: PasswordCheck, address: string): Promise<boolean> {
    return new Promise((resolve, reject) => {
      this.#waiting.getOrInsert(address, []).push({ check, resolve, reject });
      this.#rejectExcess();
      if (!this.#isWorking) void this.#work();
    });
  }

  #rejectExcess(): void {
    const queues = [...this.#waiting];
    if (queues.reduce((count, [, waiters]) => count + waiters.length, 0) <= WAITING_MAX) return;
    const [address, waiters] = queues.reduce((most, next) => (next[1].length >= most[1].length ? next : most));
    const error = new Error("too many passwords are waiting to be checked; try again");
    waiters.pop()!.reject(Object.assign(error, { code: "overloaded" }));
    if (waiters.length === 0) this.#waiting.delete(address);
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    // The iteration also visits the entries that are added while it runs.
    for (const [address, [waiter, ...others]] of this.#waiting) {
      this.#waiting.delete(address);
      if (others.length > 0) this.#waiting.set(address, others);
      const { check, resolve, reject } = waiter!;
      if (this.isVerified(check)) resolve(true);
      else await this.#derive(check).then(resolve, reject);
    }
    this.#isWorking = false;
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

import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { nodeClock } from "@chronik/common";
import type { SignIn } from "../../api.ts";

/** The credentials that a browser has presented. */
export interface Session {
  /** Whether it presented the admin or console token. */
  readonly hasToken: boolean;
  readonly signIn: SignIn | null;
  /** Whether the user of `signIn` has been deleted, which ends the session. */
  readonly isUserDeleted?: () => boolean;
}

interface StoredSession extends Session {
  readonly beganMs: number;
  usedMs: number;
  /** Requests in flight. A session that follows a topic is not idle. */
  openCount: number;
}

export interface SessionsOptions {
  /** Called with the id of a session that has ended. */
  readonly onEnd: (id: string) => void;
  /** Default: the node's clock. */
  readonly nowMs?: () => number;
}

export const SESSIONS_MAX = 32;
const IDLE_MS_MAX = 30 * 60_000;
/** An absolute limit is needed because an open page polls and never becomes idle. */
const AGE_MS_MAX = 12 * 3_600_000;
const EXPIRY_INTERVAL_MS = 60_000;
const ID_BYTES = 24;
const ID = /^[\w-]{32}$/;
const ANONYMOUS: Session = { hasToken: false, signIn: null };

/**
 * Browser sessions. Only sessions with credentials are stored. Anonymous ones are just an id in a cookie, so anonymous
 * visitors cannot exhaust the limit.
 */
export class Sessions {
  readonly #options: SessionsOptions;
  readonly #nowMs: () => number;
  readonly #stored = new Map<string, StoredSession>();
  /** Signs CSRF tokens, which therefore become invalid when the node restarts. */
  readonly #key = randomBytes(32);
  readonly #expiryTimer: NodeJS.Timeout;

  constructor(options: SessionsOptions) {
    this.#options = options;
    this.#nowMs = options.nowMs ?? nodeClock.monotonicMs;
    // Expire on a timer too, so that passwords leave memory even if no more requests arrive.
    this.#expiryTimer = setInterval(() => this.#expire(), EXPIRY_INTERVAL_MS).unref();
  }

  close(): void {
    clearInterval(this.#expiryTimer);
    this.#stored.clear();
  }

  /** @param id The untrusted id from the cookie. */
  find(id: string | null): Session {
    this.#expire();
    const stored = id === null ? undefined : this.#stored.get(id);
    if (stored === undefined) return ANONYMOUS;
    stored.usedMs = this.#nowMs();
    return stored;
  }

  /**
   * Marks a request of the session as in flight.
   *
   * @returns A function to call when the request ends.
   */
  hold(id: string | null): () => void {
    const stored = id === null ? undefined : this.#stored.get(id);
    if (stored === undefined) return () => {};
    stored.openCount++;
    return () => {
      stored.openCount--;
      stored.usedMs = this.#nowMs();
    };
  }

  /** Returns the given id if it is well formed, or a new one. */
  static idOf(given: string | null): string {
    return given !== null && ID.test(given) ? given : newId();
  }

  /**
   * Stores a session under a fresh id, which prevents session fixation.
   *
   * @param before The previous id, which is invalidated.
   * @returns The new id, or null if the session limit is reached.
   */
  begin(session: Session, before: string | null): string | null {
    this.#expire();
    if (before !== null) this.end(before);
    if (this.#stored.size >= SESSIONS_MAX) return null;
    const id = newId();
    const nowMs = this.#nowMs();
    this.#stored.set(id, { ...session, beganMs: nowMs, usedMs: nowMs, openCount: 0 });
    return id;
  }

  end(id: string): void {
    if (this.#stored.delete(id)) this.#options.onEnd(id);
  }

  /** Returns the session's CSRF token, which pages of other sites cannot read. */
  csrfTokenOf(id: string): string {
    return createHmac("sha256", this.#key).update(id).digest("base64url");
  }

  isCsrfToken(given: string | string[] | undefined, id: string | null): boolean {
    if (id === null || typeof given !== "string") return false;
    const [shown, wanted] = [given, this.csrfTokenOf(id)].map((text) => Buffer.from(text)) as [Buffer, Buffer];
    return shown.length === wanted.length && timingSafeEqual(shown, wanted);
  }

  #expire(): void {
    const nowMs = this.#nowMs();
    for (const [id, { beganMs, usedMs, openCount, signIn, isUserDeleted }] of this.#stored) {
      const isIdle = openCount === 0 && nowMs - usedMs > IDLE_MS_MAX;
      const isRevoked = signIn !== null && isUserDeleted?.() === true;
      if (isIdle || isRevoked || nowMs - beganMs > AGE_MS_MAX) this.end(id);
    }
  }
}

function newId(): string {
  return randomBytes(ID_BYTES).toString("base64url");
}

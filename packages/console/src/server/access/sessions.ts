import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { nodeClock } from "@chronik/common";
import type { Credentials } from "../../api.ts";
import { slotToReclaim } from "./fair-share.ts";

/** The credentials that a browser has presented. */
export interface Session {
  /** Whether it presented the admin or console token. */
  readonly hasToken: boolean;
  readonly credentials: Credentials | null;
  /** Whether the user's stored credential has been changed or deleted, which ends the session. */
  readonly isRevoked?: () => boolean;
}

interface StoredSession extends Session {
  readonly id: string;
  /** See {@link ownerOf}. */
  readonly owner: string;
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

/** Maximum number of sessions with a user. Each holds a password and connections to the cluster. */
export const SESSIONS_MAX = 32;
/** Maximum number of sessions that have only presented a token. They do not count toward {@link SESSIONS_MAX}. */
export const TOKEN_SESSIONS_MAX = 1024;
const IDLE_MS_MAX = 30 * 60_000;
/** An absolute limit is needed because an open page polls and never becomes idle. */
const AGE_MS_MAX = 12 * 3_600_000;
const EXPIRY_INTERVAL_MS = 1000;
const ID_BYTES = 24;
const ID = /^[\w-]{32}$/;
const ANONYMOUS: Session = { hasToken: false, credentials: null };

/**
 * Browser sessions. Only sessions with credentials are stored. Anonymous ones are just an id in a cookie, so anonymous
 * visitors cannot exhaust the limit. At the limit, a new session replaces the least recently used one of the owner who
 * has the most.
 */
export class Sessions {
  readonly #options: SessionsOptions;
  readonly #nowMs: () => number;
  readonly #stored = new Map<string, StoredSession>();
  /** Signs CSRF tokens, which therefore become invalid when the node restarts. */
  readonly #key = randomBytes(32);
  /** Runs while there are sessions, so that streams end and passwords leave memory even if no request arrives. */
  #expiryTimer: NodeJS.Timeout | undefined;

  constructor(options: SessionsOptions) {
    this.#options = options;
    this.#nowMs = options.nowMs ?? nodeClock.monotonicMs;
  }

  close(): void {
    clearInterval(this.#expiryTimer);
    this.#stored.clear();
  }

  /** @param id The untrusted id from the cookie. */
  find(id: string | null): Session {
    const stored = id === null ? undefined : this.#stored.get(id);
    if (stored === undefined || this.#endIfExpired(stored)) return ANONYMOUS;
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
   * @param address The client's address.
   * @returns The new id, or null if every session at the limit is the only one of another owner.
   */
  begin(session: Session, before: string | null, address: string): string | null {
    this.#expire();
    const previous = before === null ? undefined : this.#stored.get(before);
    const owner = ownerOf(session, address);
    const peers = [...this.#stored.values()].filter(
      (other) => other !== previous && (other.credentials === null) === (session.credentials === null),
    );
    if (peers.length >= (session.credentials === null ? TOKEN_SESSIONS_MAX : SESSIONS_MAX)) {
      peers.sort((a, b) => Math.sign(a.openCount) - Math.sign(b.openCount) || a.usedMs - b.usedMs);
      const replaced = slotToReclaim(peers, owner) ?? peers.find((other) => other.owner === owner);
      if (replaced === undefined) return null;
      this.end(replaced.id);
    }
    if (previous !== undefined) this.end(previous.id);
    const id = newId();
    const nowMs = this.#nowMs();
    // Presenting the token again does not extend the time for which a password is kept.
    const beganMs =
      session.credentials !== null && session.credentials === previous?.credentials ? previous.beganMs : nowMs;
    this.#stored.set(id, { ...session, id, owner, beganMs, usedMs: nowMs, openCount: 0 });
    this.#expiryTimer ??= setInterval(() => this.#expire(), EXPIRY_INTERVAL_MS).unref();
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
    for (const stored of this.#stored.values()) this.#endIfExpired(stored);
    if (this.#stored.size > 0) return;
    clearInterval(this.#expiryTimer);
    this.#expiryTimer = undefined;
  }

  #endIfExpired({ id, beganMs, usedMs, openCount, credentials, isRevoked }: StoredSession): boolean {
    const nowMs = this.#nowMs();
    const isIdle = openCount === 0 && nowMs - usedMs > IDLE_MS_MAX;
    const isExpired = isIdle || nowMs - beganMs > AGE_MS_MAX || (credentials !== null && isRevoked?.() === true);
    if (isExpired) this.end(id);
    return isExpired;
  }
}

/** Returns whose share of a limit a client uses: that of its user or, without one, that of its address. */
export function ownerOf({ credentials }: Session, address: string): string {
  return credentials === null ? address : `User:${credentials.username}`;
}

function newId(): string {
  return randomBytes(ID_BYTES).toString("base64url");
}

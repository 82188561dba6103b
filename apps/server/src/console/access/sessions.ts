import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { SignIn } from "@chronik/console/api";
import { nodeClock } from "../../adapters/node-clock.ts";

/** What a browser has shown. */
export interface Session {
  /** Whether it has the token of the admin port. */
  readonly hasToken: boolean;
  readonly signIn: SignIn | null;
  /** Whether the user of `signIn` has been deleted, which ends the session. */
  readonly isUserDeleted?: () => boolean;
}

interface Kept extends Session {
  readonly beganMs: number;
  usedMs: number;
  /** Requests that are under way: whoever follows a topic is there. */
  openCount: number;
}

export interface SessionsOptions {
  /** Called with the id when one is over. */
  readonly onEnd: (id: string) => void;
  /** Default: the node's clock. */
  readonly nowMs?: () => number;
}

export const SESSIONS_MAX = 32;
const IDLE_MS_MAX = 30 * 60_000;
/** A page that is left open asks again and again. */
const AGE_MS_MAX = 12 * 3_600_000;
const LOOK_INTERVAL_MS = 60_000;
const ID_BYTES = 24;
const ID = /^[\w-]{32}$/;
const NOTHING: Session = { hasToken: false, signIn: null };

/**
 * The sessions of browsers. Only those are kept that have something to keep; the others are an id in a cookie, so that no number of visitors takes a place
 * from anybody.
 */
export class Sessions {
  readonly #options: SessionsOptions;
  readonly #nowMs: () => number;
  readonly #kept = new Map<string, Kept>();
  /** Tokens of sessions are made with it, and die with the node. */
  readonly #key = randomBytes(32);
  readonly #look: NodeJS.Timeout;

  constructor(options: SessionsOptions) {
    this.#options = options;
    this.#nowMs = options.nowMs ?? nodeClock.monotonicMs;
    // Passwords do not stay because nobody else comes.
    this.#look = setInterval(() => this.#endOld(), LOOK_INTERVAL_MS).unref();
  }

  close(): void {
    clearInterval(this.#look);
    this.#kept.clear();
  }

  /** @param id As the browser sends it; it may be anything. */
  find(id: string | null): Session {
    this.#endOld();
    const kept = id === null ? undefined : this.#kept.get(id);
    if (kept === undefined) return NOTHING;
    kept.usedMs = this.#nowMs();
    return kept;
  }

  /** A request of the session has begun. @returns To be called when it is over. */
  hold(id: string | null): () => void {
    const kept = id === null ? undefined : this.#kept.get(id);
    if (kept === undefined) return () => {};
    kept.openCount++;
    return () => {
      kept.openCount--;
      kept.usedMs = this.#nowMs();
    };
  }

  /** An id for a browser that has none, or none that can be one. */
  static idOf(given: string | null): string {
    return given !== null && ID.test(given) ? given : newId();
  }

  /**
   * Keeps what a browser has shown under an id that nobody can know from before.
   *
   * @param before Its id until then, which ends.
   * @returns Null where as many are kept as there can be.
   */
  begin(session: Session, before: string | null): string | null {
    this.#endOld();
    if (before !== null) this.end(before);
    if (this.#kept.size >= SESSIONS_MAX) return null;
    const id = newId();
    const nowMs = this.#nowMs();
    this.#kept.set(id, { ...session, beganMs: nowMs, usedMs: nowMs, openCount: 0 });
    return id;
  }

  end(id: string): void {
    if (this.#kept.delete(id)) this.#options.onEnd(id);
  }

  /** What a page of this node knows, and that of somebody else cannot read. */
  csrfTokenOf(id: string): string {
    return createHmac("sha256", this.#key).update(id).digest("base64url");
  }

  isCsrfToken(given: string | string[] | undefined, id: string | null): boolean {
    if (id === null || typeof given !== "string") return false;
    const [shown, wanted] = [given, this.csrfTokenOf(id)].map((text) => Buffer.from(text)) as [Buffer, Buffer];
    return shown.length === wanted.length && timingSafeEqual(shown, wanted);
  }

  #endOld(): void {
    const nowMs = this.#nowMs();
    for (const [id, { beganMs, usedMs, openCount, signIn, isUserDeleted }] of this.#kept) {
      const isIdle = openCount === 0 && nowMs - usedMs > IDLE_MS_MAX;
      const isRevoked = signIn !== null && isUserDeleted?.() === true;
      if (isIdle || isRevoked || nowMs - beganMs > AGE_MS_MAX) this.end(id);
    }
  }
}

function newId(): string {
  return randomBytes(ID_BYTES).toString("base64url");
}

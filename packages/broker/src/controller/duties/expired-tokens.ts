import type { TimerHandle } from "@chronik/wal";
import type { Metadata } from "../../metadata/index.ts";
import { delegationToken, delegationTokenIds, isExpired, removeToken } from "../../metadata/index.ts";
import type { Logger, Timers } from "../../ports.ts";
import type { ExpiryTime } from "../time/retention-time.ts";

/** Same batch size as Kafka's controller. */
const REMOVED_MAX = 1000;
const PROPOSAL_TIMEOUT_MS = 10_000;
/** How long an expired token is kept, in case a client renewed it just before it expired. */
const GRACE_MS = 60_000;

export interface ExpiredTokensOptions {
  readonly metadata: Metadata;
  readonly time: ExpiryTime;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Check interval; undefined if delegation tokens are disabled. */
  readonly intervalMs: number | undefined;
}

/** Removes delegation tokens that have expired. Runs on the Raft leader only, between `start` and `stop`. */
export class ExpiredTokens {
  readonly #options: ExpiredTokensOptions;
  #timer: TimerHandle | null = null;

  constructor(options: ExpiredTokensOptions) {
    this.#options = options;
  }

  start(): void {
    this.stop();
    const { intervalMs } = this.#options;
    if (intervalMs !== undefined) this.#schedule(intervalMs);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #schedule(intervalMs: number): void {
    this.#timer = this.#options.timers.set(intervalMs, () => {
      this.#schedule(intervalMs);
      this.#remove();
    });
  }

  #remove(): void {
    const { metadata, time, logger } = this.#options;
    const expired: string[] = [];
    for (const tokenId of delegationTokenIds(metadata.image)) {
      const token = delegationToken(metadata.image, tokenId);
      const lifetimeMs = token === undefined ? 0 : Math.max(0, token.expiresAtMs - token.issuedAtMs);
      if (token === undefined || isExpired(token, time.nowMs(lifetimeMs) - GRACE_MS)) expired.push(tokenId);
      if (expired.length === REMOVED_MAX) break;
    }
    if (expired.length === 0) return;
    const changes = expired.flatMap(removeToken);
    metadata.propose({ kind: "alterAccess", changes }, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      if (error === 0) logger.info("expired delegation tokens were removed", { tokens: expired.length });
      else logger.warn("removing expired delegation tokens failed; retrying later", { reason: message });
    });
  }
}

import { sleep, type Task } from "@chronik/wal/internal";
import type { Metadata, MetadataImage } from "../../metadata/index.ts";
import { delegationToken, delegationTokenIds, isExpired, removeToken } from "../../metadata/index.ts";
import type { Logger } from "../../ports.ts";
import type { ExpiryTime } from "../time/retention-time.ts";

/** Same batch size as Kafka's controller. */
const REMOVED_MAX = 1000;
const PROPOSAL_TIMEOUT_MS = 10_000;
/** How long an expired token is kept, in case a client renewed it just before it expired. */
const GRACE_MS = 60_000;

export interface ExpiredTokensOptions {
  readonly metadata: Metadata;
  readonly time: ExpiryTime;
  readonly logger: Logger;
  /** Check interval; undefined if delegation tokens are disabled. */
  readonly intervalMs: number | undefined;
}

/** Periodically removes the delegation tokens that have expired. Runs on the controller. */
export function* removeExpiredTokens({ metadata, time, logger, intervalMs }: ExpiredTokensOptions): Task {
  if (intervalMs === undefined) return;
  for (;;) {
    yield* sleep(intervalMs);
    const expired = findExpired(metadata.image, time);
    if (expired.length === 0) continue;
    const changes = expired.flatMap(removeToken);
    metadata.propose({ kind: "alterAccess", changes }, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      if (error === 0) logger.info("expired delegation tokens were removed", { tokens: expired.length });
      else logger.warn("removing expired delegation tokens failed; retrying later", { reason: message });
    });
  }
}

function findExpired(image: MetadataImage, time: ExpiryTime): string[] {
  const expired: string[] = [];
  for (const tokenId of delegationTokenIds(image)) {
    const token = delegationToken(image, tokenId);
    const lifetimeMs = token === undefined ? 0 : Math.max(0, token.expiresAtMs - token.issuedAtMs);
    if (token === undefined || isExpired(token, time.nowMs(lifetimeMs) - GRACE_MS)) expired.push(tokenId);
    if (expired.length === REMOVED_MAX) break;
  }
  return expired;
}

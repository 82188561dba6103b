import { errorCodes, expireDelegationToken } from "@chronik/kafka-protocol";
import { isExpired, removeToken, renewToken } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import { DelegationTokens, isOwnerOrRenewer, NO_TIME } from "./delegation-tokens.ts";

/**
 * ExpireDelegationToken (key 40, KIP-48).
 *
 * Behavior: the token expires after the given period, or is removed immediately if the period is negative. Only its
 * owner and renewers may do this.
 *
 * Version notes: v2 is flexible.
 */
export function expireDelegationTokenHandler(services: Services): Handler<typeof expireDelegationToken> {
  const tokens = new DelegationTokens(services);
  return handler(expireDelegationToken, ({ hmac, expiryTimePeriodMs: periodMs }, context, respond) => {
    const reject = (errorCode: number) => respond({ errorCode, expiryTimestampMs: NO_TIME });
    const token = tokens.find(hmac, context);
    if (typeof token === "number") return reject(token);
    if (!isOwnerOrRenewer(token, context.principal)) return reject(errorCodes.DELEGATION_TOKEN_OWNER_MISMATCH);
    const { tokenId, maxMs } = token;
    const atOnce = periodMs < 0;
    if (!atOnce && isExpired(token, tokens.nowMs)) return reject(errorCodes.DELEGATION_TOKEN_EXPIRED);
    const expiryTimestampMs = atOnce ? tokens.nowMs : Math.min(maxMs, tokens.nowMs + periodMs);
    tokens.change(atOnce ? removeToken(tokenId) : [renewToken(tokenId, expiryTimestampMs)], (errorCode) => {
      if (errorCode === errorCodes.NONE) respond({ errorCode, expiryTimestampMs });
      else reject(errorCode);
    });
  });
}

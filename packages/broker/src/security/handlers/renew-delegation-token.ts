import { errorCodes, renewDelegationToken } from "@chronik/kafka-protocol";
import { isExpired, renewToken } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import { DelegationTokens, isOwnerOrRenewer, NO_TIME } from "./delegation-tokens.ts";

/**
 * RenewDelegationToken (key 39, KIP-48).
 *
 * Behavior: extends the token by the requested period, limited by `delegation.token.expiry.time.ms` and its maximum
 * lifetime. Only its owner and renewers may do this.
 *
 * Version notes: v2 is flexible.
 */
export function renewDelegationTokenHandler(services: Services): Handler<typeof renewDelegationToken> {
  const tokens = new DelegationTokens(services);
  return handler(renewDelegationToken, ({ hmac, renewPeriodMs }, context, respond) => {
    const reject = (errorCode: number) => respond({ errorCode, expiryTimestampMs: NO_TIME });
    const token = tokens.find(hmac, context);
    if (typeof token === "number") return reject(token);
    if (isExpired(token, tokens.nowMs)) return reject(errorCodes.DELEGATION_TOKEN_EXPIRED);
    if (!isOwnerOrRenewer(token, context.principal)) return reject(errorCodes.DELEGATION_TOKEN_OWNER_MISMATCH);
    const expiryTimestampMs = tokens.expiresAtMs(token.maxMs, renewPeriodMs);
    tokens.change([renewToken(token.tokenId, expiryTimestampMs)], (errorCode) => {
      if (errorCode === errorCodes.NONE) respond({ errorCode, expiryTimestampMs });
      else reject(errorCode);
    });
  });
}

import { describeDelegationToken, errorCodes, type ResponseInputOf } from "@chronik/kafka-protocol";
import { type DelegationToken, delegationToken, delegationTokenIds } from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import { describeInChunks, type ElementOf, type Handler, handler } from "../../requests/index.ts";
import { DelegationTokens, mayRequestTokens, principalOf, textOf } from "./delegation-tokens.ts";

export type DescribedToken = ElementOf<ResponseInputOf<typeof describeDelegationToken>["tokens"]> & {
  /** For the authorization rule, and not encoded: before v3 the response has no field for the requester. */
  readonly requester?: string;
};

/**
 * DescribeDelegationToken (key 41, KIP-48).
 *
 * Behavior: returns the tokens of all or the given owners, with their passwords. The authorization rule removes those
 * that the client may not see. An expired token is listed until it is removed.
 *
 * Version notes: v3 adds the token's requester (KIP-373).
 */
export function describeDelegationTokenHandler(services: Services): Handler<typeof describeDelegationToken> {
  const tokens = new DelegationTokens(services);
  return handler(describeDelegationToken, ({ owners }, context, respond) => {
    if (!mayRequestTokens(context)) {
      return respond({ errorCode: errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, tokens: [] });
    }
    const { passwords } = tokens;
    if (passwords === undefined) return respond({ errorCode: errorCodes.DELEGATION_TOKEN_AUTH_DISABLED, tokens: [] });
    const image = services.image();
    const principals = owners && new Set(owners.map(textOf));
    const describe = (tokenId: string): readonly DescribedToken[] => {
      const token = delegationToken(image, tokenId);
      const isWanted = token && (principals === null || isOfOne(token, principals));
      return isWanted ? [describedToken(token, { tokenId, hmac: passwords.of(tokenId) }, context)] : [];
    };
    const respondWith = (found: readonly (readonly DescribedToken[])[]) => respond({ tokens: found.flat() });
    describeInChunks([...delegationTokenIds(image)], services, describe, respondWith, DESCRIBED_PER_TURN);
  });
}

/** Each token needs an HMAC; this many take about 3 ms. */
const DESCRIBED_PER_TURN = 300;

/** Whether one of these principals is the token's owner, its requester or a renewer. */
function isOfOne({ owner, requester, renewers }: DelegationToken, principals: ReadonlySet<string>): boolean {
  return principals.has(owner) || principals.has(requester) || renewers.some((renewer) => principals.has(renewer));
}

function describedToken(
  token: DelegationToken,
  secret: { readonly tokenId: string; readonly hmac: Uint8Array },
  { apiVersion }: RequestContext,
): DescribedToken {
  const requester = principalOf(token.requester);
  return {
    ...principalOf(token.owner),
    ...(apiVersion >= 3 && {
      tokenRequesterPrincipalType: requester.principalType,
      tokenRequesterPrincipalName: requester.principalName,
    }),
    issueTimestamp: token.issuedAtMs,
    expiryTimestamp: token.expiresAtMs,
    maxTimestamp: token.maxMs,
    ...secret,
    requester: token.requester,
    renewers: token.renewers.map(principalOf),
  };
}

import { describeDelegationToken, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { type DelegationToken, delegationToken, delegationTokenIds } from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import { describeInChunks, type ElementOf, type Handler, handler } from "../../requests/index.ts";
import { DelegationTokens, mayRequestTokens, principalOf, textOf } from "./delegation-tokens.ts";
import { ListingQueue } from "./listing-queue.ts";

type DescribedToken = ElementOf<ResponseInputOf<typeof describeDelegationToken>["tokens"]>;

/** A request as its authorization rule passes it on. */
export type TokenListing = RequestOf<typeof describeDelegationToken> & {
  /** Whether the client may see a token. Default: true. */
  readonly maySee?: (tokenId: string, token: DelegationToken) => boolean;
};

/**
 * DescribeDelegationToken (key 41, KIP-48).
 *
 * Behavior: returns the tokens of all or the given owners, with their passwords. The authorization rule decides which
 * of them the client may see. An expired token is listed until it is removed.
 *
 * Version notes: v3 adds the token's requester (KIP-373).
 */
export function describeDelegationTokenHandler(services: Services): Handler<typeof describeDelegationToken> {
  const tokens = new DelegationTokens(services);
  const listings = new ListingQueue(services.ports.timers);
  return handler(describeDelegationToken, ({ owners, maySee = () => true }: TokenListing, context, respond) => {
    if (!mayRequestTokens(context)) {
      return respond({ errorCode: errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, tokens: [] });
    }
    const { passwords } = tokens;
    if (passwords === undefined) return respond({ errorCode: errorCodes.DELEGATION_TOKEN_AUTH_DISABLED, tokens: [] });
    // A client whose credential is revoked while its listing waits must not get the tokens that are issued afterward.
    const image = services.image();
    const principals = owners && new Set(owners.map(textOf));
    const describe = (tokenId: string): readonly DescribedToken[] => {
      const token = delegationToken(image, tokenId);
      const isWanted = token && (principals === null || isOfOne(token, principals)) && maySee(tokenId, token);
      return isWanted ? [describedToken(token, { tokenId, hmac: passwords.of(tokenId) }, context)] : [];
    };
    const list = (done: () => void): void => {
      const respondWith = (found: readonly (readonly DescribedToken[])[]) => {
        done();
        respond({ tokens: found.flat() });
      };
      describeInChunks([...delegationTokenIds(image)], services, describe, respondWith, DESCRIBED_PER_TURN);
    };
    listings.add(context, list, () => respond(null));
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
    renewers: token.renewers.map(principalOf),
  };
}

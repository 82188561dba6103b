import {
  createDelegationToken,
  describeDelegationToken,
  errorCodes,
  expireDelegationToken,
  renewDelegationToken,
} from "@chronik/kafka-protocol";
import { ownerOf, tokenErrorResponse } from "../handlers/create-delegation-token.ts";
import { isOwnerOrRenewer, mayRequestTokens } from "../handlers/delegation-tokens.ts";
import type { TokenListing } from "../handlers/describe-delegation-token.ts";
import { open, type Rule } from "./rule.ts";

const createRule: Rule<typeof createDelegationToken> = {
  api: createDelegationToken,
  authorize(request, rights) {
    const { context } = rights;
    const owner = ownerOf(request, context);
    // Every user may create tokens for itself.
    if (owner === context.principal || !mayRequestTokens(context)) return { request };
    const errorCode = rights.error("createTokens", "user", owner);
    return errorCode === errorCodes.NONE ? { request } : { response: tokenErrorResponse(request, context, errorCode) };
  },
};

/** The handler applies the filter, because it spreads the tokens over event loop turns. */
const describeRule: Rule<typeof describeDelegationToken> = {
  api: describeDelegationToken,
  authorize(request, rights) {
    const { principal } = rights.context;
    const listing: TokenListing = {
      ...request,
      maySee: (tokenId, token) =>
        token.requester === principal ||
        isOwnerOrRenewer(token, principal) ||
        rights.may("describe", "delegationToken", tokenId) ||
        rights.may("describeTokens", "user", token.owner),
    };
    return { request: listing };
  },
};

/** Rules for delegation token requests. The handlers check token ownership. */
export const TOKEN_RULES = [createRule, open(renewDelegationToken), open(expireDelegationToken), describeRule] as const;

import {
  createDelegationToken,
  describeDelegationToken,
  errorCodes,
  expireDelegationToken,
  renewDelegationToken,
} from "@chronik/kafka-protocol";
import { ownerOf, tokenErrorResponse } from "../handlers/create-delegation-token.ts";
import { isOwnerOrRenewer, mayRequestTokens, textOf } from "../handlers/delegation-tokens.ts";
import type { DescribedToken } from "../handlers/describe-delegation-token.ts";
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

/** Rules for delegation token requests. The handlers check token ownership. */
export const TOKEN_RULES = [
  createRule,
  open(renewDelegationToken),
  open(expireDelegationToken),
  open(describeDelegationToken, ({ tokens = [], ...response }, rights) => ({
    ...response,
    tokens: tokens.filter(({ tokenId = "", renewers = [], requester, ...principal }: DescribedToken) => {
      const owner = textOf(principal);
      const token = {
        owner,
        renewers: renewers.map((one) => textOf({ principalType: "", principalName: "", ...one })),
      };
      return (
        requester === rights.context.principal ||
        isOwnerOrRenewer(token, rights.context.principal) ||
        rights.may("describe", "delegationToken", tokenId) ||
        rights.may("describeTokens", "user", owner)
      );
    }),
  })),
] as const;

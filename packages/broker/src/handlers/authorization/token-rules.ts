import {
  createDelegationToken,
  describeDelegationToken,
  errorCodes,
  expireDelegationToken,
  renewDelegationToken,
} from "@chronik/kafka-protocol";
import { ownerOf, tokenRefused } from "../create-delegation-token.ts";
import { isOwnerOrRenewer, mayAskForTokens, textOf } from "../delegation-tokens.ts";
import type { DescribedToken } from "../describe-delegation-token.ts";
import { open, type Rule } from "./rule.ts";

const createRule: Rule<typeof createDelegationToken> = {
  api: createDelegationToken,
  judge(request, rights) {
    const { context } = rights;
    const owner = ownerOf(request, context);
    // Everybody may have tokens of one's own.
    if (owner === context.principal || !mayAskForTokens(context)) return { request };
    const errorCode = rights.error("createTokens", "user", owner);
    return errorCode === errorCodes.NONE ? { request } : { answer: tokenRefused(request, context, errorCode) };
  },
};

/** Requests for delegation tokens. To whom a token belongs is for the handlers to ask. */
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

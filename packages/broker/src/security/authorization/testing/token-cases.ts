import * as kafka from "@chronik/kafka-protocol";
import type { TokenListing } from "../../handlers/describe-delegation-token.ts";
import { type Case, when } from "./case.ts";

const alice = { ownerPrincipalType: "User", ownerPrincipalName: "alice" };
const token = { principalType: "User", principalName: "alice" };
const stored = { owner: "User:alice", requester: "User:alice", renewers: [], issuedAtMs: 0, maxMs: 0, expiresAtMs: 0 };

/** Cases for delegation token requests. The client is unauthenticated, so the handlers reject them. */
export const TOKEN_CASES: readonly Case[] = [
  ...when(kafka.createDelegationToken, {
    denied: ["createTokens user User:alice"],
    request: alice,
    handled: alice,
    response: {},
  }),
  ...when(kafka.renewDelegationToken, { denied: [], request: {}, handled: {}, response: {} }),
  ...when(kafka.expireDelegationToken, { denied: [], request: {}, handled: {}, response: {} }),
  ...when(kafka.describeDelegationToken, {
    denied: ["describe delegationToken hidden", "describeTokens user User:alice"],
    request: { owners: null },
    handled: { owners: null },
    handlerResponse: ({ maySee }: TokenListing) => ({
      tokens: ["hidden", "open"].filter((id) => maySee!(id, stored)).map((tokenId) => ({ ...token, tokenId })),
    }),
    response: { tokens: [{ ...token, tokenId: "open" }] },
  }),
];

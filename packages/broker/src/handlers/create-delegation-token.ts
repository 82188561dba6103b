import {
  createDelegationToken,
  errorCodes,
  type RequestOf,
  type ResponseInputOf,
  uuidToBase64,
} from "@chronik/kafka-protocol";
import { type DelegationToken, ENTRIES_PER_TOKEN, issueToken, userDeletions } from "../metadata/delegation-tokens.ts";
import type { Random, RequestContext } from "../ports.ts";
import { DelegationTokens, mayAskForTokens, NO_TIME, principalOf, textOf, USER } from "./delegation-tokens.ts";
import { type Handler, handler } from "./handler.ts";
import type { Services } from "./services.ts";

type Request = RequestOf<typeof createDelegationToken>;
type Response = ResponseInputOf<typeof createDelegationToken>;

/** Every node keeps all of them in memory, and anybody who has signed in can ask for any number. */
const TOKENS_MAX = 10_000;
/** As it is stored, with the names of all who may renew it. */
const TOKEN_LENGTH_MAX = 4096;

/**
 * CreateDelegationToken (key 38, KIP-48).
 *
 * Behavior: the client gets a password that stands for its owner until it expires, unless it is renewed. DELEGATION_TOKEN_REQUEST_NOT_ALLOWED for clients that have not
 * signed in, or have with a token; DELEGATION_TOKEN_AUTH_DISABLED without `delegation.token.secret.key`;
 * POLICY_VIOLATION where there are too many tokens, or too many renewers for one.
 *
 * Version notes: v3 is for tokens of others (KIP-373).
 */
export function createDelegationTokenHandler(services: Services): Handler<typeof createDelegationToken> {
  const tokens = new DelegationTokens(services);
  return handler(createDelegationToken, (request, context, respond) => {
    const errorCode = whyRefused(tokens, request, context);
    if (errorCode !== errorCodes.NONE) return respond(tokenRefused(request, context, errorCode));
    const tokenId = drawTokenId(services.ports.random);
    const token = tokenFor(services, tokens, request, context);
    const { size } = services.image().access.delegationTokens;
    if (size >= TOKENS_MAX * ENTRIES_PER_TOKEN || JSON.stringify(token).length > TOKEN_LENGTH_MAX) {
      return respond(tokenRefused(request, context, errorCodes.POLICY_VIOLATION));
    }
    tokens.change(issueToken(tokenId, token), (error) => {
      if (error !== errorCodes.NONE) return respond(tokenRefused(request, context, error));
      respond({
        ...partiesOf(request, context),
        issueTimestampMs: token.issuedAtMs,
        expiryTimestampMs: token.expiresAtMs,
        maxTimestampMs: token.maxMs,
        tokenId,
        hmac: tokens.passwords!.of(tokenId),
      });
    });
  });
}

/** Whom the token is to stand for. */
export function ownerOf({ ownerPrincipalType, ownerPrincipalName }: Request, { principal }: RequestContext): string {
  if (!ownerPrincipalName) return principal;
  return textOf({ principalType: ownerPrincipalType || USER, principalName: ownerPrincipalName });
}

export function tokenRefused(request: Request, context: RequestContext, errorCode: number): Response {
  const noTimes = { issueTimestampMs: NO_TIME, expiryTimestampMs: NO_TIME, maxTimestampMs: NO_TIME };
  return { errorCode, ...partiesOf(request, context), ...noTimes };
}

function whyRefused(tokens: DelegationTokens, { renewers }: Request, context: RequestContext): number {
  if (!mayAskForTokens(context)) return errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
  if (renewers.some(({ principalType }) => principalType !== USER)) return errorCodes.INVALID_PRINCIPAL_TYPE;
  return tokens.whyNotChanged();
}

function partiesOf(request: Request, context: RequestContext) {
  const requester = principalOf(context.principal);
  return {
    ...principalOf(ownerOf(request, context)),
    // Only since version 3.
    ...(context.apiVersion >= 3 && {
      tokenRequesterPrincipalType: requester.principalType,
      tokenRequesterPrincipalName: requester.principalName,
    }),
  };
}

function tokenFor(
  services: Services,
  tokens: DelegationTokens,
  request: Request,
  context: RequestContext,
): DelegationToken {
  const { maxLifetimeMs: wantedMs, renewers } = request;
  const { lifetimeMsMax } = services.options.delegationTokens!;
  const lifetimeMs = wantedMs > 0 ? Math.min(wantedMs, lifetimeMsMax) : lifetimeMsMax;
  const maxMs = Math.min(tokens.nowMs + lifetimeMs, Number.MAX_SAFE_INTEGER);
  const parties = { owner: ownerOf(request, context), requester: context.principal };
  const deletions = userDeletions(services.image(), parties);
  return {
    ...parties,
    ...(deletions > 0 && { userDeletions: deletions }),
    renewers: renewers.map(textOf),
    issuedAtMs: tokens.nowMs,
    maxMs,
    expiresAtMs: tokens.expiresAtMs(maxMs, 0),
  };
}

/** As Kafka's, which never begin with a dash: that would look like a flag of a command. */
function drawTokenId(random: Random): string {
  for (;;) {
    const tokenId = uuidToBase64(random.uuid());
    if (!tokenId.startsWith("-")) return tokenId;
  }
}

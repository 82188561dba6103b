import {
  createDelegationToken,
  errorCodes,
  type RequestOf,
  type ResponseInputOf,
  uuidToBase64,
} from "@chronik/kafka-protocol";
import { type DelegationToken, ENTRIES_PER_TOKEN, issueToken, LEVELS, revocationCount } from "../../metadata/index.ts";
import type { Random, RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import { DelegationTokens, mayRequestTokens, NO_TIME, principalOf, textOf, USER } from "./delegation-tokens.ts";

type Request = RequestOf<typeof createDelegationToken>;
type Response = ResponseInputOf<typeof createDelegationToken>;

/** Every node keeps all tokens in memory, and any authenticated client can request them. */
const TOKENS_MAX = 10_000;
/** Maximum stored size of a token, including its renewers. */
const TOKEN_LENGTH_MAX = 4096;
/** A listing of all tokens is encoded in one event loop turn, and their renewers would be most of it. */
const RENEWERS_MAX = 10;
const RENEWERS_LENGTH_MAX = 1000;

/**
 * CreateDelegationToken (key 38, KIP-48).
 *
 * Behavior: issues a renewable password that authenticates as the token's owner until it expires. Returns
 * DELEGATION_TOKEN_REQUEST_NOT_ALLOWED if the client is unauthenticated or authenticated with a token,
 * DELEGATION_TOKEN_AUTH_DISABLED without `delegation.token.secret.key`, and POLICY_VIOLATION if there are too many
 * tokens or renewers.
 *
 * Version notes: v3 can create tokens for other users (KIP-373).
 */
export function createDelegationTokenHandler(services: Services): Handler<typeof createDelegationToken> {
  const tokens = new DelegationTokens(services);
  return handler(createDelegationToken, (request, context, respond) => {
    const errorCode = validate(tokens, request, context);
    if (errorCode !== errorCodes.NONE) return respond(tokenErrorResponse(request, context, errorCode));
    const tokenId = generateTokenId(services.ports.random);
    const token = tokenFor(services, tokens, request, context);
    const { size } = services.image().access.delegationTokens;
    if (size >= TOKENS_MAX * ENTRIES_PER_TOKEN || JSON.stringify(token).length > TOKEN_LENGTH_MAX) {
      return respond(tokenErrorResponse(request, context, errorCodes.POLICY_VIOLATION));
    }
    tokens.change(issueToken(tokenId, token), (error) => {
      if (error !== errorCodes.NONE) return respond(tokenErrorResponse(request, context, error));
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

/** Returns the principal that the token will represent. */
export function ownerOf({ ownerPrincipalType, ownerPrincipalName }: Request, { principal }: RequestContext): string {
  if (!ownerPrincipalName) return principal;
  return textOf({ principalType: ownerPrincipalType || USER, principalName: ownerPrincipalName });
}

export function tokenErrorResponse(request: Request, context: RequestContext, errorCode: number): Response {
  const noTimes = { issueTimestampMs: NO_TIME, expiryTimestampMs: NO_TIME, maxTimestampMs: NO_TIME };
  return { errorCode, ...partiesOf(request, context), ...noTimes };
}

function validate(tokens: DelegationTokens, { renewers }: Request, context: RequestContext): number {
  if (!mayRequestTokens(context)) return errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
  if (renewers.some(({ principalType }) => principalType !== USER)) return errorCodes.INVALID_PRINCIPAL_TYPE;
  if (renewers.length > RENEWERS_MAX || renewers.map(textOf).join("").length > RENEWERS_LENGTH_MAX) {
    return errorCodes.POLICY_VIOLATION;
  }
  return tokens.whyNotChanged();
}

function partiesOf(request: Request, context: RequestContext) {
  const requester = principalOf(context.principal);
  return {
    ...principalOf(ownerOf(request, context)),
    // Added in version 3.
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
  const image = services.image();
  const revocations = revocationCount(image, parties);
  const digests =
    image.featureLevel < LEVELS.safeDefaults ? [] : tokens.passwords!.plainDigests(parties, services.ports);
  return {
    ...parties,
    ...(revocations > 0 && { userDeletions: revocations }),
    ...(digests.length > 0 && { plain: { nodeId: services.options.nodeId, digests } }),
    renewers: renewers.map(textOf),
    issuedAtMs: tokens.nowMs,
    maxMs,
    expiresAtMs: tokens.expiresAtMs(maxMs, 0),
  };
}

/** As in Kafka, an id never starts with a dash, which would look like a command-line flag. */
function generateTokenId(random: Random): string {
  for (;;) {
    const tokenId = uuidToBase64(random.uuid());
    if (!tokenId.startsWith("-")) return tokenId;
  }
}

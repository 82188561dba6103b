import type { Clock } from "@chronik/broker";
import type { CryptoKey, JWTPayload } from "jose";
import type { SigningKeys } from "./signing-keys.ts";

/**
 * Asymmetric algorithms only. With a symmetric one the verifier could forge tokens, and with `none` any client could.
 */
const ALGORITHMS = [
  "RS256",
  "RS384",
  "RS512",
  "PS256",
  "PS384",
  "PS512",
  "ES256",
  "ES384",
  "ES512",
  "EdDSA",
  "Ed25519",
];

export interface TokenRules {
  readonly keys: Pick<SigningKeys, "find" | "watch">;
  readonly clock: Clock;
  /** A token must have one of them. Empty disables the check. */
  readonly audiences: readonly string[];
  readonly issuer: string | null;
  readonly clockSkewSeconds: number;
  readonly scopeClaim: string;
  readonly subClaim: string;
}

/** The claims of a valid token. */
export interface CheckedToken {
  readonly user: string;
  readonly endsAtMs: number;
  /** Whether the issuer has withdrawn the key that signed the token. */
  readonly isRevoked?: () => boolean;
}

export type CheckToken = (token: string) => Promise<CheckedToken>;

/** The reason why a token is invalid. */
export class TokenError extends Error {
  override readonly name = "TokenError";
  readonly code = "INVALID_TOKEN";
  readonly retriable = false;
}

/**
 * Verifies a token.
 *
 * @throws TokenError if it is invalid, or KeysMissingError if it cannot be verified.
 */
export function checkToken(token: string, rules: TokenRules): Promise<CheckedToken> {
  return translateErrors(async () => {
    const { payload, key } = await verified(token, rules);
    checkScopes(payload[rules.scopeClaim], rules.scopeClaim);
    return { user: userOf(payload, rules.subClaim), endsAtMs: payload.exp! * 1000, isRevoked: rules.keys.watch(key) };
  });
}

/** Runs a check, and turns the errors of the JWT library into {@link TokenError}. */
export async function translateErrors(check: () => Promise<CheckedToken>): Promise<CheckedToken> {
  const { errors } = await import("jose");
  try {
    return await check();
  } catch (error) {
    if (!(error instanceof errors.JOSEError)) throw error;
    throw new TokenError(messageOf(error));
  }
}

async function verified(token: string, rules: TokenRules): Promise<{ payload: JWTPayload; key: CryptoKey }> {
  const { jwtVerify, errors } = await import("jose");
  const { audiences, issuer, clock, clockSkewSeconds } = rules;
  const options = {
    algorithms: ALGORITHMS,
    requiredClaims: ["exp", "iat"],
    clockTolerance: clockSkewSeconds,
    currentDate: new Date(clock.nowMs()),
    ...(audiences.length > 0 && { audience: [...audiences] }),
    ...(issuer !== null && { issuer }),
  };
  try {
    const { payload, key } = await jwtVerify(token, rules.keys.find, options);
    return { payload, key: key as CryptoKey };
  } catch (error) {
    if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error;
    // The token does not name its key.
    for await (const key of error) {
      try {
        return { payload: (await jwtVerify(token, key, options)).payload, key };
      } catch (failure) {
        if (!(failure instanceof errors.JWSSignatureVerificationFailed)) throw failure;
      }
    }
    throw new errors.JWSSignatureVerificationFailed();
  }
}

export function userOf(payload: JWTPayload, claim: string): string {
  const user = payload[claim];
  if (typeof user === "string" && user.trim() !== "") return user.trim();
  throw new TokenError(`its claim ${claim} contains no user name`);
}

/** Scopes are optional but, as in Kafka, must be non-empty and unique. */
function checkScopes(claim: unknown, name: string): void {
  if (typeof claim !== "string" && !Array.isArray(claim)) return;
  const scopes = [claim].flat();
  const isClear = scopes.every((scope) => typeof scope === "string" && scope.trim() !== "");
  if (!isClear || new Set(scopes).size < scopes.length)
    throw new TokenError(`its claim ${name} has an empty scope or a duplicate`);
}

function messageOf({ code, message }: { readonly code: string; readonly message: string }): string {
  if (code === "ERR_JWT_EXPIRED") return "it has expired";
  if (code === "ERR_JWKS_NO_MATCHING_KEY") return "it is signed with an unknown key";
  return message;
}

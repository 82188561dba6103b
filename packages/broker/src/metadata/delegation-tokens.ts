import type { AccessChange } from "./access.ts";
import type { MetadataImage } from "./image.ts";
import { deletionCount } from "./scram-credentials.ts";

/** The immutable part of a token, stored under its id. */
interface IssuedToken {
  /** Principals have the form `User:alice`. */
  readonly owner: string;
  readonly requester: string;
  readonly renewers: readonly string[];
  readonly issuedAtMs: number;
  /** The token cannot be renewed beyond this time. */
  readonly maxMs: number;
  /** The value of {@link userDeletions} when the token was requested. Omitted if 0. */
  readonly userDeletions?: number;
}

export interface DelegationToken extends IssuedToken {
  /** At most `maxMs`. */
  readonly expiresAtMs: number;
}

/** Key suffix of a token's expiry time. It is a separate entry, so that a renewal cannot resurrect a deleted token. */
const EXPIRY = "/expires";

/** Number of metadata entries per token. */
export const ENTRIES_PER_TOKEN = 2;

const USER_PREFIX = "User:";

/**
 * Returns a token, or undefined if it does not exist or if its owner or requester was deleted after it was requested.
 * The second case covers a token that is committed while the deletion is in flight, which the deletion cannot remove.
 */
export function delegationToken(image: MetadataImage, id: string): DelegationToken | undefined {
  const { access } = image;
  const issued = access.delegationTokens.get(id);
  const expiresAtMs = access.delegationTokens.get(id + EXPIRY);
  if (issued === undefined || expiresAtMs === undefined) return undefined;
  const token = JSON.parse(issued) as IssuedToken;
  if ((token.userDeletions ?? 0) !== userDeletions(image, token)) return undefined;
  return { ...token, expiresAtMs: Number(expiresAtMs) };
}

/** Returns the sum of the deletion counts of a token's owner and requester. It grows when either is deleted. */
export function userDeletions(image: MetadataImage, token: Pick<IssuedToken, "owner" | "requester">): number {
  const count = (principal: string) =>
    principal.startsWith(USER_PREFIX) ? deletionCount(image, principal.slice(USER_PREFIX.length)) : 0;
  return count(token.owner) + count(token.requester);
}

/** Returns the changes that remove the tokens that a user owns or has requested. A requester knows the HMAC, too. */
export function removeTokensOf(image: MetadataImage, user: string): readonly AccessChange[] {
  const principal = USER_PREFIX + user;
  return [...delegationTokenIds(image)].flatMap((id) => {
    const token = delegationToken(image, id);
    return token?.owner === principal || token?.requester === principal ? removeToken(id) : [];
  });
}

/** The ids of all tokens, possibly including deleted ones. */
export function* delegationTokenIds({ access }: MetadataImage): Generator<string> {
  for (const key of access.delegationTokens.keys()) if (key.endsWith(EXPIRY)) yield key.slice(0, -EXPIRY.length);
}

export function issueToken(id: string, { expiresAtMs, ...issued }: DelegationToken): readonly AccessChange[] {
  return [{ kind: "delegationTokens", key: id, value: JSON.stringify(issued) }, renewToken(id, expiresAtMs)];
}

export function renewToken(id: string, expiresAtMs: number): AccessChange {
  return { kind: "delegationTokens", key: id + EXPIRY, value: String(expiresAtMs) };
}

export function removeToken(id: string): readonly AccessChange[] {
  return [id, id + EXPIRY].map((key) => ({ kind: "delegationTokens", key, value: null }));
}

export function isExpired({ expiresAtMs }: DelegationToken, nowMs: number): boolean {
  return expiresAtMs < nowMs;
}

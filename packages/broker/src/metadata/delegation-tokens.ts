import type { AccessChange } from "./access.ts";
import type { MetadataImage } from "./image.ts";
import { deletionCount, replacementCount, usersRevokedBy } from "./scram-credentials.ts";

/** The immutable part of a token, stored under its id. */
interface IssuedToken {
  /** Principals have the form `User:alice`. */
  readonly owner: string;
  readonly requester: string;
  readonly renewers: readonly string[];
  readonly issuedAtMs: number;
  /** The token cannot be renewed beyond this time. */
  readonly maxMs: number;
  /** The value of {@link revocationCount} when the token was requested. Omitted if 0. */
  readonly userDeletions?: number;
  /** The PLAIN passwords that the owner and the requester had on the node that issued the token. Omitted if none. */
  readonly plain?: { readonly nodeId: number; readonly digests: readonly string[] };
}

export interface DelegationToken extends IssuedToken {
  /** At most `maxMs`. */
  readonly expiresAtMs: number;
}

export type TokenParties = Pick<IssuedToken, "owner" | "requester">;

/** Key suffix of a token's expiry time. It is a separate entry, so that a renewal cannot resurrect a deleted token. */
const EXPIRY = "/expires";

/** Number of metadata entries per token. */
export const ENTRIES_PER_TOKEN = 2;

const USER_PREFIX = "User:";

/**
 * Returns a token, or undefined if it does not exist or if its owner or requester has lost a credential since it was
 * requested. The second case covers a token that is committed while that change is in flight, which cannot remove it.
 */
export function delegationToken(image: MetadataImage, id: string): DelegationToken | undefined {
  const { access } = image;
  const issued = access.delegationTokens.get(id);
  const expiresAtMs = access.delegationTokens.get(id + EXPIRY);
  if (issued === undefined || expiresAtMs === undefined) return undefined;
  const token = JSON.parse(issued) as IssuedToken;
  if ((token.userDeletions ?? 0) !== revocationCount(image, token)) return undefined;
  return { ...token, expiresAtMs: Number(expiresAtMs) };
}

/** Returns a number that grows whenever a SCRAM credential of a token's owner or requester is replaced or removed. */
export function revocationCount(image: MetadataImage, token: TokenParties): number {
  return usersOf(token).reduce((sum, user) => sum + deletionCount(image, user) + replacementCount(image, user), 0);
}

/** Returns the names of a token's owner and requester. Both can read its HMAC, with any of their credentials. */
export function usersOf({ owner, requester }: TokenParties): readonly string[] {
  return [owner, requester].flatMap((each) => (each.startsWith(USER_PREFIX) ? [each.slice(USER_PREFIX.length)] : []));
}

/** Adds the removal of the tokens that changes of SCRAM credentials revoke. */
export function withTokenRemovals(image: MetadataImage, changes: readonly AccessChange[]): readonly AccessChange[] {
  const revoked = usersRevokedBy(image, changes);
  if (revoked.length === 0) return changes;
  const removals = [...delegationTokenIds(image)].flatMap((id) => {
    const token = delegationToken(image, id);
    return token !== undefined && usersOf(token).some((user) => revoked.includes(user)) ? removeToken(id) : [];
  });
  return [...changes, ...removals];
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

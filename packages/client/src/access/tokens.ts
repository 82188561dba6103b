import {
  createDelegationToken,
  describeDelegationToken,
  expireDelegationToken,
  renewDelegationToken,
} from "@chronik/kafka-protocol";
import type { Cluster, Destination } from "../cluster.ts";
import { awaitPropagation } from "../propagation.ts";

/** A delegation token. Times are in milliseconds since the epoch. */
export interface DelegationToken {
  readonly tokenId: string;
  /** The token's password, in Base64. */
  readonly hmac: string;
  readonly owner: string;
  readonly renewers: readonly string[];
  readonly expiryTime: number;
  /** The token cannot be renewed beyond this time. */
  readonly maxTime: number;
}

export interface TokenOptions {
  /** A principal such as `User:alice`. Default: the client's own. */
  readonly owner?: string | undefined;
  readonly renewers: readonly string[];
  readonly maxLifetimeMs?: number | undefined;
}

interface Principal {
  readonly principalType: string;
  readonly principalName: string;
}

/** As a period, selects the cluster's default when creating or renewing a token, and "now" when expiring one. */
const NO_PERIOD = -1;

/** Lists the tokens that the client may see, in the order of their expiry. */
export async function listTokens(cluster: Cluster, from: Destination = "any"): Promise<DelegationToken[]> {
  const response = await cluster.request(from, describeDelegationToken, { owners: null });
  cluster.checkResponse(describeDelegationToken, "delegation tokens", response);
  const tokens = response.tokens.map((token) => ({
    tokenId: token.tokenId,
    hmac: token.hmac.toBase64(),
    owner: formatPrincipal(token),
    renewers: token.renewers.map(formatPrincipal),
    expiryTime: token.expiryTimestamp,
    maxTime: token.maxTimestamp,
  }));
  return tokens.sort((a, b) => a.expiryTime - b.expiryTime);
}

export async function createToken(cluster: Cluster, options: TokenOptions): Promise<DelegationToken> {
  const { renewers, maxLifetimeMs = NO_PERIOD } = options;
  const owner = options.owner === undefined ? undefined : splitPrincipal(options.owner);
  const response = await cluster.request("any", createDelegationToken, {
    ownerPrincipalType: owner?.principalType ?? null,
    ownerPrincipalName: owner?.principalName ?? null,
    renewers: renewers.map(splitPrincipal),
    maxLifetimeMs,
  });
  cluster.checkResponse(createDelegationToken, "delegation token", response);
  const { tokenId, expiryTimestampMs: expiryTime, maxTimestampMs: maxTime } = response;
  await awaitToken(cluster, tokenId, true);
  const hmac = response.hmac.toBase64();
  return { tokenId, hmac, owner: formatPrincipal(response), renewers, expiryTime, maxTime };
}

/** Extends a token by the cluster's `delegation.token.expiry.time.ms`, and returns its new expiry time. */
export async function renewToken(cluster: Cluster, { tokenId, hmac }: DelegationToken): Promise<number> {
  const body = { hmac: Buffer.from(hmac, "base64"), renewPeriodMs: NO_PERIOD };
  const response = await cluster.request("any", renewDelegationToken, body);
  cluster.checkResponse(renewDelegationToken, `token ${tokenId}`, response);
  return response.expiryTimestampMs;
}

/** Revokes a token immediately. */
export async function expireToken(cluster: Cluster, { tokenId, hmac }: DelegationToken): Promise<void> {
  const body = { hmac: Buffer.from(hmac, "base64"), expiryTimePeriodMs: NO_PERIOD };
  const response = await cluster.request("any", expireDelegationToken, body);
  cluster.checkResponse(expireDelegationToken, `token ${tokenId}`, response);
  await awaitToken(cluster, tokenId, false);
}

function awaitToken(cluster: Cluster, tokenId: string, exists: boolean): Promise<void> {
  return awaitPropagation(cluster, async (broker) => {
    return (await listTokens(cluster, broker)).some((each) => each.tokenId === tokenId) === exists;
  });
}

function formatPrincipal({ principalType, principalName }: Principal): string {
  return `${principalType}:${principalName}`;
}

function splitPrincipal(principal: string): Principal {
  const colon = principal.indexOf(":");
  return { principalType: principal.slice(0, colon), principalName: principal.slice(colon + 1) };
}

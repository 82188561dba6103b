import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { findProxySign, isLoopback, isWildcard } from "@chronik/common";
import type { Denial } from "@chronik/console/server";
import { findHostProblem, hostNameOf } from "./cross-site.ts";

export const TOKEN_ADVICE =
  "send Authorization: Bearer <token> with chronik.admin.token or, if that is not set, with the contents of the file " +
  "admin-token in the data directory";

/** Authorizes routes other than the health checks: requires the token or, if none is configured, a local client. */
export function denialOf(
  request: Pick<IncomingMessage, "socket" | "headers" | "httpVersion">,
  token: string | null,
  { allowsProxy = false }: { readonly allowsProxy?: boolean } = {},
): Denial | null {
  const { socket, headers } = request;
  if (token !== null) {
    if (isToken(headers.authorization, token)) return null;
    return { status: 401, description: `missing or invalid token; ${TOKEN_ADVICE}` };
  }
  if (!isLoopback((socket.remoteAddress ?? "").replace(/^::ffff:/, ""))) {
    return { status: 403, description: "remote clients can access only the health checks; set chronik.admin.token" };
  }
  const problem = findHostProblem(headers.host ?? "");
  if (problem !== null) return { status: 403, description: problem };
  if (allowsProxy) return null;
  // A proxy on this machine connects from loopback on behalf of remote clients.
  const name = hostNameOf(headers.host ?? "");
  const sign = isLoopback(name) || isWildcard(name) ? findProxySign(request) : "is not addressed to localhost";
  if (sign === null) return null;
  const advice = "connect to localhost directly, or set chronik.admin.token";
  return { status: 403, description: `the request ${sign}, so it may come through a proxy; ${advice}` };
}

/** Returns whether a request that its route admits may see all names: it has the token, or the node has none. */
export function isAdmin({ headers }: Pick<IncomingMessage, "headers">, token: string | null): boolean {
  return token === null || isToken(headers.authorization, token);
}

/** Returns whether the request presents a token, valid or not. Credentials of another scheme are meant for a proxy. */
export function hasBearer({ headers }: Pick<IncomingMessage, "headers">): boolean {
  return /^Bearer\b/i.test(headers.authorization ?? "");
}

/** Returns whether an `Authorization` header carries the token. Compares in constant time. */
export function isToken(authorization: string | undefined, token: string): boolean {
  const [, given] = /^Bearer +(\S+) *$/i.exec(authorization ?? "") ?? [];
  return given !== undefined && timingSafeEqual(digest(given), digest(token));
}

function digest(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}

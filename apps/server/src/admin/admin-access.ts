import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { isLoopback } from "@chronik/common";
import type { Denial } from "@chronik/console/server";
import { findHostProblem } from "./cross-site.ts";

/** Authorizes routes other than the health checks: requires the token or, if none is configured, a loopback client. */
export function denialOf(
  { socket, headers }: Pick<IncomingMessage, "socket" | "headers">,
  token: string | null,
): Denial | null {
  if (token !== null) {
    if (isToken(headers.authorization, token)) return null;
    return {
      status: 401,
      description: "missing or invalid token; send Authorization: Bearer <token> with the value of chronik.admin.token",
    };
  }
  if (!isLoopback((socket.remoteAddress ?? "").replace(/^::ffff:/, ""))) {
    return { status: 403, description: "remote clients can access only the health checks; set chronik.admin.token" };
  }
  const problem = findHostProblem(headers.host ?? "");
  return problem === null ? null : { status: 403, description: problem };
}

/** Returns whether an `Authorization` header carries the token. Compares in constant time. */
export function isToken(authorization: string | undefined, token: string): boolean {
  const [, given] = /^Bearer +(\S+) *$/i.exec(authorization ?? "") ?? [];
  return given !== undefined && timingSafeEqual(digest(given), digest(token));
}

function digest(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}

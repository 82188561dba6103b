import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { isLoopback } from "../config/endpoint.ts";
import { findHostProblem } from "./cross-site.ts";

/** A request that gets less than it asks for. */
export interface Denial {
  readonly status: 401 | 403;
  readonly words: string;
}

/** Who may ask for more than readiness and health: whoever has the token or, where there is none, this machine. */
export function denialOf(
  { socket, headers }: Pick<IncomingMessage, "socket" | "headers">,
  token: string | null,
): Denial | null {
  if (token !== null) {
    if (isToken(headers.authorization, token)) return null;
    return { status: 401, words: "wants the header Authorization: Bearer <token>, with chronik.admin.token" };
  }
  if (!isLoopback((socket.remoteAddress ?? "").replace(/^::ffff:/, ""))) {
    return { status: 403, words: "only this machine gets more than readiness and health: set chronik.admin.token" };
  }
  const problem = findHostProblem(headers.host ?? "");
  return problem === null ? null : { status: 403, words: problem };
}

/** Takes as long for a token that is nearly right as for any other. */
function isToken(authorization: string | undefined, token: string): boolean {
  const [, given] = /^Bearer +(\S+) *$/i.exec(authorization ?? "") ?? [];
  return given !== undefined && timingSafeEqual(digest(given), digest(token));
}

function digest(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}

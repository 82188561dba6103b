import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import type { Denial } from "@chronik/console/server";
import { denialOf, hasBearer, isAdmin } from "./admin-access.ts";
import { findCrossSiteProblem } from "./cross-site.ts";

/**
 * Who may use a route:
 *
 * - `public`: every client.
 * - `admin`: clients with the admin token or, if the node has none, loopback clients.
 * - `monitoring`: like `admin`, but a proxy on this machine may relay the request, as it does for many scrapers.
 * - `metrics`: like `monitoring`, but a generated token is optional. The handler omits names if it is missing.
 * - `page`: loopback clients or, with a configured token, every client, so that the page can prompt for it.
 * - `session`: like `page`, but a configured token is required once per browser session. The console has the sessions,
 *   so its handler makes this check. It also authenticates its viewers, so it needs no generated token.
 */
export type Access = "public" | "admin" | "monitoring" | "metrics" | "page" | "session";

export interface AdminTokens {
  /** The configured bearer token. Default: none. */
  readonly token?: string | null;
  /** The token of a secured node that has no configured one. */
  readonly generatedToken?: string | undefined;
  /** Called for each request with a wrong bearer token, whatever its route. */
  readonly onInvalidToken?: (() => void) | undefined;
}

export interface Route {
  /** `GET` includes `HEAD`. With `*`, the handler rejects the methods that it does not support. */
  readonly method: "GET" | "POST" | "*";
  /** An exact path, or a prefix followed by `*`. */
  readonly path: string;
  readonly access: Access;
  readonly handle: RequestListener;
}

const ADMIN_PATHS = "the paths are /readyz, /healthz, /status and /metrics";

/**
 * Returns a listener that passes each authorized request to the first matching route. A request that matches no route
 * needs `admin` access before it gets a 404 or 405.
 */
export function createRouter(routes: readonly Route[], tokens: AdminTokens, pathsHint = ADMIN_PATHS): RequestListener {
  const { token = null, generatedToken = null } = tokens;
  return (request, response) => {
    if (hasBearer(request) && !isAdmin(request, token ?? generatedToken)) tokens.onInvalidToken?.();
    // Checked before routing, so that it covers every route that can change state.
    const crossSiteProblem = isReading(request) ? null : findCrossSiteProblem(request.headers, token !== null);
    if (crossSiteProblem !== null) return send(response, 403, crossSiteProblem);
    const route = routes.find((each) => matches(each, request));
    const denial = denialFor(route?.access ?? "admin", request, tokens);
    if (denial !== null) return deny(response, denial);
    if (route !== undefined) return route.handle(request, response);
    if (!isReading(request)) return send(response, 405, "only GET is allowed here");
    send(response, 404, `not found; ${pathsHint}`);
  };
}

function denialFor(access: Access, request: IncomingMessage, tokens: AdminTokens): Denial | null {
  const { token = null, generatedToken = null } = tokens;
  if (access === "public" || access === "session") return null;
  if (access === "page") return token === null ? denialOf(request, null) : null;
  const required = access === "metrics" && !hasBearer(request) ? token : (token ?? generatedToken);
  return denialOf(request, required, { allowsProxy: access !== "admin" });
}

function matches({ method, path }: Route, request: IncomingMessage): boolean {
  if (method !== "*" && method !== (isReading(request) ? "GET" : request.method)) return false;
  const requested = request.url?.split("?")[0] ?? "";
  return path.endsWith("*") ? requested.startsWith(path.slice(0, -1)) : requested === path;
}

function isReading({ method }: IncomingMessage): boolean {
  return method === "GET" || method === "HEAD";
}

/** Rejects a request that is not authorized. */
export function deny(response: ServerResponse, { status, description }: Denial): void {
  if (status === 401) response.setHeader("www-authenticate", "Bearer");
  send(response, status, description);
}

/** Responds with one line of plain text. */
export function send(response: ServerResponse, status: number, description: string): void {
  response.writeHead(status, { "content-type": "text/plain; charset=utf-8" }).end(`${description}\n`);
}

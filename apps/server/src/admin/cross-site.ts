import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { hostname } from "node:os";

/** Values of `Sec-Fetch-Site` for requests made by a page of this node, or directly by the user. */
const OWN_SITES: ReadonlySet<string> = new Set(["same-origin", "none"]);

/**
 * Detects a request that a browser sends on behalf of another site. Other HTTP clients send neither `Origin` nor
 * `Sec-Fetch-Site`, and pass.
 *
 * @param requiresToken Whether the admin port has a token. If so, any `Host` is accepted: a page that uses DNS
 *   rebinding has neither the token nor the session cookie.
 * @returns The reason to reject the request, or null.
 */
export function findCrossSiteProblem(headers: IncomingHttpHeaders, requiresToken: boolean): string | null {
  const { host = "", origin, "sec-fetch-site": site } = headers;
  const isOtherSite = typeof site === "string" && !OWN_SITES.has(site);
  const isOtherOrigin =
    origin !== undefined && !hasHost(origin, host) && !(requiresToken && isOwnOriginBehindProxy(origin, headers));
  if (isOtherSite || isOtherOrigin) {
    return "cross-site requests are not allowed: the Origin or Sec-Fetch-Site header names another site";
  }
  return requiresToken ? null : findHostProblem(host);
}

/** The scheme is not compared, because a proxy may terminate TLS. */
function hasHost(origin: string, host: string): boolean {
  return URL.parse(origin)?.host === host.trim().toLowerCase();
}

/**
 * Recognizes the console's own page if a proxy has replaced `Host`. A page of another site can set neither header:
 * `Sec-Fetch-Site` is reserved for the browser, which sends it only over HTTPS and to loopback, and `X-Forwarded-Host`
 * would need a CORS preflight, which this port never grants.
 */
function isOwnOriginBehindProxy(origin: string, headers: IncomingHttpHeaders): boolean {
  const { "sec-fetch-site": site, "x-forwarded-host": forwarded } = headers;
  return site === "same-origin" || (typeof forwarded === "string" && hasHost(origin, forwarded.split(",")[0]!));
}

/**
 * Detects DNS rebinding, in which another site points its own name at this machine. An IP address cannot be rebound.
 *
 * @returns The reason to reject the request, or null.
 */
export function findHostProblem(host: string): string | null {
  const name = hostNameOf(host);
  const isOwn = name === "" || name === "localhost" || isIP(name) !== 0 || name === hostname().toLowerCase();
  return isOwn ? null : "the Host header names another machine";
}

/** Returns the value of a `Host` header without its port and brackets, in lower case. */
export function hostNameOf(host: string): string {
  return host
    .replace(/:\d+$/, "")
    .replace(/^\[(.*)\]$/, "$1")
    .toLowerCase();
}

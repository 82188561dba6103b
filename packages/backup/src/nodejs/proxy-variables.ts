/** Interprets HTTPS_PROXY, HTTP_PROXY and NO_PROXY. */
import { BlockList, isIP } from "node:net";
import { failure, PROXY_REJECTED } from "./s3-errors.ts";

export interface ProxySetting {
  /** May contain credentials, so messages name the variable instead. */
  readonly url: string;
  readonly variable: string;
}

interface Target {
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number | undefined;
}

/** A proxy would connect to its own host instead of this one. */
const LOOPBACK = ["localhost", "127.0.0.0/8", "::1", "0.0.0.0"];

/**
 * Returns the proxy for a request, or null if the request is sent directly.
 *
 * @throws if the variable that applies is not the URL of an HTTP proxy.
 */
export function proxyFor({ protocol, hostname, port }: Target, env: NodeJS.ProcessEnv): ProxySetting | null {
  const isTls = protocol === "https:";
  const variable = (isTls ? ["https_proxy", "HTTPS_PROXY"] : ["http_proxy", "HTTP_PROXY"]).find((name) => env[name]);
  if (variable === undefined) return null;
  const host = hostname.replace(/^\[|\]$/g, "").toLowerCase();
  const exceptions = [...LOOPBACK, ...(env.no_proxy || env.NO_PROXY || "").toLowerCase().split(/[,\s]+/)];
  if (exceptions.some((entry) => matches(entry, host, port ?? (isTls ? 443 : 80)))) return null;
  const text = env[variable]!.trim();
  const url = text.includes("://") ? text : `http://${text}`;
  if (isProxyUrl(url)) return { url, variable };
  throw failure(
    `${variable} must be http://host:port or https://host:port; percent-encode a user name and password in it`,
    PROXY_REJECTED,
  );
}

function isProxyUrl(text: string): boolean {
  try {
    const { protocol, username, password, pathname, search, hash } = new URL(text);
    decodeURIComponent(`${username}:${password}`);
    // If a password contains a bare `/`, `?` or `#`, the user name is parsed as the host.
    return /^https?:$/.test(protocol) && pathname + search + hash === "/";
  } catch {
    return false;
  }
}

/** @param entry `*`, a domain, an IP address or a CIDR range, optionally with a port. */
function matches(entry: string, host: string, port: number): boolean {
  if (entry === "*") return true;
  const [, name = entry, onlyPort] = /^\[(.+)\](?::(\d+))?$/.exec(entry) ?? /^([^:]+):(\d+)$/.exec(entry) ?? [];
  if (onlyPort !== undefined && Number(onlyPort) !== port) return false;
  const version = isIP(host);
  if (version === 0) {
    const domain = name.replace(/^\*?\./, "");
    return domain !== "" && `.${host}`.endsWith(`.${domain}`);
  }
  const [family, bitsMax] = version === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const [, address = name, bits = bitsMax] = /^(.+)\/(\d+)$/.exec(name) ?? [];
  if (isIP(address) !== version || Number(bits) > bitsMax) return false;
  const range = new BlockList();
  range.addSubnet(address, Number(bits), family);
  return range.check(host, family);
}

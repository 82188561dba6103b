/** Decides which credentials and certificates are used for a schema registry. */
import { isIPv4 } from "node:net";
import type { ClientSettings, HttpCredentials, RegistrySettings, TlsSettings } from "@chronik/client";

export interface RegistryAccess {
  readonly credentials: HttpCredentials | undefined;
  readonly tls: TlsSettings | null;
  /** What the user can do if the registry responds with 401. */
  readonly advice: string;
}

export interface ClusterAccess extends Pick<ClientSettings, "sasl" | "tls"> {
  /** Hosts to which the client sends the cluster's credentials anyway. */
  readonly hosts: readonly string[];
}

const OWN_CREDENTIALS = "put user:password@ in the URL, or set basic.auth.user.info in the command config";

/**
 * The registry's own settings take precedence. The cluster's credentials are reused only for one of the cluster's
 * hosts, and only with TLS, except on the loopback interface of a cluster that does not use TLS either.
 */
export function registryAccess(url: URL, own: RegistrySettings, cluster: ClusterAccess): RegistryAccess {
  const tls = own.tls ?? cluster.tls;
  const access = (advice: string, credentials?: HttpCredentials) => ({ credentials, tls, advice });
  if (url.username !== "") return access("check the user name and password in the URL");
  // The credentials in the file belong to the registry in the file.
  const isOwn =
    own.urls.length === 0 || own.urls.some((each) => URL.canParse(each) && new URL(each).origin === url.origin);
  if (own.credentials !== null && isOwn) return access("check its credentials in the command config", own.credentials);
  if (cluster.sasl?.httpCredentials === undefined) return access(`pass --user and --password, or ${OWN_CREDENTIALS}`);
  const host = hostKey(url.hostname);
  const withheld = "the cluster's credentials were not sent, because";
  if (!cluster.hosts.some((each) => hostKey(each) === host)) {
    return access(`${withheld} ${url.hostname} is not a bootstrap server; ${OWN_CREDENTIALS}`);
  }
  if (url.protocol !== "https:" && (host !== LOOPBACK || cluster.tls !== null)) {
    return access(`${withheld} the registry does not use TLS; ${OWN_CREDENTIALS}`);
  }
  return access("check the user name and password, or the token", cluster.sasl.httpCredentials());
}

const LOOPBACK = "localhost";

/** Returns the same key for all names of the loopback interface. */
function hostKey(name: string): string {
  const host = name.toLowerCase().replace(/^\[(.*)\]$/, "$1");
  return host === "::1" || (isIPv4(host) && host.startsWith("127.")) ? LOOPBACK : host;
}

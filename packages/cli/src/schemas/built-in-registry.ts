import { ClientError, type Cluster, readConfigs } from "@chronik/client";
import { formatAddress, isLoopback, isWildcard } from "@chronik/common";

export interface BuiltInRegistry {
  readonly url: URL;
  /** The advertised host of the broker that serves it. */
  readonly brokerHost: string;
}

/** Asks the brokers where their schema registry listens. Returns null if none reports one that this host can reach. */
export async function findBuiltInRegistry(cluster: Cluster): Promise<BuiltInRegistry | null> {
  for (const { nodeId, host } of (await cluster.describe([])).brokers) {
    const configs = await readConfigs(cluster, { type: "broker", id: nodeId }).catch((error: unknown) => {
      // The broker is down, or the user may not describe it.
      if (error instanceof ClientError) return [];
      throw error;
    });
    const url = reachableUrl(configs.find(({ name }) => name === "chronik.schema.registry.url")?.value ?? "", host);
    if (url !== null) return { url, brokerHost: host };
  }
  return null;
}

/** Converts the URL with the registry's bind address to one for a client that reaches the broker at `brokerHost`. */
export function reachableUrl(bound: string, brokerHost: string): URL | null {
  if (!URL.canParse(bound)) return null;
  const url = new URL(bound);
  const host = url.hostname.replace(/^\[|\]$/g, "");
  if (isLoopback(host) && !isLoopback(brokerHost)) return null;
  // A certificate is more likely to name the advertised host.
  if (isWildcard(host) || (host === "127.0.0.1" && brokerHost === "localhost")) {
    url.host = formatAddress({ host: brokerHost, port: Number(url.port || (url.protocol === "https:" ? 443 : 80)) });
  }
  return url;
}

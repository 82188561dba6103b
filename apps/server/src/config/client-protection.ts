/**
 * Decides what the client listeners require of the node's other ports: none may give a caller more than the weakest
 * client listener that this caller can reach.
 */
import type { BrokerOptions } from "@chronik/broker";
import { isLoopback, isWildcard } from "@chronik/common";
import type { ListenerSecurity } from "@chronik/security";
import type { Access } from "./access.ts";
import type { ClientListenerConfig } from "./listener-addresses.ts";

interface Clients {
  readonly clientListeners: readonly ClientListenerConfig[];
  readonly broker: Pick<BrokerOptions, "acls">;
  readonly inheritedAcls?: BrokerOptions["acls"];
}

interface Peers {
  readonly raftSecurity: ListenerSecurity;
  readonly access: Access;
}

/** Whether any client listener keeps a caller without credentials from doing everything. */
export function restrictsClients(config: Clients): boolean {
  return config.clientListeners.some((listener) => !grantsEverything(listener, config));
}

/**
 * Whether a controller listener at this host needs a secret, certificates or SASL. Without them, it gives full access
 * to every caller, and sends records in clear text. A node whose client listeners are all open needs none.
 */
export function needsPeerAuthentication(config: Clients, host: string): boolean {
  const isAsOpen = (listener: ClientListenerConfig) =>
    grantsEverything(listener, config) && (isLoopback(host) || !usesTls(listener));
  const { clientListeners } = config;
  const open = clientListeners.filter(isAsOpen);
  return open.length < clientListeners.length && !open.some((listener) => isReachableFrom(listener, host));
}

/** Whether the configuration has a secret, certificates or SASL for the controller listener. */
export function authenticatesPeers({ raftSecurity, access }: Peers): boolean {
  return raftSecurity.protocol !== "PLAINTEXT" || access.clusterSecrets.length > 0;
}

/** Whether every caller that can reach a port at `host` can also reach the listener. */
export function isReachableFrom({ bind }: ClientListenerConfig, host: string): boolean {
  return isLoopback(host) || isWildcard(bind.host) || bind.host.toLowerCase() === host.toLowerCase();
}

export function usesTls({ security }: ClientListenerConfig): boolean {
  return security.protocol.endsWith("SSL");
}

function grantsEverything({ security }: ClientListenerConfig, { broker, inheritedAcls }: Clients): boolean {
  const acls = broker.acls ?? inheritedAcls;
  return !requiresCredentials(security) && (acls === undefined || acls.superUsers.has("User:ANONYMOUS"));
}

export function requiresCredentials({ protocol, settings }: ListenerSecurity): boolean {
  return protocol.startsWith("SASL_") || (protocol === "SSL" && settings.get("ssl.client.auth") === "required");
}

/**
 * A controller listener without authentication gives full access to the cluster. If the operator has not declared it,
 * it binds only where clients have that access anyway, or else to loopback.
 */
import { type Address, formatAddress, isLoopback, isWildcard, LOOPBACK, ServerError } from "@chronik/common";
import { authenticatesPeers, needsPeerAuthentication } from "./client-protection.ts";
import type { NodeConfig } from "./node-config.ts";

/**
 * Returns the configuration with the final address of an implicit controller listener.
 *
 * @param addressKnownToPeers Returns the node's stored controller address, or null if no other node is stored.
 * @throws ServerError if other nodes need an address to which the listener of an open node must not bind.
 */
export function restrictController(config: NodeConfig, addressKnownToPeers: () => Address | null): NodeConfig {
  const { implicitController: implicit, raftListener, broker } = config;
  const isAuthenticated = authenticatesPeers(config);
  const openHosts = unprotectedHosts(config);
  if (implicit === null || config.raftIsPrivate || isAuthenticated || openHosts.some(isWildcard)) return config;

  const mayBind = (host: string): boolean => isLoopback(host) || openHosts.includes(host.toLowerCase());
  const preferred = openHosts.find((host) => !isLoopback(host)) ?? LOOPBACK;
  const { address: advertised, bootstrapServers } = broker.peering;
  const bindTo = (host: string): NodeConfig => {
    const bound = { host, port: raftListener.port };
    const peering = { ...broker.peering, address: implicit.isAdvertised ? advertised : bound };
    return { ...config, raftListener: bound, broker: { ...broker, peering } };
  };
  const bindToAll = (need: string): NodeConfig => {
    // Such a node then starts only with a secret: see `generatedSecretPath`.
    if (needsPeerAuthentication(config, raftListener.host)) return config;
    throw tooOpen(config, need);
  };

  if (implicit.isAdvertised) {
    if (mayBind(advertised.host)) return bindTo(advertised.host);
    const namesOthers = config.voters.size > 1 || bootstrapServers.length > 0 || config.nodeCount > 1;
    if (!namesOthers && addressKnownToPeers() === null) return bindTo(preferred);
    return bindToAll(`other nodes connect to ${formatAddress(advertised)}`);
  }
  if (bootstrapServers.length > 0) {
    // The node introduces itself to these servers, so its address may differ from the stored one.
    const remote = bootstrapServers.find(({ host }) => !isLoopback(host));
    if (remote === undefined || !isLoopback(preferred)) return bindTo(preferred);
    return bindToAll(`the cluster at ${formatAddress(remote)} must be able to connect to this node`);
  }
  const known = addressKnownToPeers();
  if (known === null || mayBind(known.host)) return bindTo(known?.host ?? preferred);
  return bindToAll(`other nodes connect to ${formatAddress(known)}`);
}

/** Returns the bind hosts of the client listeners that have no encryption, authentication or ACLs. */
function unprotectedHosts({ clientListeners, broker, inheritedAcls }: NodeConfig): string[] {
  if ((broker.acls ?? inheritedAcls) !== undefined) return [];
  return clientListeners.flatMap(({ bind, security }) =>
    security.protocol === "PLAINTEXT" ? bind.host.toLowerCase() : [],
  );
}

function tooOpen({ implicitController, clientListeners, raftListener, broker }: NodeConfig, need: string): ServerError {
  const { name } = implicitController!;
  const clients = clientListeners.map((listener) => `${listener.name}://${formatAddress(listener.bind)}`);
  const map = broker.nodeConfigs.get("listener.security.protocol.map");
  const isUnmapped = map?.source === "static" && !map.value.toUpperCase().includes(`${name}:`);
  return new ServerError(
    "INVALID_CONFIGURATION",
    `listeners: ${need}, but a controller listener without authentication would be more open than the client ` +
      "listeners; set chronik.cluster.secret to the same value on all nodes, or, if the other nodes run without " +
      `one on a trusted network, set listeners=${clients.join(",")},${name}://:${raftListener.port}` +
      (isUnmapped ? ` and add ${name}:PLAINTEXT to listener.security.protocol.map` : ""),
  );
}

import { lookup } from "node:dns/promises";
import { storedControllers } from "@chronik/broker/recovery";
import { type Address, isLoopback, LOOPBACK } from "@chronik/common";
import type { Disk } from "@chronik/wal";
import type { NodeConfig } from "../config/node-config.ts";
import { openToOthers } from "../config/open-to-others.ts";
import { restrictController } from "../config/restrict-controller.ts";

/**
 * Returns the configuration with the final address of the controller listener, which depends on the stored nodes.
 *
 * @throws ServerError as `restrictController` does.
 */
export async function withControllerAddress(
  given: NodeConfig,
  disk: Disk,
  { isInProcess }: { readonly isInProcess?: boolean } = {},
): Promise<NodeConfig> {
  // The nodes of an embedded cluster know each other by virtual host names, which all lead to loopback.
  if (isInProcess && given.implicitController !== null) {
    return { ...given, raftListener: { host: LOOPBACK, port: given.raftListener.port } };
  }
  const config = given.raftIsPrivate && addressKnownToPeers(given, disk) !== null ? openToOthers(given) : given;
  return withRestrictedController(config, disk);
}

/** Applies `restrictController` with the stored address of the node. */
export async function withRestrictedController(config: NodeConfig, disk: Disk): Promise<NodeConfig> {
  try {
    return restrictController(config, () => addressKnownToPeers(config, disk));
  } catch (error) {
    const own = addressKnownToPeers(config, disk);
    const local = own && (await loopbackOf(own, [...storedControllers(disk, config.dataDir).values()]));
    if (local === null) throw error;
    return restrictController(config, () => local);
  }
}

/**
 * Earlier versions stored the machine's host name. Returns the loopback address that it stands for, if all nodes are on
 * this machine. Elsewhere, the name may resolve to another address.
 */
export async function loopbackOf(
  own: Address,
  controllers: readonly (Address | null)[],
  resolve: (host: string) => Promise<readonly { readonly address: string }[]> = (host) => lookup(host, { all: true }),
): Promise<Address | null> {
  if (!controllers.every((each) => each !== null && (each.host === own.host || isLoopback(each.host)))) return null;
  // A name that does not resolve is not known to be local, and the caller reports the original problem.
  const addresses = await resolve(own.host).catch(() => []);
  const [first] = addresses;
  if (first === undefined || !addresses.every(({ address }) => isLoopback(address))) return null;
  return { host: first.address, port: own.port };
}

/**
 * Returns the address at which the other nodes in the stored metadata expect this one. Returns null if there are none,
 * or if the metadata is unreadable: recovery reports why.
 *
 * @param ownCount Number of consecutive ids, beginning with this node's, that do not count as other nodes.
 */
function addressKnownToPeers({ dataDir, nodeId, broker }: NodeConfig, disk: Disk, ownCount = 1): Address | null {
  try {
    const controllers = storedControllers(disk, dataDir);
    if ([...controllers.keys()].every((node) => node >= nodeId && node < nodeId + ownCount)) return null;
    return controllers.get(nodeId) ?? broker.peering.address;
  } catch {
    return null;
  }
}

/** Whether neither the configuration nor the data directory names another node. */
export function isOnlyNode(config: NodeConfig, disk: Disk): boolean {
  return !namesPeers(config) && addressKnownToPeers(config, disk) === null;
}

/** Like {@link isOnlyNode}, but disregards the other nodes that `chronik.nodes` runs on this machine. */
export function isOnlyMachine(config: NodeConfig, disk: Disk): boolean {
  return !namesPeers(config) && addressKnownToPeers(config, disk, config.nodeCount) === null;
}

export function namesPeers({ voters, broker }: NodeConfig): boolean {
  return voters.size !== 1 || broker.peering.bootstrapServers.length > 0;
}

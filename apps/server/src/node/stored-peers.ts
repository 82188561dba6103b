import { storedControllers } from "@chronik/broker/recovery";
import { type Address, LOOPBACK } from "@chronik/common";
import type { Disk } from "@chronik/wal";
import type { NodeConfig } from "../config/node-config.ts";
import { openToOthers } from "../config/open-to-others.ts";
import { restrictController } from "../config/restrict-controller.ts";

/**
 * Returns the configuration with the final address of the controller listener, which depends on the stored nodes.
 *
 * @throws ServerError as `restrictController` does.
 */
export function withControllerAddress(
  given: NodeConfig,
  disk: Disk,
  { isInProcess }: { readonly isInProcess?: boolean } = {},
): NodeConfig {
  // The nodes of an embedded cluster know each other by virtual host names, which all lead to loopback.
  if (isInProcess && given.implicitController !== null) {
    return { ...given, raftListener: { host: LOOPBACK, port: given.raftListener.port } };
  }
  const config = given.raftIsPrivate && addressKnownToPeers(given, disk) !== null ? openToOthers(given) : given;
  return restrictController(config, () => addressKnownToPeers(config, disk));
}

/**
 * Returns the address at which the other nodes in the stored metadata expect this one. Returns null if there are none,
 * or if the metadata is unreadable: recovery reports why.
 */
export function addressKnownToPeers({ dataDir, nodeId, broker }: NodeConfig, disk: Disk): Address | null {
  try {
    const controllers = storedControllers(disk, dataDir);
    if ([...controllers.keys()].every((node) => node === nodeId)) return null;
    return controllers.get(nodeId) ?? broker.peering.address;
  } catch {
    return null;
  }
}

/** Whether neither the configuration nor the data directory names another node. */
export function isOnlyNode(config: NodeConfig, disk: Disk): boolean {
  const { voters, broker } = config;
  return (
    voters.size === 1 && broker.peering.bootstrapServers.length === 0 && addressKnownToPeers(config, disk) === null
  );
}

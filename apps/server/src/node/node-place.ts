import { statSync } from "node:fs";
import { hostname } from "node:os";
import type { NodePlace } from "@chronik/backup";
import { formatAddress } from "@chronik/common";
import type { NodeConfig } from "../config/node-config.ts";
import type { DataDir } from "../data-dir/data-dir.ts";
import { readForkId } from "../data-dir/fork-id.ts";

/**
 * Describes where a node runs, so that a copy of its data directory can be recognized.
 *
 * @param config As it was given: names are not resolved, and port 0 stays 0.
 */
export function placeOf(
  { clientListeners, broker }: Pick<NodeConfig, "clientListeners" | "broker">,
  {
    path,
    clusterId,
    directoryId,
    earlierDirectoryIds,
  }: Pick<DataDir, "path" | "clusterId" | "directoryId" | "earlierDirectoryIds">,
): NodePlace {
  const clients = clientListeners.map(({ name, bind, advertised }) => {
    const [bound, known] = [formatAddress(bind), formatAddress(advertised)];
    return `${name}://${known}${bound === known ? "" : ` (bound to ${bound})`}`;
  });
  const listeners = [...clients.sort(), `controller ${formatAddress(broker.peering.address)}`].join(", ");
  const forkId = readForkId(path, clusterId);
  const inode = String(statSync(path, { bigint: true }).ino);
  return { directoryId: earlierDirectoryIds?.[0] ?? directoryId, inode, host: hostname(), listeners, forkId };
}

import type { PeerNetwork } from "@chronik/broker";
import {
  findEarlierReleases,
  howToMigrate,
  type MetadataImage,
  needsMigration,
  storedImage,
} from "@chronik/broker/internal";
import { type Address, formatAddress, ServerError } from "@chronik/common";
import type { Disk } from "@chronik/wal";
import type { Opened } from "./assembly.ts";

/**
 * Rejects a start that would migrate the metadata while other nodes still run an earlier release. It precedes the
 * recovery of the storage, so that this node's release finds its data as it has left it.
 *
 * @throws ServerError with the steps to take.
 */
export async function rejectRollingUpgrade(
  { config, directory }: Opened,
  disk: Disk,
  network: Pick<PeerNetwork, "ask">,
  signal: AbortSignal,
): Promise<void> {
  const image = directory.isNew ? null : readImage(disk, directory.path);
  if (image === null || !needsMigration(image)) return;
  const { address, voters, bootstrapServers } = config.broker.peering;
  const own = formatAddress(address);
  const stored = [...image.nodes.values()].flatMap(({ controller }) => controller ?? []);
  // In a copy of a cluster, the stored addresses lead to the original.
  const hasMoved = !stored.some((each) => formatAddress(each) === own);
  const known = [...voters.values(), ...bootstrapServers, ...(hasMoved ? [] : stored)];
  const peers = new Map(known.map((each) => [formatAddress(each), each]));
  peers.delete(own);
  const self = { nodeId: config.nodeId, directoryId: directory.directoryId, address };
  const { promise, resolve } = Promise.withResolvers<readonly Address[]>();
  signal.addEventListener("abort", () => resolve([]), { once: true });
  findEarlierReleases(network, self, [...peers.values()], resolve);
  const found = await promise;
  if (found.length === 0) return;
  const running = `an earlier version of Chronik is running at ${found.map(formatAddress).join(", ")}`;
  throw new ServerError("FOLDER_NOT_USABLE", `${running}; ${howToMigrate(image)}. This node's data is unchanged`);
}

/** Returns null if the metadata is unreadable: recovery reports why. */
function readImage(disk: Disk, dataDir: string): MetadataImage | null {
  try {
    return storedImage(disk, dataDir);
  } catch {
    return null;
  }
}

import {
  findEarlierReleases,
  HOW_TO_MIGRATE,
  type MetadataImage,
  needsMigration,
  storedImage,
} from "@chronik/broker/internal";
import { type Address, formatAddress, ServerError } from "@chronik/common";
import type { TcpPeerNetwork } from "@chronik/transport-tcp";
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
  network: Pick<TcpPeerNetwork, "ask" | "distrust">,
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
  const evidence = await findEvidence(network, self, [...peers.values()], signal);
  if (evidence === null) return;
  const state = `this node's metadata is at feature level ${image.featureLevel}, and its logs are unchanged`;
  throw new ServerError("FOLDER_NOT_USABLE", `${evidence}; ${state}; ${HOW_TO_MIGRATE}`);
}

/** Returns the sign that an earlier release is running, or null. */
export async function findEvidence(
  network: Pick<TcpPeerNetwork, "ask" | "distrust">,
  self: Parameters<typeof findEarlierReleases>[1],
  peers: readonly Address[],
  signal: AbortSignal,
): Promise<string | null> {
  // A node of an earlier release may lack the secret that this one has. The network forgets that at the next response.
  let distrust: string | null = null;
  const ask: TcpPeerNetwork["ask"] = (address, request, done, options) => {
    const note: typeof done = (result) => {
      distrust ??= network.distrust;
      done(result);
    };
    network.ask(address, request, note, options);
  };
  const { promise, resolve } = Promise.withResolvers<readonly Address[] | null>();
  signal.addEventListener("abort", () => resolve(null), { once: true });
  findEarlierReleases({ ask }, self, peers, resolve);
  const found = await promise;
  if (found === null) return null;
  return found.length > 0 ? `an earlier version is running at ${found.map(formatAddress).join(", ")}` : distrust;
}

/** Returns null if the metadata is unreadable: recovery reports why. */
function readImage(disk: Disk, dataDir: string): MetadataImage | null {
  try {
    return storedImage(disk, dataDir);
  } catch {
    return null;
  }
}

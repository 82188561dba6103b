/** Detects a rolling upgrade from a cluster whose feature level is below those at which this version runs. */
import { LEVELS, type MetadataImage, PREVIOUS_RELEASE } from "../../metadata/index.ts";
import type { Address, PeerNetwork } from "../../ports.ts";
import { type Introduction, sendIntroduction } from "./peer-requests.ts";

/** Whether an existing cluster's feature level is below the lowest at which this version runs. */
export function needsMigration({ nodes, featureLevel }: MetadataImage): boolean {
  return nodes.size > 0 && featureLevel < LEVELS.oldest;
}

/** Tells the operator of such a cluster how to upgrade it. */
export const HOW_TO_MIGRATE: string =
  `a rolling upgrade needs feature level ${LEVELS.oldest}. Either upgrade all nodes to ${PREVIOUS_RELEASE} and run ` +
  "chronik features finalize first, or stop all nodes and then start them with this version";

/**
 * Calls `done` with the addresses at which a node of an earlier release responds, or with null if a node reports that
 * the cluster has been migrated. The caller's storage need not be open. A node that is down or cut off is missed;
 * `Quorum.accepts` covers that.
 */
export function findEarlierReleases(
  network: Pick<PeerNetwork, "ask">,
  self: Pick<Introduction, "nodeId" | "directoryId" | "address">,
  addresses: readonly Address[],
  done: (found: readonly Address[] | null) => void,
): void {
  const unknown = { clusterInstanceId: 0, incarnation: 0, directoryStarts: 0, clientSecurity: 0 };
  const introduction = { ...self, ...unknown, bootstraps: false, hasEvidence: false };
  const found = new Set<Address>();
  let isMigrated = false;
  let pending = addresses.length;
  if (pending === 0) return done([]);
  for (const address of addresses) {
    sendIntroduction(network, address, introduction, (response) => {
      const level = response instanceof Error ? null : response.featureLevel;
      if (level === 0) found.add(address);
      isMigrated ||= level !== null && level >= LEVELS.oldest;
      if (--pending === 0) done(isMigrated ? null : addresses.filter((each) => found.has(each)));
    });
  }
}

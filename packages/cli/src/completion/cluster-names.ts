import { type Cluster, groupsOn, within } from "@chronik/client";
import type { RegistryFlags } from "../connection-options.ts";
import { withRegistry } from "../schemas/open-registry.ts";
import { readConnection } from "../with-cluster.ts";
import type { ClusterNames } from "./suggest.ts";

/** Short, because a user is waiting at the prompt. */
const TIMEOUT_MS = 1000;

/** Fetches names for completion. Silently returns none if the cluster is slow or unreachable. */
export async function readClusterNames(which: ClusterNames, flags: RegistryFlags): Promise<readonly string[]> {
  try {
    if (which === "subjects")
      return await within(
        TIMEOUT_MS,
        withRegistry(flags, ({ client }) => client.subjects()),
      );
    const { cluster } = await readConnection(flags);
    return await within(TIMEOUT_MS, READERS[which](cluster)).finally(() => cluster.close());
  } catch {
    return [];
  }
}

const READERS: Readonly<Record<Exclude<ClusterNames, "subjects">, (cluster: Cluster) => Promise<string[]>>> = {
  async topics(cluster) {
    const { topics } = await cluster.describe(null);
    return topics
      .filter(({ isInternal }) => !isInternal)
      .map(({ name }) => name!)
      .sort();
  },
  async groups(cluster) {
    const brokers = await cluster.brokers();
    // One failing broker must not hide the groups of the others.
    const results = await Promise.all(brokers.map((broker) => groupsOn(cluster, broker).catch(() => [])));
    return results.flat().map(({ groupId }) => groupId);
  },
  async nodes(cluster) {
    return (await cluster.brokers()).map(String);
  },
};

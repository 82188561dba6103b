import { formatAddress, UsageError } from "@chronik/common";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { readConfigs } from "../configs/configs.ts";
import { type Both, readBoth } from "./comparison.ts";

/** Node configurations that read the same through every listener of a node. */
const IDENTIFYING_CONFIGS = ["advertised.listeners", "listeners", "log.dirs", "log.dir"];

/**
 * Rejects two clients of one cluster, which would agree with itself. Neither ids nor addresses decide this alone: a
 * copy of a cluster can keep its id, and two listeners of one cluster advertise different addresses.
 *
 * @throws UsageError unless the clusters are known to be distinct.
 */
export async function checkDistinctClusters(clusters: Both<Cluster>): Promise<void> {
  const { first, other } = await readBoth(clusters, (cluster) => cluster.describe([]));
  if (first.clusterId !== other.clusterId) return;
  const common = first.brokers.find(({ nodeId }) => other.brokers.some((each) => each.nodeId === nodeId));
  if (common === undefined) return;
  const sameCluster = new UsageError(
    `both addresses lead to the same cluster (${first.clusterId}); name the first cluster with --bootstrap-server`,
  );
  if (other.brokers.some((each) => formatAddress(each) === formatAddress(common))) throw sameCluster;
  const identities = await readBoth(clusters, (cluster) => readIdentity(cluster, common.nodeId)).catch((cause) => {
    if (!(cause instanceof ClientError)) throw cause;
    throw new UsageError(`both clusters have the id ${first.clusterId}, and may be the same one; ${cause.message}`);
  });
  if (identities.first === identities.other) throw sameCluster;
}

async function readIdentity(cluster: Cluster, id: number): Promise<string> {
  const configs = await readConfigs(cluster, { type: "broker", id });
  const configured = (wanted: string) => configs.find(({ name }) => name === wanted)?.value;
  // If the system assigns the port of the only listener, as for an embedded node, only the metadata shows that port.
  const hasAssignedPort = /^[^,]+:0$/.test(configured("advertised.listeners") ?? "");
  const broker = hasAssignedPort ? (await cluster.describe([])).brokers.find(({ nodeId }) => nodeId === id) : undefined;
  return JSON.stringify([...IDENTIFYING_CONFIGS.map(configured), broker?.port]);
}

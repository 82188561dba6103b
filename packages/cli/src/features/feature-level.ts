import { ClientError, type Cluster, type Destination, readConfigs } from "@chronik/client";
import { apiVersions } from "@chronik/kafka-protocol";

/** The feature level as a Kafka feature (KIP-584). */
export const LEVEL_FEATURE = "chronik.feature.level";
/** The cluster-wide setting that holds the level, whatever its value. */
export const HOLD = "feature.level.hold";

const SOFTWARE = { clientSoftwareName: "chronik", clientSoftwareVersion: "1" };

export interface Levels {
  /** The cluster's feature level, according to the node. */
  readonly level: number;
  /** The highest level that the node supports; null if its release does not report it. */
  readonly supported: number | null;
}

/** @throws ClientError, also if the server is not a Chronik node with feature levels. */
export async function readLevels(cluster: Cluster, from: Destination): Promise<Levels> {
  const response = await cluster.request(from, apiVersions, SOFTWARE, { versionMin: 3, versionMax: 4 });
  cluster.checkResponse(apiVersions, "the feature level", response);
  // Every release reports the level as the epoch.
  const { finalizedFeaturesEpoch: level, supportedFeatures } = response;
  if (level < 0 || supportedFeatures.some(({ name }) => name === "metadata.version")) {
    throw new ClientError("REFUSED", "the server reports no Chronik feature level; for Kafka, use kafka-features.sh");
  }
  return { level, supported: supportedFeatures.find(({ name }) => name === LEVEL_FEATURE)?.maxVersion ?? null };
}

export async function readHold(cluster: Cluster): Promise<boolean> {
  return (await readConfigs(cluster, { type: "cluster" })).some(({ name }) => name === HOLD);
}

import { ClientError, type Cluster } from "@chronik/client";
import { readHold, readLevels } from "../features/feature-level.ts";
import type { FeaturesStatus } from "./cluster-status.ts";

export async function readFeaturesStatus(cluster: Cluster): Promise<FeaturesStatus | null> {
  const levels = await readLevels(cluster, "any").catch(nullIfRejected);
  return levels && { level: levels.level, held: await readHold(cluster).catch(nullIfRejected) };
}

/** Apache Kafka has no feature level, and reading the hold needs a permission that the rest of the status does not. */
function nullIfRejected(error: unknown): null {
  if (error instanceof ClientError && error.code === "REFUSED") return null;
  throw error;
}

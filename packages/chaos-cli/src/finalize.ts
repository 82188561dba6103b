import { apiVersions, updateFeatures } from "@chronik/kafka-protocol";
import type { Address } from "./address.ts";
import { clientOf } from "./brokers.ts";

const FEATURE = "chronik.feature.level";
const UPGRADE = 1;
const TIMEOUT_MS = 20_000;

/** Raises the feature level to the highest that this node supports, and returns it. @throws Error if that fails. */
export async function finalizeUpgrade(node: Address): Promise<number> {
  const software = { clientSoftwareName: "chronik-chaos", clientSoftwareVersion: "1" };
  using client = clientOf(node);
  const { supportedFeatures } = await client.requestAny(apiVersions, software, { timeoutMs: TIMEOUT_MS });
  const level = supportedFeatures.find(({ name }) => name === FEATURE)?.maxVersion;
  if (level === undefined) throw new Error(`the node does not report ${FEATURE}`);
  const featureUpdates = [{ feature: FEATURE, maxVersionLevel: level, upgradeType: UPGRADE }];
  const body = { featureUpdates, timeoutMs: TIMEOUT_MS };
  const { errorCode, errorMessage } = await client.requestAny(updateFeatures, body, { timeoutMs: 2 * TIMEOUT_MS });
  if (errorCode !== 0) throw new Error(`cannot finalize the upgrade: ${errorMessage}`);
  return level;
}

import { apiVersions, updateFeatures } from "@chronik/kafka-protocol";
import type { Address } from "./address.ts";
import { decodeResponse, encodeRequest, sendRequest } from "./wire.ts";

const API_VERSIONS = { api: apiVersions, version: 3 };
const UPDATE_FEATURES = { api: updateFeatures, version: 1 };
const FEATURE = "chronik.feature.level";
const UPGRADE = 1;
const TIMEOUT_MS = 20_000;

/** Raises the feature level to the highest that this node supports, and returns it. @throws Error if that fails. */
export async function finalizeUpgrade(node: Address): Promise<number> {
  const software = { clientSoftwareName: "chronik-chaos", clientSoftwareVersion: "1" };
  const versions = await sendRequest(node, encodeRequest(API_VERSIONS, software), TIMEOUT_MS);
  const level = decodeResponse(API_VERSIONS, versions).supportedFeatures.find(
    ({ name }) => name === FEATURE,
  )?.maxVersion;
  if (level === undefined) throw new Error(`the node does not report ${FEATURE}`);
  const featureUpdates = [{ feature: FEATURE, maxVersionLevel: level, upgradeType: UPGRADE }];
  const request = encodeRequest(UPDATE_FEATURES, { featureUpdates, timeoutMs: TIMEOUT_MS });
  const { errorCode, errorMessage } = decodeResponse(UPDATE_FEATURES, await sendRequest(node, request, 2 * TIMEOUT_MS));
  if (errorCode !== 0) throw new Error(`cannot finalize the upgrade: ${errorMessage}`);
  return level;
}

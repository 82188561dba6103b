import {
  advertisedVersions,
  apiVersions,
  errorCodes,
  isClientSoftwareText,
  type RequestOf,
  type ResponseInputOf,
} from "@chronik/kafka-protocol";
import { operations } from "@chronik/kafka-protocol/internal";
import type { BrokerOptions } from "../../config/index.ts";
import type { MetadataImage } from "../../metadata/index.ts";
import { KAFKA_FEATURES } from "../../metadata/index.ts";
import { type Handler, handler } from "../dispatch/handler.ts";

/** The inputs of an ApiVersions response. */
export interface ApiVersionsSource {
  readonly options: Pick<BrokerOptions, "clusterId" | "nodeId">;
  image(): Pick<MetadataImage, "featureLevel">;
}

/**
 * ApiVersions (key 18).
 *
 * Behavior: lists every API that has a handler, and the cluster's finalized features. Java producers use KIP-890 part 2
 * only if `transaction.version` is finalized at 2. Chronik's own operations are listed separately, and only on request,
 * so that other clients never see a key or a tag that they do not know.
 *
 * Version notes: from v3 on the client names its software; a malformed name is INVALID_REQUEST (KIP-511). The session
 * handles unsupported versions. v3 omits supported features with minimum version 0, which its clients cannot parse
 * (KAFKA-17492). From v5 on the client may name the cluster and node that it expects; a mismatch means that its
 * addresses are stale and returns REBOOTSTRAP_REQUIRED (KIP-1242).
 */
export function apiVersionsHandler(
  handlers: ReadonlyMap<number, Handler>,
  { options, image }: ApiVersionsSource,
): Handler<typeof apiVersions> {
  return handler(apiVersions, (request, { apiVersion }, respond) => {
    const { clientSoftwareName: name, clientSoftwareVersion: version } = request;
    const malformed = apiVersion >= 3 && !(isClientSoftwareText(name) && isClientSoftwareText(version));
    if (malformed) return respond({ errorCode: errorCodes.INVALID_REQUEST, apiKeys: [] });
    if (isMeantForAnother(request, options)) {
      return respond({ errorCode: errorCodes.REBOOTSTRAP_REQUIRED, apiKeys: [] });
    }
    const ranges = advertisedVersions([...handlers.values()].map(({ api }) => api));
    respond({
      errorCode: errorCodes.NONE,
      apiKeys: ranges.filter(({ apiKey }) => !operations.has(apiKey)),
      operationKeys: request.includeOperations ? ranges.filter(({ apiKey }) => operations.has(apiKey)) : [],
      ...featuresAt(image().featureLevel, apiVersion),
    });
  });
}

/** As in Kafka, the node id is checked only if a cluster id is given. */
function isMeantForAnother(
  { clusterId, nodeId }: RequestOf<typeof apiVersions>,
  self: ApiVersionsSource["options"],
): boolean {
  return clusterId !== null && (clusterId !== self.clusterId || nodeId !== self.nodeId);
}

function featuresAt(featureLevel: number, apiVersion: number): Partial<ResponseInputOf<typeof apiVersions>> {
  const readable = KAFKA_FEATURES.filter(({ minVersion }) => apiVersion >= 4 || minVersion > 0);
  const finalized = KAFKA_FEATURES.map(({ name, finalizedAt }) => ({ name, version: finalizedAt(featureLevel) }));
  return {
    supportedFeatures: readable.map(({ name, minVersion, maxVersion }) => ({ name, minVersion, maxVersion })),
    finalizedFeaturesEpoch: featureLevel,
    finalizedFeatures: finalized.map(({ name, version }) => ({
      name,
      minVersionLevel: version,
      maxVersionLevel: version,
    })),
  };
}

import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, bool, int16, int32, int64, string } from "../schema/field.ts";
import { CHRONIK_TAG } from "./chronik-tag.ts";

const versionRange = {
  apiKey: int16(),
  minVersion: int16(),
  maxVersion: int16(),
} as const;

/**
 * Lists the APIs and versions that a broker supports. It is the first request that a client sends.
 *
 * The response header is never flexible, so that a client can parse it without knowing the broker, and a request with
 * an unknown version gets a version 0 response (KIP-511). From version 5, the client names the cluster and node that it
 * expects (KIP-1242).
 *
 * `includeOperations` and `operationKeys` are Chronik's extension, which lists its own APIs to clients that ask.
 */
export const apiVersions = defineApi({
  key: 18,
  name: "ApiVersions",
  versions: "0-5",
  flexible: "3+",
  request: {
    clientSoftwareName: string({ versions: "3+", ignorable: true }),
    clientSoftwareVersion: string({ versions: "3+", ignorable: true }),
    clusterId: string({ versions: "5+", nullable: true, ignorable: true, default: null }),
    nodeId: int32({ versions: "5+", ignorable: true, default: -1 }),
    includeOperations: bool({ versions: "3+", tag: CHRONIK_TAG, ignorable: true }),
  },
  response: {
    errorCode: int16(),
    apiKeys: array({ of: versionRange }),
    throttleTimeMs: int32({ versions: "1+", ignorable: true }),
    supportedFeatures: array({
      versions: "3+",
      tag: 0,
      ignorable: true,
      of: {
        name: string(),
        minVersion: int16(),
        maxVersion: int16(),
      },
    }),
    finalizedFeaturesEpoch: int64({ versions: "3+", tag: 1, ignorable: true, default: -1 }),
    finalizedFeatures: array({
      versions: "3+",
      tag: 2,
      ignorable: true,
      of: {
        name: string(),
        maxVersionLevel: int16(),
        minVersionLevel: int16(),
      },
    }),
    zkMigrationReady: bool({ versions: "3+", tag: 3, ignorable: true }),
    operationKeys: array({ versions: "3+", tag: CHRONIK_TAG, ignorable: true, of: versionRange }),
  },
});

export type ApiVersionsRequest = RequestOf<typeof apiVersions>;
export type ApiVersionsRequestInput = RequestInputOf<typeof apiVersions>;
export type ApiVersionsResponse = ResponseOf<typeof apiVersions>;
export type ApiVersionsResponseInput = ResponseInputOf<typeof apiVersions>;

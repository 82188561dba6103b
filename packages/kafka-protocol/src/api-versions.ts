/** Special cases of ApiVersions: the advertised ranges, the response to an unknown version, and request validation. */
import type { AnyApi } from "./api.ts";
import { errorCodes } from "./errors.ts";
import { type ApiVersionsResponseInput, apiVersions } from "./messages/api-versions.ts";
import { produce } from "./messages/produce.ts";

/** The inclusive range of versions that a broker advertises for one API. */
export interface ApiVersionRange {
  readonly apiKey: number;
  readonly minVersion: number;
  readonly maxVersion: number;
}

/**
 * Returns the version ranges to advertise for the APIs that a broker handles, sorted by key.
 *
 * Like Kafka, this advertises Produce from version 0 although the codecs start at 3. Otherwise librdkafka silently
 * disables compression (KAFKA-18659). The broker must reject requests that use versions 0 to 2.
 */
export function advertisedVersions(handled: Iterable<AnyApi>): ApiVersionRange[] {
  const ranges = Array.from(handled, (api) => ({
    apiKey: api.key,
    minVersion: api.key === produce.key ? 0 : api.versionMin,
    maxVersion: api.versionMax,
  }));
  return ranges.sort((a, b) => a.apiKey - b.apiKey);
}

/**
 * Returns the response to an ApiVersions request with an unsupported version. Encode it as version 0. It lists only the
 * supported versions of ApiVersions, so that the client can retry with one of them (KIP-511).
 */
export function unsupportedApiVersions(): ApiVersionsResponseInput {
  return { errorCode: errorCodes.UNSUPPORTED_VERSION, apiKeys: advertisedVersions([apiVersions]) };
}

/**
 * Returns whether `text` is a valid client software name or version (KIP-511): letters, digits, dots and dashes,
 * starting and ending with a letter or digit. A broker responds to other values with INVALID_REQUEST.
 */
export function isClientSoftwareText(text: string): boolean {
  return /^[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?$/.test(text);
}

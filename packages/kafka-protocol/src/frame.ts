/**
 * Request and response framing: a length, a header and a body.
 *
 * Request header v1 is key, version, correlation id and client id. Header v2, for flexible versions, adds tagged fields
 * but keeps the client id non-compact. Response header v0 is the correlation id; v1, for flexible versions, adds tagged
 * fields. ApiVersions always uses response header v0, because the client does not yet know which versions the broker
 * supports (KIP-511).
 */

import { allApis } from "./all-apis.ts";
import type { AnyApi, ApiDefinition } from "./api.ts";
import { apiVersions } from "./messages/api-versions.ts";
import type { Fields, Infer, InferInput } from "./schema/field.ts";
import { Reader } from "./wire/reader.ts";
import { sharedWriter, type Writer } from "./wire/writer.ts";

const LENGTH_BYTES = 4;

/** The header of a request, and where its body is. */
export interface RequestHeader {
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  /** The API for `apiKey`. Null if the key is unknown; `clientId` is then null and `bodyOffset` is meaningless. */
  readonly api: AnyApi | null;
  /** Offset of the body, which extends to the end of the frame. */
  readonly bodyOffset: number;
}

/** A response to encode. */
export interface ResponseMessage<Response extends Fields> {
  // biome-ignore lint/suspicious/noExplicitAny: the request plays no part in a response.
  readonly api: ApiDefinition<any, Response>;
  readonly version: number;
  readonly correlationId: number;
  readonly body: InferInput<Response>;
}

/** A request to encode. */
export interface RequestMessage<Request extends Fields> {
  // biome-ignore lint/suspicious/noExplicitAny: the response plays no part in a request.
  readonly api: ApiDefinition<Request, any>;
  readonly version: number;
  readonly correlationId: number;
  readonly clientId: string | null;
  readonly body: InferInput<Request>;
}

/** A response to decode. */
export interface ResponseFrame<Response extends Fields> {
  // biome-ignore lint/suspicious/noExplicitAny: the request plays no part in a response.
  readonly api: ApiDefinition<any, Response>;
  readonly version: number;
  /** The frame without its length prefix. */
  readonly frame: Uint8Array;
}

/**
 * Decodes the request header from `frame`, which excludes the length prefix. The version is not validated: the broker
 * decides whether to respond to an unsupported version or to disconnect.
 *
 * @throws ProtocolError if the frame is too short for its header.
 */
export function decodeRequest(frame: Uint8Array): RequestHeader {
  const reader = new Reader(frame);
  const apiKey = reader.int16();
  const apiVersion = reader.int16();
  const correlationId = reader.int32();
  const api = allApis.get(apiKey) ?? null;
  let clientId: string | null = null;
  if (api !== null) {
    clientId = reader.nullableString();
    if (apiVersion >= api.flexibleFrom) reader.skipTags();
  }
  return { apiKey, apiVersion, correlationId, clientId, api, bodyOffset: reader.position };
}

/**
 * Decodes the request body that follows a header from {@link decodeRequest}. Like Kafka, it ignores trailing bytes:
 * librdkafka 2.16 sends three with Metadata v13.
 *
 * @param elementsMax Maximum total number of array elements. Default: 5,000,000.
 * @throws ProtocolError if the body is malformed or too large, or the version is unsupported.
 */
export function decodeRequestBody<Request extends Fields>(
  // biome-ignore lint/suspicious/noExplicitAny: the response plays no part in a request.
  api: ApiDefinition<Request, any>,
  frame: Uint8Array,
  header: RequestHeader,
  elementsMax?: number,
): Infer<Request> {
  return api.request.decodeLeading(frame, header.apiVersion, header.bodyOffset, elementsMax);
}

/**
 * Encodes a response frame, including the length prefix, as chunks to write in order. Large records are included by
 * reference and must not be modified until they are written. The caller owns the other chunks.
 *
 * @throws ProtocolError if this version cannot represent the body.
 */
export function encodeResponse<Response extends Fields>(message: ResponseMessage<Response>): Uint8Array[] {
  const { api, version } = message;
  const writer = sharedWriter;
  try {
    writer.int32(0); // Length placeholder.
    writer.int32(message.correlationId);
    if (responseHeaderIsFlexible(api, version)) writer.uvarint(0);
    api.response.write(writer, message.body, version);
    return takeFrame(writer);
  } finally {
    writer.discard();
  }
}

/**
 * Encodes a request frame. See {@link encodeResponse}.
 *
 * @throws ProtocolError if this version cannot represent the body.
 */
export function encodeRequest<Request extends Fields>(message: RequestMessage<Request>): Uint8Array[] {
  const { api, version } = message;
  const writer = sharedWriter;
  try {
    writer.int32(0); // Length placeholder.
    writer.int16(api.key);
    writer.int16(version);
    writer.int32(message.correlationId);
    writer.nullableString(message.clientId);
    if (version >= api.flexibleFrom) writer.uvarint(0);
    api.request.write(writer, message.body, version);
    return takeFrame(writer);
  } finally {
    writer.discard();
  }
}

/** Reads the correlation id of a response frame (without length prefix), to match it with its request. */
export function decodeCorrelationId(frame: Uint8Array): number {
  return new Reader(frame).int32();
}

/**
 * Decodes a response frame. The caller knows the API and version from the correlation id.
 *
 * @throws ProtocolError if the frame is not exactly one such response.
 */
export function decodeResponse<Response extends Fields>(
  response: ResponseFrame<Response>,
): { correlationId: number; body: Infer<Response> } {
  const { api, version, frame } = response;
  const reader = new Reader(frame);
  const correlationId = reader.int32();
  if (responseHeaderIsFlexible(api, version)) reader.skipTags();
  return { correlationId, body: api.response.decode(frame, version, reader.position) };
}

function responseHeaderIsFlexible(api: AnyApi, version: number): boolean {
  return version >= api.flexibleFrom && api.key !== apiVersions.key;
}

/** Finishes the message and fills in its 4-byte length prefix. */
function takeFrame(writer: Writer): Uint8Array[] {
  const length = writer.bytesWritten - LENGTH_BYTES;
  const chunks = writer.take();
  const first = chunks[0]!;
  first[0] = length >>> 24;
  first[1] = length >>> 16;
  first[2] = length >>> 8;
  first[3] = length;
  return chunks;
}

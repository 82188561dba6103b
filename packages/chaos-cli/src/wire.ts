/** Requests that are encoded once and sent many times, by load generators whose own cost must be negligible. */
import * as protocol from "@chronik/kafka-protocol";

/** One version of an API. */
export interface ApiVersion<Api extends protocol.AnyApi> {
  readonly api: Api;
  readonly version: number;
}

/** Responses arrive in request order, so all requests can share one correlation id. */
export const CORRELATION_ID = 1;

/** Encodes a length-prefixed request. */
export function encodeRequest<Api extends protocol.AnyApi>(
  { api, version }: ApiVersion<Api>,
  body: protocol.RequestInputOf<Api>,
): Buffer {
  const request = { api, version, correlationId: CORRELATION_ID, clientId: "chronik-chaos", body };
  return Buffer.concat(protocol.encodeRequest(request));
}

/** Decodes a response without its length prefix. @throws Error if it is malformed or has the wrong correlation id. */
export function decodeResponse<Api extends protocol.AnyApi>(
  { api, version }: ApiVersion<Api>,
  frame: Uint8Array,
): protocol.ResponseOf<Api> {
  const { correlationId, body } = protocol.decodeResponse({ api, version, frame });
  if (correlationId !== CORRELATION_ID) throw new Error("the response has the wrong correlation id");
  return body as protocol.ResponseOf<Api>;
}

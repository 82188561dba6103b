/** Requests in a fixed version, for callers that control the bytes or need a new connection. */
import type { Socket } from "node:net";
import * as protocol from "@chronik/kafka-protocol";
import type { Address } from "./address.ts";
import { type ClientSecurity, openSocket } from "./security/client-security.ts";

/** One version of an API. */
export interface ApiVersion<Api extends protocol.AnyApi> {
  readonly api: Api;
  readonly version: number;
}

/** Responses arrive in request order, so all requests can share one correlation id. */
export const CORRELATION_ID = 1;
const SASL_HANDSHAKE = { api: protocol.saslHandshake, version: 1 };
const SASL_AUTHENTICATE = { api: protocol.saslAuthenticate, version: 0 };
const RESPONSE_BYTES_MAX = 16 * 1024 * 1024;

/** Encodes a length-prefixed request. */
export function encodeRequest<Api extends protocol.AnyApi>(
  { api, version }: ApiVersion<Api>,
  body: protocol.RequestInputOf<Api>,
): Buffer {
  const clientId = "chronik-chaos";
  return Buffer.concat(protocol.encodeRequest({ api, version, correlationId: CORRELATION_ID, clientId, body }));
}

/** Decodes a response without its length prefix. @throws Error if it is malformed or has the wrong correlation id. */
export function decodeResponse<Api extends protocol.AnyApi>(
  { api, version }: ApiVersion<Api>,
  frame: Buffer,
): protocol.ResponseOf<Api> {
  const { correlationId, body } = protocol.decodeResponse({ api, version, frame });
  if (correlationId !== CORRELATION_ID) throw new Error("the response has the wrong correlation id");
  return body as protocol.ResponseOf<Api>;
}

/**
 * Sends one request on a new connection. Resolves to the response without its length prefix.
 *
 * @throws Error if the broker is unreachable or times out.
 */
export async function sendRequest(broker: Address, request: Buffer, timeoutMs: number): Promise<Buffer> {
  const { host, port, security } = broker;
  const socket = openSocket(host, port, security);
  // `exchange` reports errors.
  socket.on("error", () => {});
  try {
    if (security !== undefined) await authenticate(socket, security, timeoutMs);
    return await exchange(socket, request, timeoutMs);
  } finally {
    socket.destroy();
  }
}

/** Authenticates with SASL/PLAIN. @throws Error if the node rejects the user. */
async function authenticate(socket: Socket, { user, password }: ClientSecurity, timeoutMs: number): Promise<void> {
  const send = (request: Buffer) => exchange(socket, request, timeoutMs);
  const check = ({ errorCode }: { readonly errorCode: number }) => {
    if (errorCode !== 0) throw new Error(`authentication of ${user} failed (error ${errorCode})`);
  };
  check(decodeResponse(SASL_HANDSHAKE, await send(encodeRequest(SASL_HANDSHAKE, { mechanism: "PLAIN" }))));
  const authBytes = Buffer.from(`\0${user}\0${password}`);
  check(decodeResponse(SASL_AUTHENTICATE, await send(encodeRequest(SASL_AUTHENTICATE, { authBytes }))));
}

/** Sends a request and reads its response without the length prefix. */
export function exchange(socket: Socket, request: Buffer, timeoutMs: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    let received = Buffer.alloc(0);
    const done = (settle: () => void) => {
      clearTimeout(timer);
      socket.off("error", fail).off("close", onClose).off("data", onData);
      settle();
    };
    const fail = (error: Error) => done(() => reject(error));
    const timer = setTimeout(() => fail(new Error(`no response within ${timeoutMs} ms`)), timeoutMs);
    const onClose = () => fail(new Error("the connection was closed before the response"));
    const onData = (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      const size = received.length < 4 ? 0 : received.readInt32BE(0);
      if (size < 0 || size > RESPONSE_BYTES_MAX) return fail(new Error(`invalid response size of ${size} bytes`));
      const response = readFrame(received);
      if (response !== undefined) done(() => resolve(response));
    };
    if (socket.destroyed) return onClose();
    socket.on("error", fail).on("close", onClose).on("data", onData);
    socket.write(request);
  });
}

/** Returns the first frame without its length prefix, or undefined if it is incomplete. */
export function readFrame(received: Buffer): Buffer | undefined {
  const size = received.length < 4 ? Number.POSITIVE_INFINITY : received.readInt32BE(0);
  return received.length < 4 + size ? undefined : received.subarray(4, 4 + size);
}

/**
 * A minimal Kafka client for the requests that KafkaJS cannot make, or would cache or retry. Supports only non-flexible
 * API versions.
 */
import type { Socket } from "node:net";
import { type ClientSecurity, openSocket } from "./security/client-security.ts";

/** A node's client address. */
export interface Address {
  readonly host: string;
  readonly port: number;
  /** Set if the listener uses TLS and SASL. */
  readonly security?: ClientSecurity | undefined;
}

/** Responses arrive in request order, so all requests can share one correlation id. */
export const CORRELATION_ID = 1;
const CLIENT_ID = "chronik-chaos";
const SASL_HANDSHAKE = { key: 17, version: 1 } as const;
const SASL_AUTHENTICATE = { key: 36, version: 0 } as const;
const RESPONSE_BYTES_MAX = 16 * 1024 * 1024;

/** Encodes a length-prefixed request of a non-flexible version. */
export function encodeRequest(
  api: { readonly key: number; readonly version: number },
  body: readonly Buffer[],
): Buffer {
  const head = Buffer.alloc(8);
  head.writeInt16BE(api.key, 0);
  head.writeInt16BE(api.version, 2);
  head.writeInt32BE(CORRELATION_ID, 4);
  const request = Buffer.concat([head, encodeString(CLIENT_ID), ...body]);
  const size = Buffer.alloc(4);
  size.writeInt32BE(request.length);
  return Buffer.concat([size, request]);
}

export function encodeString(text: string): Buffer {
  const bytes = Buffer.from(text);
  const size = Buffer.alloc(2);
  size.writeInt16BE(bytes.length);
  return Buffer.concat([size, bytes]);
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
  const token = Buffer.from(`\0${user}\0${password}`);
  const size = Buffer.alloc(4);
  size.writeInt32BE(token.length);
  const requests = [
    encodeRequest(SASL_HANDSHAKE, [encodeString("PLAIN")]),
    encodeRequest(SASL_AUTHENTICATE, [size, token]),
  ];
  for (const request of requests) {
    const errorCode = Reader.ofResponse(await exchange(socket, request, timeoutMs)).int16();
    if (errorCode !== 0) throw new Error(`authentication of ${user} failed (error ${errorCode})`);
  }
}

/** Sends a request and reads its response without the length prefix. */
function exchange(socket: Socket, request: Buffer, timeoutMs: number): Promise<Buffer> {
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
    socket.on("error", fail).on("close", onClose).on("data", onData);
    socket.write(request);
  });
}

/** Returns the first frame without its length prefix, or undefined if it is incomplete. */
export function readFrame(received: Buffer): Buffer | undefined {
  const size = received.length < 4 ? Number.POSITIVE_INFINITY : received.readInt32BE(0);
  return received.length < 4 + size ? undefined : received.subarray(4, 4 + size);
}

/** Reads the primitive types of the protocol's older, non-flexible versions. */
export class Reader {
  readonly #bytes: Buffer;
  #position = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  /** Returns a reader positioned after the response header. @throws Error if the correlation id is wrong. */
  static ofResponse(bytes: Buffer): Reader {
    const reader = new Reader(bytes);
    if (reader.int32() !== CORRELATION_ID) throw new Error("the response has the wrong correlation id");
    return reader;
  }

  int8(): number {
    return this.#bytes.readInt8(this.#advance(1));
  }

  int16(): number {
    return this.#bytes.readInt16BE(this.#advance(2));
  }

  int32(): number {
    return this.#bytes.readInt32BE(this.#advance(4));
  }

  int64(): bigint {
    return this.#bytes.readBigInt64BE(this.#advance(8));
  }

  /** Returns null if the length is −1. */
  bytes(): Buffer | null {
    const length = this.int32();
    if (length < 0) return null;
    const start = this.#advance(length);
    return this.#bytes.subarray(start, start + length);
  }

  /** Returns null if the length is −1. */
  string(): string | null {
    const length = this.int16();
    if (length < 0) return null;
    const start = this.#advance(length);
    return this.#bytes.toString("utf8", start, start + length);
  }

  array<Item>(read: () => Item): Item[] {
    const count = this.int32();
    const items: Item[] = [];
    for (let index = 0; index < count; index++) items.push(read());
    return items;
  }

  #advance(count: number): number {
    const start = this.#position;
    this.#position += count;
    if (this.#position > this.#bytes.length) throw new Error("the response is truncated");
    return start;
  }
}

/**
 * Sends peer requests to any address; the nodes need not be peers. Each request uses its own connection unless
 * `moreFollow` is set, which reuses one because connecting costs more than most responses.
 */
import { checkBoolean, checkObject, checkSpelling, mismatch } from "./arguments.ts";
import { TransportError } from "./errors.ts";
import { PREAMBLE_BYTES } from "./frame.ts";
import { addressOf } from "./frame-socket.ts";
import { encodeRequest, FIRST_REQUEST_BYTES_MAX, HANDSHAKE_BYTES_MAX } from "./handshake.ts";
import type { Context } from "./options.ts";
import type { PeerAddress } from "./peer-address.ts";
import { RequestConnection } from "./request-connection.ts";
import { REQUEST_BYTES_MAX } from "./request-connections.ts";

/** The options of `TcpPeerNetwork.ask`. By default, each request uses its own connection. */
export interface PeerRequestOptions {
  /**
   * Reuses the connection for further requests for 30 seconds, after which the host name is resolved again. The request
   * may then be as large as a response. Default false.
   */
  readonly moreFollow?: boolean;
  /**
   * How long to wait for the response. Default: `handshakeTimeoutMs`, which is also how long the receiver keeps the
   * connection of a single request open.
   */
  readonly timeoutMs?: number;
}

const OPTIONS: readonly (keyof PeerRequestOptions)[] = ["moreFollow", "timeoutMs"];

/** @throws {@link TransportError} `invalidOptions`. */
export function checkRequestOptions(options: PeerRequestOptions): void {
  checkObject(options, "options");
  for (const name in options)
    if (name !== "moreFollow" && name !== "timeoutMs") checkSpelling(options, "options", OPTIONS);
  const { moreFollow = false, timeoutMs = 0 } = options;
  checkBoolean(moreFollow, "options.moreFollow");
  if (typeof timeoutMs !== "number" || !(timeoutMs >= 0)) {
    throw mismatch("options.timeoutMs", "a number of at least 0", timeoutMs);
  }
}

/** Maximum number of idle connections per address. Extra connections from a burst are closed. */
const FREE_MAX = 4;

export class PeerRequests {
  readonly #context: Context;
  readonly #open = new Set<RequestConnection>();
  /** The kept-alive connections. `#free` holds the idle ones by address. */
  readonly #kept = new Set<RequestConnection>();
  readonly #free = new Map<string, RequestConnection[]>();

  constructor(context: Context) {
    this.#context = context;
  }

  /** Sends a request. `done` is called once, never synchronously. */
  ask(
    address: PeerAddress,
    request: Uint8Array,
    done: (result: Uint8Array | TransportError) => void,
    { moreFollow = false, timeoutMs = this.#context.limits.handshakeTimeoutMs }: PeerRequestOptions = {},
  ): void {
    const tooLarge = this.#whyTooLarge(request, moreFollow);
    if (tooLarge !== null) return this.#context.timers.defer(() => done(new TransportError("frameTooLarge", tooLarge)));
    const free = moreFollow ? this.#free.get(keyOf(address))?.pop() : undefined;
    const connection = free ?? this.#connect(address, moreFollow);
    connection.ask({ bytes: request, timeoutMs, done });
  }

  /** To be called once per ping interval. */
  tick(): void {
    for (const connection of [...this.#kept]) connection.tick();
  }

  /** Closes every connection synchronously. */
  endAll(error: TransportError): void {
    for (const connection of [...this.#open]) connection.destroy(error);
  }

  /** The receiver would close the connection without giving a reason. */
  #whyTooLarge(request: Uint8Array, moreFollow: boolean): string | null {
    const { byteLength } = request;
    const bytesMax = REQUEST_BYTES_MAX - PREAMBLE_BYTES;
    if (byteLength > bytesMax) return `the request has ${byteLength} bytes, and the limit is ${bytesMax}; split it`;
    if (moreFollow || byteLength <= FIRST_REQUEST_BYTES_MAX) return null;
    // A short cluster id leaves space for more than the guaranteed size.
    if (encodeRequest(this.#context.identity.clusterId, request).byteCount <= HANDSHAKE_BYTES_MAX) return null;
    return `the request has ${byteLength} bytes; set moreFollow to send more than ${FIRST_REQUEST_BYTES_MAX}`;
  }

  #connect(address: PeerAddress, keepAlive: boolean): RequestConnection {
    const connection: RequestConnection = new RequestConnection(this.#context, {
      address,
      keepAlive,
      onFree: () => this.#freed(connection, keyOf(address)),
      onClosed: () => this.#closed(connection, keyOf(address)),
    });
    this.#open.add(connection);
    if (keepAlive) this.#kept.add(connection);
    return connection;
  }

  #freed(connection: RequestConnection, key: string): void {
    const free = this.#free.getOrInsert(key, []);
    free.push(connection);
    if (free.length > FREE_MAX) free[0]!.destroy(new TransportError("closed", "no longer needed"));
  }

  #closed(connection: RequestConnection, key: string): void {
    this.#open.delete(connection);
    this.#kept.delete(connection);
    const free = (this.#free.get(key) ?? []).filter((other) => other !== connection);
    if (free.length > 0) this.#free.set(key, free);
    else this.#free.delete(key);
  }
}

function keyOf({ host, port }: PeerAddress): string {
  return addressOf(host, port);
}

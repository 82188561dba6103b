import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import type { SecureContextOptions } from "node:tls";
import { type Address, isWildcard } from "@chronik/common";
import { isTrustedClient } from "@chronik/credentials";
import { rawSocketOf, rejectCertificate, useSecureContext } from "@chronik/transport-tcp/internal";
import { AdminConnections } from "./admin-connections.ts";

export interface HttpServerOptions {
  readonly listener: RequestListener;
  /** Enables HTTPS. Called for each connection; returning a new object reloads the certificates. */
  readonly tls?: (() => SecureContextOptions) | undefined;
  /** As in `ssl.client.auth`. Default: none. */
  readonly clientAuth?: "none" | "requested" | "required";
  readonly connectionsMax: number;
  /** Called when a connection is closed at that limit. */
  readonly onEvicted: (address: string) => void;
  /** Time limit for receiving a whole request. */
  readonly requestTimeoutMs: number;
  /** How long an idle connection stays open. Default: that of Node.js. */
  readonly keepAliveMs?: number;
}

const TIMEOUT_CHECK_INTERVAL_MS = 1000;
const HANDSHAKE_TIMEOUT_MS = 10_000;
const DRAIN_CHECK_INTERVAL_MS = 5;
/** Maximum number of pipelined requests that wait on one connection. */
const PIPELINED_MAX = 16;

/** An HTTP or HTTPS listener with limits on connections, pipelining and slow clients. */
export class HttpServer {
  readonly port: number;
  readonly #server: Server;
  readonly #connections: AdminConnections;

  private constructor(server: Server, connections: AdminConnections) {
    this.#connections = connections;
    this.#server = server;
    this.port = (server.address() as AddressInfo).port;
  }

  /** @throws The system's error if the address cannot be bound. */
  static async open(address: Address, options: HttpServerOptions): Promise<HttpServer> {
    const connections = new AdminConnections(options.connectionsMax, options.onEvicted);
    const listener = oneAtATime((request, response) => {
      connections.onRequest(request, response);
      options.listener(request, response);
    });
    const server = serverOf(options, listener);
    if (options.keepAliveMs !== undefined) server.keepAliveTimeout = options.keepAliveMs;
    server.on("connection", (socket) => connections.add(socket));
    await new Promise<void>((resolve, reject) => {
      server.once("error", reject);
      // Without a host, Node.js binds IPv4 and, if available, IPv6.
      server.listen(address.port, isWildcard(address.host) ? undefined : address.host, resolve);
    });
    return new HttpServer(server, connections);
  }

  get connectionCount(): number {
    return this.#connections.count;
  }

  /** Makes all clients reconnect. A request that is being processed still gets its response. */
  retireConnections(): void {
    this.#connections.retireAll();
  }

  /** Stops accepting connections, and closes all of them once no request is being processed. */
  async drain(): Promise<void> {
    this.#server.close();
    while (this.#connections.isBusy) await new Promise((resolve) => setTimeout(resolve, DRAIN_CHECK_INTERVAL_MS));
    this.#connections.closeAll();
  }

  close(): void {
    this.#server.close();
    this.#connections.closeAll();
  }
}

/**
 * Delays a pipelined request until the previous response has been sent. Node.js emits no `close` event for a response
 * that is still queued when its connection ends, so a route would never release what it holds for that response.
 */
function oneAtATime(listener: RequestListener): RequestListener {
  const queued = new WeakMap<Socket, number>();
  return (request, response) => {
    if (response.socket !== null) return listener(request, response);
    const { socket } = request;
    const count = (queued.get(socket) ?? 0) + 1;
    if (count > PIPELINED_MAX) return void socket.destroy();
    queued.set(socket, count);
    response.once("socket", () => {
      queued.set(socket, queued.get(socket)! - 1);
      if (!socket.destroyed) process.nextTick(listener, request, response);
    });
  };
}

function serverOf(
  { tls, clientAuth = "none", requestTimeoutMs }: HttpServerOptions,
  listener: RequestListener,
): Server {
  const options = { requestTimeout: requestTimeoutMs, connectionsCheckingInterval: TIMEOUT_CHECK_INTERVAL_MS };
  if (tls === undefined) return createServer(options, listener);
  let context: SecureContextOptions | undefined;
  // Node.js would reject a certificate before `isTrustedClient` has seen it.
  const clients = { requestCert: clientAuth !== "none", rejectUnauthorized: false };
  const server = createSecureServer({ ...options, ...clients, handshakeTimeout: HANDSHAKE_TIMEOUT_MS }, listener);
  const reload = (): void => {
    // Without a session id context, clients with certificates cannot resume sessions.
    if (context !== tls()) useSecureContext(server, { ...tls(), sessionIdContext: "chronik" });
    context = tls();
  };
  reload();
  // Must run before Node.js starts the handshake.
  server.prependListener("connection", reload);
  if (clientAuth === "none") return server;
  // The HTTP parser must never get the socket of a rejected client.
  const parsers = server.listeners("secureConnection");
  server.removeAllListeners("secureConnection").on("secureConnection", (socket) => {
    socket.authorized = isTrustedClient(socket, tls());
    if (socket.authorized || clientAuth === "requested") for (const parse of parsers) parse.call(server, socket);
    else rejectCertificate(socket, rawSocketOf(socket, []));
  });
  return server;
}

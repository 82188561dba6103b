import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import type { SecureContextOptions } from "node:tls";
import type { Logger } from "@chronik/broker";
import { LimitedLog } from "@chronik/broker/internal";
import { type Address, isWildcard, nodeClock } from "@chronik/common";
import { listenError } from "../adapters/tcp-servers.ts";
import { ADMIN_CONNECTIONS_MIN, AdminConnections } from "./admin-connections.ts";
import { createRouter, type Route } from "./router.ts";

export interface AdminServerOptions {
  readonly routes: readonly Route[];
  /** Enables HTTPS. Called for each connection; returning a new object reloads the certificates. */
  readonly tls?: (() => SecureContextOptions) | undefined;
  /** The bearer token for all protected routes. Without one, only loopback clients have access. */
  readonly token?: string | null;
  /** Maximum number of open connections. Default: 64. */
  readonly connectionsMax?: number;
  /** Reports connections that are closed at that limit. */
  readonly logger?: Logger;
}

const REQUEST_TIMEOUT_MS = 5000;
const TIMEOUT_CHECK_INTERVAL_MS = 1000;
const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Maximum number of pipelined requests that wait on one connection. */
const PIPELINED_MAX = 16;

/** The admin HTTP listener, for operators and orchestrators. Its routes are listed in `routes.ts`. */
export class AdminServer {
  readonly #server: Server;
  readonly #connections: AdminConnections;
  readonly port: number;

  private constructor(server: Server, connections: AdminConnections) {
    this.#connections = connections;
    this.#server = server;
    this.port = (server.address() as AddressInfo).port;
  }

  /** @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound. */
  static async open(address: Address, options: AdminServerOptions): Promise<AdminServer> {
    const { routes, token = null, connectionsMax = ADMIN_CONNECTIONS_MIN, logger } = options;
    const respond = createRouter(routes, token);
    const log = logger && new LimitedLog({ logger, clock: nodeClock, isShared: true });
    const connections = new AdminConnections(connectionsMax, (address) =>
      log?.warn(`admin connection closed: more than ${connectionsMax} connections are open`, { address }),
    );
    const listener = oneAtATime((request, response) => {
      connections.onRequest(request, response);
      respond(request, response);
    });
    const server = serverOf(options, listener);
    server.on("connection", (socket) => connections.add(socket));
    try {
      await new Promise<void>((resolve, reject) => {
        server.once("error", reject);
        // Without a host, Node.js binds IPv4 and, if available, IPv6.
        server.listen(address.port, isWildcard(address.host) ? undefined : address.host, resolve);
      });
    } catch (error) {
      throw listenError(error, address, { what: "admin listener", setting: "chronik.admin.port (--admin-port)" });
    }
    return new AdminServer(server, connections);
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

function serverOf({ tls }: AdminServerOptions, listener: RequestListener): Server {
  const options = { requestTimeout: REQUEST_TIMEOUT_MS, connectionsCheckingInterval: TIMEOUT_CHECK_INTERVAL_MS };
  if (tls === undefined) return createServer(options, listener);
  let context = tls();
  const server = createSecureServer({ ...options, ...context, handshakeTimeout: HANDSHAKE_TIMEOUT_MS }, listener);
  // Must run before Node.js starts the handshake.
  server.prependListener("connection", () => {
    if (context !== tls()) server.setSecureContext(tls());
    context = tls();
  });
  return server;
}

import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { Socket } from "node:net";
import type { SecureContextOptions } from "node:tls";
import type { Logger } from "@chronik/broker";
import { LimitedLog } from "@chronik/broker/internal";
import { type Address, isWildcard, nodeClock } from "@chronik/common";
import { listenError } from "../adapters/tcp-servers.ts";
import { ADMIN_CONNECTIONS_MIN } from "../node/open-files.ts";
import type { StartupProgress } from "../node/startup-progress.ts";
import { type Denial, denialOf } from "./admin-access.ts";
import { AdminConnections } from "./admin-connections.ts";
import { findCrossSiteProblem } from "./cross-site.ts";

/** The data and routes that the admin listener serves. */
export interface AdminSource {
  readonly progress: Pick<StartupProgress, "isReady" | "description">;
  /** Must be JSON-serializable. */
  status(): object;
  /** Additional protected routes. The first one that matches the path responds. */
  readonly more?: readonly MoreRoutes[];
  /** Additional routes that do their own authorization. */
  readonly open?: readonly MoreRoutes[];
  /** Enables HTTPS. Called for each connection; returning a new object reloads the certificates. */
  readonly tls?: (() => SecureContextOptions) | undefined;
  /** The bearer token for all protected routes. Without one, only loopback clients have access. */
  readonly token?: string | null;
  /** Maximum number of open connections. Default: 64. */
  readonly connectionsMax?: number;
  /** Reports connections that are closed at that limit. */
  readonly logger?: Logger;
}

/** Returns false, without responding, if it does not handle the path. */
export type MoreRoutes = (request: IncomingMessage, response: ServerResponse) => boolean;

const REQUEST_TIMEOUT_MS = 5000;
const TIMEOUT_CHECK_INTERVAL_MS = 1000;
const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Maximum number of pipelined requests that wait on one connection. */
const PIPELINED_MAX = 16;
const HEALTH: readonly string[] = ["/healthz", "/livez"];

/**
 * The admin HTTP listener, for operators and orchestrators:
 *
 * - `/readyz`: 200 once clients are served, otherwise 503. The body gives the startup step and reports a full disk.
 * - `/healthz`, `/livez`: 200 as long as the process responds.
 * - `/in-sync`, `/can-stop`: for rolling restarts (`restart-routes.ts`).
 * - `/status`: the node's full state as JSON. This and all other routes require authorization.
 */
export class AdminServer {
  readonly #server: Server;
  readonly #connections: AdminConnections;
  readonly port: number;

  private constructor(server: Server, connections: AdminConnections, port: number) {
    this.#connections = connections;
    this.#server = server;
    this.port = port;
  }

  /** @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound. */
  static async open(address: Address, source: AdminSource): Promise<AdminServer> {
    const { connectionsMax = ADMIN_CONNECTIONS_MIN, logger } = source;
    const log = logger && new LimitedLog({ logger, clock: nodeClock, isShared: true });
    const connections = new AdminConnections(connectionsMax, (address) =>
      log?.warn(`admin connection closed: more than ${connectionsMax} connections are open`, { address }),
    );
    const listener = oneAtATime((request, response) => {
      connections.onRequest(request, response);
      respond(request, response, source);
    });
    const server = serverOf(source, listener);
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
    const bound = server.address();
    return new AdminServer(
      server,
      connections,
      bound !== null && typeof bound === "object" ? bound.port : address.port,
    );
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

function serverOf({ tls }: AdminSource, listener: RequestListener): Server {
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

function respond(request: IncomingMessage, response: ServerResponse, source: AdminSource): void {
  const path = request.url?.split("?")[0] ?? "";
  const isReading = request.method === "GET" || request.method === "HEAD";
  if (isReading && path === "/readyz") {
    return send(response, source.progress.isReady ? 200 : 503, source.progress.description);
  }
  if (isReading && HEALTH.includes(path)) return send(response, 200, "alive");
  const token = source.token ?? null;
  // Checked before routing, so that it covers every route that can change state.
  const crossSiteProblem = isReading ? null : findCrossSiteProblem(request.headers, token !== null);
  if (crossSiteProblem !== null) return send(response, 403, crossSiteProblem);
  if (source.open?.some((route) => route(request, response))) return;
  const denial = denialOf(request, token);
  if (denial !== null) return deny(response, denial);
  if (source.more?.some((route) => route(request, response))) return;
  if (!isReading) return send(response, 405, "only GET is allowed here");
  if (path === "/status") return sendStatus(response, source);
  send(response, 404, "not found; the paths are /readyz, /healthz, /status and /metrics");
}

function deny(response: ServerResponse, { status, description }: Denial): void {
  if (status === 401) response.setHeader("www-authenticate", "Bearer");
  send(response, status, description);
}

function sendStatus(response: ServerResponse, source: AdminSource): void {
  let body: string;
  try {
    body = JSON.stringify(
      { ready: source.progress.isReady, state: source.progress.description, ...source.status() },
      null,
      2,
    );
  } catch (error) {
    return send(response, 500, `cannot read the status: ${(error as Error).message}`);
  }
  response.writeHead(200, { "content-type": "application/json" }).end(`${body}\n`);
}

export function send(response: ServerResponse, status: number, description: string): void {
  response.writeHead(status, { "content-type": "text/plain; charset=utf-8" }).end(`${description}\n`);
}

import type { SecureContextOptions } from "node:tls";
import type { Logger } from "@chronik/broker";
import { LimitedLog } from "@chronik/broker/internal";
import { type Address, nodeClock } from "@chronik/common";
import { listenError } from "../adapters/tcp-servers.ts";
import { ADMIN_CONNECTIONS_MIN } from "./admin-connections.ts";
import { HttpServer } from "./http-server.ts";
import { type AdminTokens, createRouter, type Route } from "./router.ts";

export interface AdminServerOptions extends AdminTokens {
  readonly routes: readonly Route[];
  /** The advice in a 404 response. Default: the main paths of the admin port. */
  readonly pathsHint?: string;
  /** Enables HTTPS. Called for each connection; returning a new object reloads the certificates. */
  readonly tls?: (() => SecureContextOptions) | undefined;
  /** Maximum number of open connections. Default: 64. */
  readonly connectionsMax?: number;
  /** Reports connections that are closed at that limit. */
  readonly logger?: Logger;
}

const REQUEST_TIMEOUT_MS = 5000;

/**
 * Opens the admin HTTP listener, for operators and orchestrators. Its routes are listed in `routes.ts`.
 *
 * @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound.
 */
export async function openAdminServer(address: Address, options: AdminServerOptions): Promise<HttpServer> {
  const { routes, tls, connectionsMax = ADMIN_CONNECTIONS_MIN, logger } = options;
  const listener = createRouter(routes, options, options.pathsHint);
  const log = logger && new LimitedLog({ logger, clock: nodeClock, isShared: true });
  const onEvicted = (address: string) =>
    log?.warn(`admin connection closed: more than ${connectionsMax} connections are open`, { address });
  const limits = { connectionsMax, onEvicted, requestTimeoutMs: REQUEST_TIMEOUT_MS };
  try {
    return await HttpServer.open(address, { listener, tls, ...limits });
  } catch (error) {
    throw listenError(error, address, { what: "admin listener", setting: "chronik.admin.port (--admin-port)" });
  }
}

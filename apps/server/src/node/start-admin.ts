import { Console, type NodeTimeline } from "@chronik/console/server";
import { ListenerTls } from "@chronik/security";
import { openAdminServer } from "../admin/admin-server.ts";
import type { HttpServer } from "../admin/http-server.ts";
import { type AdminFeatures, adminRoutes } from "../admin/routes.ts";
import { ADMIN_LISTENER } from "../config/access.ts";
import { type ConsoleNodeOptions, createConsoleNode } from "./console-node.ts";

export type AdminOptions = Omit<ConsoleNodeOptions, "throughput"> &
  Omit<AdminFeatures, "console" | "token"> & {
    /** Undefined if the admin listener is disabled. */
    readonly timeline: NodeTimeline | undefined;
    readonly connectionsMax: number;
  };

/**
 * Starts the console and the admin listener, or returns undefined if the listener is disabled.
 *
 * @throws ServerError if it cannot be opened.
 */
export async function startAdmin(
  lifetime: AsyncDisposableStack,
  options: AdminOptions,
): Promise<HttpServer | undefined> {
  const { config, logger, timeline, connectionsMax } = options;
  const { adminListener, access } = config;
  if (adminListener === null || timeline === undefined) return undefined;
  // The build puts the page next to the bundle.
  const files = new URL("./console/", import.meta.url);
  const console = new Console({ node: createConsoleNode({ ...options, throughput: timeline }), files, timeline });
  lifetime.defer(() => console.close());
  const security = access.adminSecurity;
  const tls =
    security === null
      ? undefined
      : await ListenerTls.open({ listener: ADMIN_LISTENER, security, logger, ignoresClientAuth: true });
  lifetime.defer(() => tls?.close());
  const { adminToken: token, generatedToken } = access;
  const routes = adminRoutes({ ...options, console: console.handlers, token: token ?? generatedToken ?? null });
  const serverOptions = {
    routes,
    token,
    generatedToken,
    onInvalidToken: options.onInvalidToken,
    tls: tls && (() => tls.rules.context),
    connectionsMax,
    logger,
  };
  return lifetime.adopt(await openAdminServer(adminListener, serverOptions), (admin) => admin.close());
}

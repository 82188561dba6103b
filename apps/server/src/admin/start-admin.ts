import type { Logger } from "@chronik/broker";
import { ListenerTls } from "@chronik/security";
import { ADMIN_LISTENER } from "../config/access.ts";
import type { NodeConfig } from "../config/node-config.ts";
import type { Lifetime } from "../node/lifetime.ts";
import { AdminServer, type AdminSource } from "./admin-server.ts";
import { type RestartSource, restartRoutes } from "./restart-routes.ts";

/**
 * Starts the admin listener, or returns undefined if it is disabled.
 *
 * @throws ServerError if it cannot be opened.
 */
export async function startAdmin(
  lifetime: Lifetime,
  options: {
    readonly config: NodeConfig;
    readonly logger: Logger;
    readonly source: Omit<AdminSource, "token" | "tls" | "logger"> & Pick<RestartSource, "progress">;
  },
): Promise<AdminServer | undefined> {
  const { config, logger, source } = options;
  const { adminListener, access } = config;
  if (adminListener === null) return undefined;
  const security = access.adminSecurity;
  const tls = await lifetime.start(
    () => (security === null ? undefined : ListenerTls.open({ listener: ADMIN_LISTENER, security, logger })),
    (opened) => opened?.close(),
  );
  const open = [restartRoutes({ ...source, logger }), ...(source.open ?? [])];
  const guarded = { ...source, open, logger, token: access.adminToken, tls: tls && (() => tls.rules.context) };
  return lifetime.start(
    () => AdminServer.open(adminListener, guarded),
    (admin) => admin.close(),
  );
}

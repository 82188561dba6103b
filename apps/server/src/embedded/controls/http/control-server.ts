import { openAdminServer } from "../../../admin/admin-server.ts";
import { drawSecret } from "../../../data-dir/secret-files.ts";
import { HOST } from "../../configs.ts";
import type { Testbed } from "../testbed.ts";
import { controlRoutes } from "./control-routes.ts";

/** Each waiting call of each test worker holds one connection. */
const CONNECTIONS_MAX = 1024;
const FIRST_NODE_ID = 1;

/**
 * Serves the control routes of embedded nodes on loopback, and returns the URL. It is independent of the nodes, so the
 * URL survives their restarts. The admin router rejects cross-site requests, as it does on an admin port.
 *
 * The controls bypass ACLs and return the clients' password, so the URL of secured nodes has a secret path.
 */
export async function serveControls(
  lifetime: AsyncDisposableStack,
  testbed: Testbed,
  { isSecured }: { readonly isSecured: boolean },
): Promise<string> {
  const base = isSecured ? `/${drawSecret()}` : "";
  const handle = controlRoutes(testbed, FIRST_NODE_ID, base);
  const routes = [{ method: "*", path: `${base}/test/*`, access: "admin", handle }] as const;
  const pathsHint = "this port serves only the test controls, at POST <controlUrl>/test/<function>";
  const server = await openAdminServer({ host: HOST, port: 0 }, { routes, pathsHint, connectionsMax: CONNECTIONS_MAX });
  lifetime.defer(() => server.close());
  return `http://${HOST}:${server.port}${base}`;
}

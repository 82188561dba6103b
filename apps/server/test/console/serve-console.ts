import { pathToFileURL } from "node:url";
import { Console } from "@chronik/console/server";
import { type ConsoleOptions, NO_RATES, threadHere } from "@chronik/console/server/testing";
import type { ListenerGuard } from "@chronik/security";
import { openAdminServer } from "../../src/admin/admin-server.ts";
import { testRoutes } from "../../src/admin/testing/test-routes.ts";
import { loadConfig } from "../../src/config/load.ts";
import type { NodeConfig } from "../../src/config/node-config.ts";
import { silentLogger } from "../../src/embedded/silent-logger.ts";
import { type ConsoleNodeOptions, createConsoleNode } from "../../src/node/console-node.ts";

export interface ServedConsoleOptions {
  readonly config: NodeConfig;
  /** By listener. */
  readonly ports: Readonly<Record<string, number>>;
  readonly broker: ConsoleNodeOptions["broker"];
  readonly guards?: readonly ListenerGuard[];
  readonly registry?: ConsoleNodeOptions["registry"] | undefined;
  /** The certificate of the client listeners, if they use TLS. */
  readonly certificate?: string | undefined;
  readonly timeline?: ConsoleOptions["timeline"] | undefined;
}

export interface ServedConsole {
  readonly url: string;
  close(): Promise<void>;
}

const NO_TIMELINE: ConsoleOptions["timeline"] = {
  between() {
    throw new Error("this test has no timeline");
  },
};

/** Serves the console API on its own admin port, without the page. Jobs run on this thread instead of a worker. */
export async function serveConsole(options: ServedConsoleOptions): Promise<ServedConsole> {
  const {
    config,
    ports,
    broker,
    guards = [],
    registry = () => undefined,
    certificate,
    timeline = NO_TIMELINE,
  } = options;
  const progress = { isReady: true, description: "ready" };
  const node = createConsoleNode({
    config,
    clusterId: "test",
    logger: silentLogger,
    progress,
    broker,
    registry,
    throughput: { rates: NO_RATES, clusterThroughput: { rates: NO_RATES, missingNodes: [] } },
    listeners: () => ({ ports: new Map(Object.entries(ports)), certificateOf: () => certificate ?? null, guards }),
  });
  const served = new Console({ node, files: pathToFileURL("/no-page/"), startThread: threadHere, timeline });
  const routes = testRoutes({ console: served.handlers });
  const admin = await openAdminServer({ host: "127.0.0.1", port: 0 }, { routes, token: config.access.adminToken });
  return {
    url: `http://127.0.0.1:${admin.port}`,
    async close() {
      admin.close();
      await served.close();
    },
  };
}

export function configOf(settings: Readonly<Record<string, string>>): NodeConfig {
  const flags = Object.entries(settings).map(([name, value]) => ({ name, value, origin: "test" }));
  return loadConfig({ file: undefined, environment: {}, overrides: [], flags, workingDir: process.cwd() }).config;
}

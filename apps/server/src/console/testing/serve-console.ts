import { pathToFileURL } from "node:url";
import { MessageChannel } from "node:worker_threads";
import { nodeClock } from "@chronik/common";
import { AdminServer } from "../../admin/admin-server.ts";
import { loadConfig } from "../../config/load.ts";
import type { NodeConfig } from "../../config/node-config.ts";
import { silentLogger } from "../../embedded/silent-logger.ts";
import { NO_RATES } from "../../timeline/counter-memory.ts";
import { Console, type ConsoleOptions } from "../console.ts";
import { ConsoleNode, type ConsoleNodeOptions } from "../console-node.ts";
import type { ThreadPort } from "../thread/console-thread.ts";
import { serveJobs } from "../thread/job-server.ts";

export interface ServedConsoleOptions {
  readonly config: NodeConfig;
  /** By listener. */
  readonly ports: Readonly<Record<string, number>>;
  readonly broker: ConsoleNodeOptions["broker"];
  /** The certificate of the client listeners, if they use TLS. */
  readonly certificate?: string | undefined;
  readonly timeline?: ConsoleOptions["timeline"];
}

export interface ServedConsole {
  readonly url: string;
  close(): Promise<void>;
}

/** Serves the console API on its own admin port, without the page. Jobs run on this thread instead of a worker. */
export async function serveConsole(options: ServedConsoleOptions): Promise<ServedConsole> {
  const { config, ports, broker, certificate, timeline } = options;
  const progress = { isReady: true, description: "ready" };
  const node = new ConsoleNode({
    config,
    clusterId: "test",
    logger: silentLogger,
    progress,
    broker,
    rates: () => NO_RATES,
    listeners: () => ({ ports: new Map(Object.entries(ports)), certificateOf: () => certificate ?? null }),
    nowMs: nodeClock.monotonicMs,
  });
  const served = new Console({ node, files: pathToFileURL("/no-page/"), startThread: threadHere, timeline });
  const open = [(...visit: Parameters<Console["handle"]>) => served.handle(...visit)];
  const source = { progress, status: () => ({}), open, token: config.access.adminToken };
  const admin = await AdminServer.open({ host: "127.0.0.1", port: 0 }, source);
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

function threadHere(): ThreadPort {
  const { port1, port2 } = new MessageChannel();
  serveJobs(port2);
  const terminate = async () => {
    port1.close();
    return 0;
  };
  return Object.assign(port1, { terminate }) as unknown as ThreadPort;
}

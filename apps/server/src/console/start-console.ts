import { nodeClock } from "@chronik/common";
import type { MoreRoutes } from "../admin/admin-server.ts";
import type { Lifetime } from "../node/lifetime.ts";
import { Console, type ConsoleOptions } from "./console.ts";
import { ConsoleNode, type ConsoleNodeOptions } from "./console-node.ts";

/** Starts the console and returns its routes, or none if the admin listener is disabled. */
export async function startConsole(
  lifetime: Lifetime,
  options: Omit<ConsoleNodeOptions, "nowMs"> & Pick<ConsoleOptions, "timeline">,
): Promise<readonly MoreRoutes[]> {
  if (options.config.adminListener === null) return [];
  const served = await lifetime.start(
    () => {
      const node = new ConsoleNode({ ...options, nowMs: nodeClock.monotonicMs });
      // The build puts the page next to the bundle.
      return new Console({ node, files: new URL("./console/", import.meta.url), timeline: options.timeline });
    },
    (console) => console.close(),
  );
  return [(request, response) => served.handle(request, response)];
}

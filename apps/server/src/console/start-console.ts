import { nodeClock } from "../adapters/node-clock.ts";
import type { MoreRoutes } from "../admin/admin-server.ts";
import type { Lifetime } from "../node/lifetime.ts";
import { Console, type ConsoleOptions } from "./console.ts";
import { ConsoleNode, type ConsoleNodeOptions } from "./console-node.ts";

/** What the node's admin port serves to browsers; nothing where it has none. */
export async function startConsole(
  lifetime: Lifetime,
  options: Omit<ConsoleNodeOptions, "nowMs"> & Pick<ConsoleOptions, "timeline">,
): Promise<readonly MoreRoutes[]> {
  if (options.config.adminListener === null) return [];
  const served = await lifetime.start(
    () => {
      const node = new ConsoleNode({ ...options, nowMs: nodeClock.monotonicMs });
      // The build puts the page beside the bundle.
      return new Console({ node, files: new URL("./console/", import.meta.url), timeline: options.timeline });
    },
    (console) => console.close(),
  );
  return [(request, response) => served.answers(request, response)];
}

import { alterConfigs } from "@chronik/kafka-protocol";
import type { Services } from "../../../requests/index.ts";
import { type Handler, handler } from "../../../requests/index.ts";
import { alterResources } from "./config-resources.ts";

/**
 * AlterConfigs (key 33).
 *
 * Behavior: replaces all configurations of each topic, group or node with one metadata log command; omitted ones
 * revert to their defaults. Otherwise like IncrementalAlterConfigs, which supersedes this API since Kafka 2.3 because
 * clients that change different configurations overwrite each other here.
 *
 * Version notes: v2 is flexible.
 */
export function alterConfigsHandler(services: Services): Handler<typeof alterConfigs> {
  return handler(alterConfigs, ({ resources, validateOnly }, _context, respond) => {
    const replacing = resources.map(({ configs, ...resource }) => ({
      ...resource,
      replace: true,
      changes: configs.map(({ name, value }) => ({ name, operation: "set" as const, value })),
    }));
    alterResources(services, { resources: replacing, validateOnly }, (responses) => respond({ responses }));
  });
}

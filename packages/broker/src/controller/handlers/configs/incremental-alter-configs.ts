import { errorCodes, incrementalAlterConfigs, type RequestOf } from "@chronik/kafka-protocol";
import { CONFIG_OPERATIONS, type ConfigChange } from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";
import { type Handler, handler } from "../../../requests/index.ts";
import { alterResources } from "./config-resources.ts";
import type { ResourceChanges } from "./resource-changes.ts";

type Resource = RequestOf<typeof incrementalAlterConfigs>["resources"][number];

/**
 * IncrementalAlterConfigs (key 44, KIP-339).
 *
 * Behavior: a topic's changes are applied atomically by one metadata log command. The response is sent when this node
 * and the partitions that it leads have applied it. An invalid result gets INVALID_CONFIG. `validateOnly` applies the
 * command to the current image and discards the result. A broker resource changes this node (KIP-226), or all nodes if
 * its name is empty; another node, a static setting or an invalid value gets INVALID_REQUEST. A group resource applies
 * to each member from its next heartbeat; an unknown name or an invalid value gets INVALID_CONFIG. A broker logger
 * resource changes this node's log level (`broker-logger.ts`).
 *
 * Version notes: v1 is flexible.
 */
export function incrementalAlterConfigsHandler(services: Services): Handler<typeof incrementalAlterConfigs> {
  return handler(incrementalAlterConfigs, ({ resources, validateOnly }, _context, respond) => {
    const unknown = resources.flatMap(({ configs }) => configs).find((config) => operationOf(config) === undefined);
    if (unknown !== undefined) {
      const errorMessage = `${unknown.name}: unknown operation ${unknown.configOperation}`;
      const reject = ({ resourceType, resourceName }: Resource) => {
        return { errorCode: errorCodes.INVALID_REQUEST, errorMessage, resourceType, resourceName };
      };
      return respond({ responses: resources.map(reject) });
    }
    const changed = resources.map(changesOf);
    alterResources(services, { resources: changed, validateOnly }, (responses) => respond({ responses }));
  });
}

function changesOf({ configs, ...resource }: Resource): ResourceChanges {
  const changes = configs.map((config) => {
    return { name: config.name, operation: operationOf(config)!, value: config.value };
  });
  return { ...resource, replace: false, changes };
}

function operationOf({ configOperation }: Resource["configs"][number]): ConfigChange["operation"] | undefined {
  return CONFIG_OPERATIONS[configOperation];
}

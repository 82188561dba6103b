import { errorCodes, listConfigResources } from "@chronik/kafka-protocol";
import { CONFIG_RESOURCE } from "../../../config/index.ts";
import { brokersOn } from "../../../metadata/index.ts";
import type { RequestContext } from "../../../ports.ts";
import type { Services } from "../../../requests/index.ts";
import { type Handler, handler } from "../../../requests/index.ts";

/**
 * ListConfigResources (key 74).
 *
 * Behavior: lists the topics, the nodes and their loggers, the client metrics subscriptions, and the groups that have
 * configurations. An empty list of types selects all; a type that Kafka cannot list is UNSUPPORTED_VERSION.
 *
 * Version notes: v0 lists only client metrics subscriptions (ListClientMetricsResources).
 */
export function listConfigResourcesHandler(services: Services): Handler<typeof listConfigResources> {
  return handler(listConfigResources, ({ resourceTypes: asked }, context, respond) => {
    const supported: readonly number[] =
      context.apiVersion === 0 ? [CONFIG_RESOURCE.clientMetrics] : Object.values(CONFIG_RESOURCE);
    const kinds = new Set(asked.length === 0 ? supported : asked);
    if ([...kinds].some((kind) => !supported.includes(kind))) {
      return respond({ errorCode: errorCodes.UNSUPPORTED_VERSION, configResources: [] });
    }
    const configResources = [...kinds].flatMap((resourceType) =>
      namesOf(services, resourceType, context).map((resourceName) => ({ resourceName, resourceType })),
    );
    respond({ errorCode: errorCodes.NONE, configResources });
  });
}

function namesOf(services: Services, kind: number, { listener }: RequestContext): string[] {
  const image = services.image();
  if (kind === CONFIG_RESOURCE.topic) return Array.from(image.topics.values(), ({ name }) => name);
  if (kind === CONFIG_RESOURCE.broker || kind === CONFIG_RESOURCE.brokerLogger) {
    return brokersOn(image, listener, { fenced: false }).map(({ nodeId }) => String(nodeId));
  }
  if (kind === CONFIG_RESOURCE.clientMetrics) return [...(image.clientMetrics?.keys() ?? [])];
  return kind === CONFIG_RESOURCE.group ? [...image.groupConfigs.keys()] : [];
}

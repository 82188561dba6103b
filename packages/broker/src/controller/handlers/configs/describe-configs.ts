import { describeConfigs, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import {
  CONFIG_RESOURCE,
  type DescribedConfig,
  describeClientMetrics,
  describeDefaultConfigs,
  describeDefaultProtection,
  describeGroupConfigs,
  describeMachine,
  describeNodeConfigs,
  describeSchemaRegistry,
  describeTopicConfigs,
  listedAsInKafka,
  type NodeConfigMap,
} from "../../../config/index.ts";
import type { CommandResult } from "../../../metadata/index.ts";
import {
  inheritsUncleanDefault,
  isProtectedByDefault,
  shownTopicConfigs,
  topicNamed,
} from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";
import { describeInChunks, type ElementOf, type Handler, handler, once } from "../../../requests/index.ts";
import { otherNode } from "./alter-node.ts";
import { describeLoggers } from "./broker-logger.ts";
import { EMPTY_GROUP_ID, EMPTY_SUBSCRIPTION, missingTopic } from "./config-resources.ts";

type Request = RequestOf<typeof describeConfigs>;
type Resource = Request["resources"][number];
type Result = ElementOf<ResponseInputOf<typeof describeConfigs>["results"]>;

/** Resources per event loop turn. A topic has dozens of configurations, a node nearly 200. */
const PER_TURN = 5;

/**
 * DescribeConfigs (key 32).
 *
 * Behavior: returns the configuration of a topic, of this node, or of a group or a client metrics subscription, which
 * do not have to exist. An empty broker name returns the dynamic cluster-wide defaults. As in Kafka, a request for
 * another node gets INVALID_REQUEST, because only that node knows its configuration. A broker logger resource returns
 * this node's log level. Other resource types have no configuration.
 *
 * Version notes: v1 adds synonyms; v3 adds types and documentation.
 */
export function describeConfigsHandler(services: Services): Handler<typeof describeConfigs> {
  return handler(describeConfigs, (request, _context, respond) => {
    const done = (results: readonly Result[]) => respond({ throttleTimeMs: 0, results });
    describeInChunks(
      once(request.resources, JSON.stringify),
      services,
      (resource) => describe(services, resource, request),
      done,
      PER_TURN,
    );
  });
}

function describe(services: Services, resource: Resource, request: Request): Result {
  const configs = lookUp(services, resource);
  const { resourceType, resourceName, configurationKeys } = resource;
  if ("error" in configs) {
    return { errorCode: configs.error, errorMessage: configs.message, resourceType, resourceName, configs: [] };
  }
  // Null requests all keys. So does an empty list, which some clients send.
  const all = configurationKeys === null || configurationKeys.length === 0;
  return {
    errorCode: errorCodes.NONE,
    errorMessage: null,
    resourceType,
    resourceName,
    configs: configs
      .filter((config) => all || configurationKeys.includes(config.name))
      .map((config) => ({
        name: config.name,
        value: config.value,
        readOnly: config.readOnly,
        configSource: config.source,
        isSensitive: config.sensitive,
        synonyms: request.includeSynonyms ? [...config.synonyms] : [],
        configType: config.type,
        documentation: request.includeDocumentation ? config.documentation : null,
      })),
  };
}

function lookUp(services: Services, resource: Resource): DescribedConfig[] | CommandResult {
  const { resourceType, resourceName } = resource;
  const { nodeId, nodeConfigs, machine } = services.config.options;
  const { dynamic } = services.config;
  if (resourceType === CONFIG_RESOURCE.topic) {
    const image = services.image();
    const topic = topicNamed(image, resourceName);
    if (topic !== undefined) {
      const overrides = shownTopicConfigs(topic, services.options);
      const configs = describeTopicConfigs(overrides, nodeConfigs, dynamic, inheritsUncleanDefault(topic));
      if (isProtectedByDefault(topic) && !topic.configs.has(DELETION_PROTECTION)) {
        configs.push(describeDefaultProtection());
      }
      return configs;
    }
    return missingTopic(resourceName);
  }
  if (resourceType === CONFIG_RESOURCE.broker) {
    if (resourceName === String(nodeId)) {
      const configs = listedAsInKafka(describeNodeConfigs(withCurrentDefaults(services), dynamic));
      if (machine !== undefined) configs.push(describeMachine(machine));
      const registryUrl = services.options.schemaRegistryUrl?.();
      return registryUrl ? [...configs, describeSchemaRegistry(registryUrl)] : configs;
    }
    if (resourceName === "") return describeDefaultConfigs(dynamic);
    return otherNode(nodeId, resourceName);
  }
  if (resourceType === CONFIG_RESOURCE.brokerLogger) return describeLoggers(services, resourceName);
  if (resourceType === CONFIG_RESOURCE.group) {
    if (resourceName === "") return { error: errorCodes.INVALID_REQUEST, message: EMPTY_GROUP_ID };
    const overrides = services.image().groupConfigs.get(resourceName)?.configs ?? new Map();
    return describeGroupConfigs(overrides, nodeConfigs, dynamic);
  }
  if (resourceType === CONFIG_RESOURCE.clientMetrics) {
    if (resourceName === "") return { error: errorCodes.INVALID_REQUEST, message: EMPTY_SUBSCRIPTION };
    return describeClientMetrics(services.image().clientMetrics?.get(resourceName));
  }
  return { error: errorCodes.INVALID_REQUEST, message: `resources of type ${resourceType} have no configuration` };
}

/** The default replication factor depends on the current number of nodes. */
function withCurrentDefaults({ config: { options }, topics }: Services): NodeConfigMap {
  const name = "default.replication.factor";
  if (options.nodeConfigs.has(name)) return options.nodeConfigs;
  const value = String(topics.replicationFactorDefault);
  return new Map(options.nodeConfigs).set(name, { value, source: "default" });
}

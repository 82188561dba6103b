import {
  foreignNodeConfig,
  isGroupConfigName,
  isNodeConfigName,
  isTopicConfigName,
  NODE_CONFIG_SYNONYMS,
  prefixedConfig,
} from "@chronik/broker/internal";
import { commandsOf, inlineCode, type Page } from "./markdown.ts";

const FILES =
  /\.(m?ts|m?js|md|json|properties|pem|xml|py|ya?ml|html)$|^(ages\.next|checkpoint\.copy|journal\.durable)$/;

/** Names that look like node or topic settings but are client or Connect settings, features, metrics or quotas. */
const OTHERS = new Set([
  "SCRAM-SHA-256",
  "auto.offset.reset",
  "auto.register.schemas",
  "basic.auth.user.info",
  "bearer.auth.token",
  "bootstrap.servers",
  "chronik.feature.level",
  "client.id",
  "client.rack",
  "connection_creation_rate",
  "consumer_byte_rate",
  "controller_mutation_rate",
  "default.api.timeout.ms",
  "exactly.once.source.support",
  "exactly.once.support",
  "fetch.min.bytes",
  "group.protocol",
  "group.remote.assignor",
  "isolation.level",
  "normalize.schemas",
  "offsets.storage.topic",
  "producer_byte_rate",
  "replication.policy.class",
  "request_percentage",
  "sasl.mechanism",
  "schema.registry.url",
  "security.protocol",
  "service.instance.id",
  "service.name",
  "service.namespace",
  "spring.kafka.producer.properties.transaction.timeout.ms",
  "transaction.timeout.ms",
  "transaction.version",
  "transactional.id",
  "use.latest.version",
]);

/** Not one configuration of Kafka's, but topics for the start. */
const TOPICS_VARIABLE = "create.topics";

/** A sentence for each configuration that no node, topic or group has. */
export function unknownConfigurations(page: Page): string[] {
  const alone = inlineCode(page).flatMap((code) => /^([a-z][a-z0-9]*(?:\.[a-z0-9]+)+)(?:=.*)?$/.exec(code)?.[1] ?? []);
  const given = commandsOf(page).flatMap((words) =>
    words.flatMap((word, index) =>
      /^--(override|config|add-config|delete-config)$/.test(words[index - 1] ?? "")
        ? word.replace(/^["']/, "").split("=")[0]!
        : [],
    ),
  );
  const variables = inlineCode(page)
    .flatMap((code) => /^KAFKA_([A-Z_]+)=\S*$/.exec(code)?.[1] ?? [])
    .map((name) => name.toLowerCase().replaceAll("_", "."));
  // `--override name=value` and `--config <file>` have placeholders that show the syntax.
  const names = [...alone, ...given, ...variables].filter(
    (name) => !/^name$|^</.test(name) && name !== TOPICS_VARIABLE,
  );
  return names.filter((name) => !FILES.test(name) && !isKnown(name)).map((name) => `there is no configuration ${name}`);
}

function isKnown(name: string): boolean {
  return (
    isNodeConfigName(name) ||
    isTopicConfigName(name) ||
    isGroupConfigName(name) ||
    NODE_CONFIG_SYNONYMS.has(name) ||
    foreignNodeConfig(name) !== undefined ||
    prefixedConfig(name) !== undefined ||
    OTHERS.has(name)
  );
}

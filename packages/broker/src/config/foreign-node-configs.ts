import { isNodeConfigName } from "./node-configs.ts";

/**
 * Classifies an Apache Kafka node configuration that is not in `NODE_CONFIGS`. A harmless one is kept, one that
 * requests a missing feature is ignored with a warning, and one is rejected as unsupported if ignoring it would break a
 * guarantee.
 */
export type ForeignConfig =
  | { readonly kind: "unsupported"; readonly reason: string }
  | { readonly kind: "ignored"; readonly reason: string }
  /** Accepted without a warning. */
  | { readonly kind: "kept"; readonly reason: string };

type Classification = readonly [kind: ForeignConfig["kind"], reason: string];

const OPENSSL = "Chronik uses the TLS implementation of Node.js (OpenSSL)";
const NO_ZOOKEEPER = "Chronik does not use ZooKeeper (several nodes find each other through controller.quorum.voters)";
const NO_CLASSES = "Java classes cannot be loaded";
const TIER_TUNING = "tiered storage needs only remote.storage.url";
const NO_METRICS = "Chronik has no JMX metrics";
const DYNAMIC_ONLY = "it is a dynamic configuration; set it with chronik configs set";
const SHARE_TUNING = "share groups need no such tuning";
const CLIENT_RETRIES = "the client retries automatically";
const FORMER = "Apache Kafka removed it in version 4";

const NAMES: ReadonlyMap<string, Classification> = new Map<string, Classification>([
  ["add.partitions.to.txn.retry.backoff.max.ms", ["kept", CLIENT_RETRIES]],
  ["add.partitions.to.txn.retry.backoff.ms", ["kept", CLIENT_RETRIES]],
  ["advertised.host.name", ["ignored", "use advertised.listeners instead"]],
  ["advertised.port", ["ignored", "use advertised.listeners instead"]],
  ["alter.config.policy.class.name", ["unsupported", NO_CLASSES]],
  ["client.quota.callback.class", ["unsupported", NO_CLASSES]],
  ["cluster.await.replicas", ["ignored", DYNAMIC_ONLY]],
  ["cluster.expected.size", ["ignored", DYNAMIC_ONLY]],
  ["cluster.superseded", ["unsupported", DYNAMIC_ONLY]],
  ["config.providers", ["unsupported", "values are used literally"]],
  ["cordoned.log.dirs", ["unsupported", DYNAMIC_ONLY]],
  ["create.topic.policy.class.name", ["unsupported", NO_CLASSES]],
  ["deletion.protection.enable", ["unsupported", "it protects one topic; set it with chronik topics alter"]],
  ["feature.level.hold", ["unsupported", "a hold applies to the whole cluster; run chronik features hold"]],
  ["follower.fetch.last.tiered.offset.enable", ["kept", TIER_TUNING]],
  ["follower.replication.throttled.rate", ["ignored", DYNAMIC_ONLY]],
  ["group.consumer.assignment.interval.ms", ["kept", "assignments are computed without delay"]],
  ["group.consumer.assignor.offload.enable", ["kept", "assignments are computed on the event loop"]],
  ["group.consumer.regex.refresh.interval.ms", ["kept", "patterns are matched again when topics or ACLs change"]],
  ["host.name", ["ignored", "use listeners instead"]],
  ["kafka.metrics.reporters", ["ignored", NO_METRICS]],
  ["leader.replication.throttled.rate", ["ignored", DYNAMIC_ONLY]],
  ["log.initial.task.delay.ms", ["kept", "the log cleaner and retention start when the node is ready"]],
  ["metadata.log.dir", ["ignored", "the metadata log is stored in the data directory"]],
  ["metric.reporters", ["ignored", NO_METRICS]],
  ["port", ["ignored", "use listeners instead"]],
  ["principal.builder.class", ["unsupported", NO_CLASSES]],
  ["remote.log.storage.system.enable", ["ignored", TIER_TUNING]],
  ["replica.alter.log.dirs.io.max.bytes.per.second", ["kept", "a node has one data directory"]],
  ["sasl.client.callback.handler.class", ["unsupported", NO_CLASSES]],
  ["sasl.login.callback.handler.class", ["unsupported", NO_CLASSES]],
  ["sasl.login.class", ["unsupported", NO_CLASSES]],
  ["sasl.oauthbearer.jwt.retriever.class", ["unsupported", NO_CLASSES]],
  ["sasl.oauthbearer.jwt.validator.class", ["unsupported", NO_CLASSES]],
  ["security.providers", ["unsupported", NO_CLASSES]],
  ["server.max.startup.time.ms", ["kept", "startup has no time limit"]],
  ["ssl.engine.factory.class", ["unsupported", NO_CLASSES]],
  ["ssl.keymanager.algorithm", ["kept", OPENSSL]],
  ["ssl.provider", ["ignored", OPENSSL]],
  ["ssl.secure.random.implementation", ["kept", OPENSSL]],
  ["ssl.trustmanager.algorithm", ["kept", OPENSSL]],
  ["transaction.partition.verification.enable", ["kept", "transactional writes are always verified"]],
  ["transaction.two.phase.commit.enable", ["ignored", "two-phase commit with external systems is not supported"]],
  ["unclean.leader.election.interval.ms", ["kept", "unclean elections are held as soon as they are possible"]],
  ["unstable.api.versions.enable", ["kept", "there are no unstable versions"]],
  ["unstable.feature.versions.enable", ["kept", "there are no unstable versions"]],
  ...[
    "broker.id.generation.enable",
    "control.plane.listener.name",
    "controlled.shutdown.max.retries",
    "controlled.shutdown.retry.backoff.ms",
    "inter.broker.protocol.version",
    "leader.imbalance.per.broker.percentage",
    "log.message.downconversion.enable",
    "log.message.format.version",
    "log.message.timestamp.difference.max.ms",
    "offsets.commit.required.acks",
    "reserved.broker.max.id",
  ].map((name): [string, Classification] => [name, ["ignored", FORMER]]),
]);

/** Unsupported feature areas, by name prefix. */
const FAMILIES: readonly (readonly [prefix: string, classification: Classification])[] = [
  ["controller.performance.", ["kept", "controller performance is not sampled"]],
  ["errors.deadletterqueue.", ["kept", "dead letters are configured per group and topic"]],
  ["group.share.", ["kept", SHARE_TUNING]],
  ["group.streams.", ["kept", "streams groups are not supported"]],
  ["internal.", ["kept", "only Kafka's own tests set it"]],
  ["password.encoder.", ["ignored", FORMER]],
  ["remote.fetch.max.", ["kept", TIER_TUNING]],
  ["remote.list.", ["kept", TIER_TUNING]],
  ["remote.log.", ["kept", TIER_TUNING]],
  ["sasl.kerberos.", ["ignored", "Kerberos (GSSAPI) authentication is not supported"]],
  ["share.coordinator.", ["kept", SHARE_TUNING]],
  ["zookeeper.", ["unsupported", NO_ZOOKEEPER]],
];

/** Kafka's defaults for ignored or unsupported configurations, except those that are empty or numeric. */
const DEFAULTS: ReadonlyMap<string, string> = new Map([
  ["metric.reporters", "org.apache.kafka.common.metrics.JmxReporter"],
  ["principal.builder.class", "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder"],
  ["remote.log.storage.system.enable", "false"],
  ["sasl.kerberos.kinit.cmd", "/usr/bin/kinit"],
  ["sasl.kerberos.principal.to.local.rules", "DEFAULT"],
  ["sasl.oauthbearer.jwt.retriever.class", "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever"],
  ["sasl.oauthbearer.jwt.validator.class", "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator"],
  ["transaction.two.phase.commit.enable", "false"],
]);

const OAUTHBEARER_PACKAGE = "org.apache.kafka.common.security.oauthbearer.";

/** Kafka's own OAUTHBEARER classes. They obtain the broker's own token, or verify tokens as Chronik does. */
const OAUTHBEARER_CLASSES: ReadonlyMap<string, readonly string[]> = new Map([
  ["sasl.client.callback.handler.class", ["internals.OAuthBearerSaslClientCallbackHandler"]],
  [
    "sasl.login.callback.handler.class",
    [
      "OAuthBearerLoginCallbackHandler",
      "secured.OAuthBearerLoginCallbackHandler",
      "internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler",
    ],
  ],
  ["sasl.login.class", ["internals.OAuthBearerRefreshingLogin"]],
  [
    "sasl.oauthbearer.jwt.retriever.class",
    ["ClientCredentialsJwtRetriever", "FileJwtRetriever", "JwtBearerJwtRetriever"],
  ],
  ["sasl.oauthbearer.jwt.validator.class", ["BrokerJwtValidator"]],
]);

/**
 * Classifies a Kafka configuration that Chronik does not implement. Returns undefined for any other name.
 *
 * @param value The configured value. Kafka's default requests no feature, so it is always kept. If omitted, a
 * non-default value is assumed.
 */
export function foreignNodeConfig(name: string, value?: string): ForeignConfig | undefined {
  if (isNodeConfigName(name)) return undefined;
  const ofOneListener = /^listener\.name\..+?\.((?:ssl|sasl|principal)\..+)$/.exec(name)?.[1];
  if (ofOneListener !== undefined) return foreignNodeConfig(ofOneListener, value);
  const classification = NAMES.get(name) ?? FAMILIES.find(([prefix]) => name.startsWith(prefix))?.[1];
  if (classification === undefined) return undefined;
  const [kind, reason] = classification;
  if (kind !== "kept" && value !== undefined && isDefault(name, value)) {
    return { kind: "kept", reason: "it is Kafka's default" };
  }
  if (OAUTHBEARER_CLASSES.get(name)?.some((each) => value?.trim() === `${OAUTHBEARER_PACKAGE}${each}`)) {
    return { kind: "kept", reason: "OAUTHBEARER is built in, and a node does not fetch tokens for itself" };
  }
  return { kind, reason };
}

/**
 * Returns whether the value is empty or matches {@link DEFAULTS}. Numeric security settings such as timeouts also
 * count, because they enable nothing on their own.
 */
function isDefault(name: string, value: string): boolean {
  const given = value.trim().toLowerCase();
  if (given === "" || given === DEFAULTS.get(name)?.toLowerCase()) return true;
  return /^(sasl|ssl|delegation)\./.test(name) && /^\d+(\.\d+)?$/.test(given);
}

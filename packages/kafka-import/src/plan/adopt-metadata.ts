import {
  GROUP_CONFIGS,
  isGroupConfigName,
  isTopicConfigName,
  LEADER_EPOCH_GAP,
  TOPIC_CONFIGS,
} from "@chronik/broker/internal";
import { AdoptedMetadata, type AdoptingNode, type DroppedConfig } from "@chronik/broker/recovery";
import { counted } from "@chronik/common";
import { ImportRejectedError } from "../import-rejected-error.ts";
import { OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from "../source/coordinator-logs.ts";
import { ALL_BROKERS, type KafkaMetadata } from "../source/kafka-metadata.ts";
import type { KafkaSource, SourceTopic } from "../source/kafka-source.ts";
import { listed } from "../text.ts";
import { adoptSize, findMinIsr, MIN_ISR } from "./adopt-redundancy.ts";
import { CLEANUP_CONFIGS } from "./broker-defaults.ts";
import type { Loss } from "./losses.ts";
import { type ChosenConfigs, chooseTopicConfigs, type SuppliedConfigs } from "./topic-configs.ts";

/** The result of converting a Kafka cluster's metadata. */
export interface AdoptedCluster {
  readonly metadata: AdoptedMetadata;
  readonly taken: readonly string[];
  /** Notes on what behaves differently or has no effect in Chronik. */
  readonly differing: readonly string[];
  /** Notes on what is not imported. */
  readonly left: readonly string[];
  /** What is not imported although records or access depend on it. */
  readonly losses: readonly Loss[];
  /** By topic name. Internal topics appear only if they have a minimum ISR. */
  readonly topicConfigs: ReadonlyMap<string, ChosenConfigs>;
}

const NONE: ReadonlyMap<string, string> = new Map();
/** Without its own value for one of these, a topic could delete records sooner or keep fewer copies. */
const RECORD_GUARDS: readonly string[] = [...CLEANUP_CONFIGS, MIN_ISR];
/** Without its dynamic value, such a setting returns to that of the file, which may admit former users and CAs. */
const ACCESS_SETTING =
  /(^|\.)(sasl\.|ssl\.truststore\.|ssl\.client\.auth$|listeners$|listener\.security\.protocol\.map$)/;
const MOVE_TO_FILE = "Move Kafka's dynamic security settings to server.properties";
const INTERNAL_TOPICS = [OFFSETS_TOPIC, TRANSACTIONS_TOPIC, SHARE_STATE_TOPIC];

/**
 * Converts Kafka's metadata and notes every difference.
 *
 * @throws ImportRejectedError if a topic cannot be created.
 */
export function adoptMetadata(source: KafkaSource, node: AdoptingNode, supplied: SuppliedConfigs): AdoptedCluster {
  const metadata = new AdoptedMetadata(node);
  const notes: Notes = { taken: [], differing: [], left: [], losses: [] };
  if (source.metadata !== null) {
    metadata.beginProducerIdsAt(source.metadata.nextProducerId);
    adoptNodeConfigs(source.metadata, { metadata, nodeId: node.nodeId }, notes);
    adoptGroupConfigs(source.metadata, metadata, notes);
    adoptAccess(source.metadata, metadata, notes);
    noteUnsupported(source.metadata, notes);
  }
  // Internal topics get their configurations from their coordinators, except for the minimum ISR.
  const names = source.topics.map(({ name }) => name).filter((name) => !INTERNAL_TOPICS.includes(name));
  const topicConfigs = new Map(names.map((name) => [name, chooseTopicConfigs(name, source.metadata, supplied)]));
  for (const topic of source.topics) {
    const minIsr = findMinIsr(topic, source, supplied);
    const chosen = topicConfigs.get(topic.name) ?? { configs: NONE, inherited: NONE, protective: NONE };
    const { configs, inherited } = chosen;
    if (minIsr === undefined || minIsr.isImported || minIsr.value === "1" || configs.has(MIN_ISR)) continue;
    const withMinIsr = (others: ReadonlyMap<string, string>) => new Map(others).set(MIN_ISR, minIsr.value);
    topicConfigs.set(topic.name, { ...chosen, configs: withMinIsr(configs), inherited: withMinIsr(inherited) });
  }
  adoptTopics(source.topics, { metadata, topicConfigs }, notes);
  notes.differing.push(...adoptSize(source, metadata, supplied));
  const absent = [...supplied.described.keys()].filter(
    (name) => !topicConfigs.has(name) && !INTERNAL_TOPICS.includes(name),
  );
  if (absent.length > 0) notes.left.push(`configurations of topics that are not imported: ${listed(absent)}`);
  return { metadata, topicConfigs, ...notes };
}

type Notes = Readonly<Record<"taken" | "differing" | "left", string[]>> & { readonly losses: Loss[] };

/** Notes something that cannot be imported. It is a loss if there is a remedy that the operator has to apply. */
function omit(notes: Notes, what: string, remedy: string | null): void {
  if (remedy === null) notes.left.push(what);
  else notes.losses.push({ problem: `OMITTED: ${what}`, remedy });
}

interface TopicSetting {
  readonly topic: string;
  readonly name: string;
  readonly value: string;
}

function adoptTopics(
  topics: readonly SourceTopic[],
  { metadata, topicConfigs }: Pick<AdoptedCluster, "metadata" | "topicConfigs">,
  notes: Notes,
): void {
  const dropped: (DroppedConfig & { readonly topic: string })[] = [];
  const set: TopicSetting[] = [];
  for (const topic of topics) {
    const { name, topicId, replicationFactor } = topic;
    const configs = topicConfigs.get(name)?.configs ?? new Map<string, string>();
    // Clients and transaction markers may know later epochs than these directories do.
    const leaderEpochs = topic.partitions.map(({ leaderEpoch }) => leaderEpoch + LEADER_EPOCH_GAP);
    const made = metadata.addTopic({ topicId, name, leaderEpochs, replicationFactor, configs });
    if ("refusal" in made) {
      throw new ImportRejectedError(`cannot import topic ${name}: ${made.refusal}. Exclude it with --without ${name}`);
    }
    dropped.push(...made.dropped.map((config) => ({ ...config, topic: name })));
    set.push(...Array.from(configs, ([config, value]) => ({ topic: name, name: config, value })));
  }
  for (const [reason, configs] of Map.groupBy(dropped, (config) => config.reason)) {
    const guardsRecords = configs.some(({ name }) => RECORD_GUARDS.includes(name));
    omit(notes, `${named(configs)}: ${reason}`, guardsRecords ? "Correct the topic's configuration in Kafka" : null);
  }
  const lost = new Set(dropped.map(({ topic, name }) => `${topic} ${name}`));
  noteDifferences(
    set.filter(({ topic, name }) => !lost.has(`${topic} ${name}`)),
    notes,
  );
}

/** Notes settings that have no effect or a different effect. */
function noteDifferences(set: readonly TopicSetting[], notes: Notes): void {
  for (const [name, configs] of Map.groupBy(set, (config) => config.name)) {
    const definition = isTopicConfigName(name) ? TOPIC_CONFIGS[name] : undefined;
    if (definition !== undefined && "kept" in definition && definition.kept) {
      notes.differing.push(`${name} (${topicsIn(configs)}): ${definition.doc}`);
    }
    const early =
      name === "flush.messages" ? configs.filter(({ value }) => Number(value) > 1 && Number(value) < 2 ** 53) : [];
    if (early.length > 0) {
      notes.differing.push(
        `flush.messages (${topicsIn(early)}): up to this many records may be acknowledged before they are on ` +
          "disk, and lost in a crash; remove the setting to lose none",
      );
    }
  }
}

function adoptNodeConfigs(
  kafka: KafkaMetadata,
  { metadata, nodeId }: { readonly metadata: AdoptedMetadata; readonly nodeId: number },
  notes: Notes,
): void {
  let count = 0;
  for (const broker of kafka.configured("broker")) {
    const whose = broker === ALL_BROKERS ? "all" : "this";
    const owner = broker === ALL_BROKERS ? "all brokers" : `broker ${broker}`;
    for (const [name, value] of kafka.configsOf("broker", broker)) {
      const isElsewhere = whose === "this" && broker !== String(nodeId);
      const reason = isElsewhere ? `this node's id is ${nodeId}` : metadata.setNodeConfig(whose, name, value);
      if (reason === null) count++;
      else omit(notes, `${name} of ${owner}: ${reason}`, ACCESS_SETTING.test(name) ? MOVE_TO_FILE : null);
    }
  }
  if (count > 0) notes.taken.push(counted(count, "broker configuration"));
}

function adoptGroupConfigs(kafka: KafkaMetadata, metadata: AdoptedMetadata, notes: Notes): void {
  const taken: { readonly groupId: string; readonly name: string }[] = [];
  for (const groupId of kafka.configured("group")) {
    for (const [name, value] of kafka.configsOf("group", groupId)) {
      const reason = metadata.setGroupConfig(groupId, name, value);
      if (reason === null) taken.push({ groupId, name });
      else notes.left.push(`${name} of group ${groupId}: ${reason}`);
    }
  }
  if (taken.length > 0) notes.taken.push(counted(taken.length, "group configuration"));
  for (const [name, configs] of Map.groupBy(taken, (config) => config.name)) {
    if (!isGroupConfigName(name) || !GROUP_CONFIGS[name].kept) continue;
    notes.differing.push(`${name} (${listed(configs.map(({ groupId }) => groupId))}): ${GROUP_CONFIGS[name].doc}`);
  }
}

function adoptAccess(kafka: KafkaMetadata, metadata: AdoptedMetadata, notes: Notes): void {
  const take = <Item>(items: Iterable<Item>, what: string, add: (item: Item) => string | null): number => {
    let count = 0;
    for (const item of items) {
      const reason = add(item);
      if (reason === null) count++;
      else omit(notes, `one ${what}: ${reason}`, `Replace or delete that ${what} in Kafka`);
    }
    if (count > 0) notes.taken.push(counted(count, what));
    return count;
  };
  const acls = take(kafka.acls.values(), "ACL", (acl) => metadata.addAcl(acl));
  if (acls > 0)
    notes.differing.push(
      "the ACLs are enforced, so start the node with Kafka's super.users and allow.everyone.if.no.acl.found",
    );
  take(kafka.scramCredentials.values(), "SCRAM credential", ({ mechanism, name, ...credential }) =>
    metadata.addScramCredential(mechanism, name, credential),
  );
  take(kafka.quotas.values(), "quota", ({ entity, key, value }) => metadata.addQuota(entity, key, value));
}

function noteUnsupported(kafka: KafkaMetadata, notes: Notes): void {
  const tokens = kafka.delegationTokens.size;
  if (tokens > 0) {
    const remedy = "Expire Kafka's delegation tokens";
    omit(notes, `${counted(tokens, "delegation token")}: clients must request new ones`, remedy);
  }
  const metrics = kafka.configured("clientMetrics");
  if (metrics.length > 0)
    notes.left.push(`client metrics subscriptions (${listed(metrics)}): Chronik does not collect client metrics`);
}

function named(configs: readonly (DroppedConfig & { readonly topic: string })[]): string {
  const settings = [...new Set(configs.map(({ name, value }) => `${name}=${value}`))];
  return `${listed(settings)} (${topicsIn(configs)})`;
}

function topicsIn(configs: readonly { readonly topic: string }[]): string {
  return listed([...new Set(configs.map(({ topic }) => topic))]);
}

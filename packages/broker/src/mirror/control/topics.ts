/** Plans the creation of the mirror topics, and the changes that keep them like their sources. */
import { errorCodes, type MetadataResponse, ZERO_UUID } from "@chronik/kafka-protocol";
import { RECORD_TOPIC_CONFIGS, SCHEDULE_SOURCE } from "@chronik/kafka-protocol/internal";
import { mapTasks, type Task } from "@chronik/wal/internal";
import {
  isCoordinatorTopic,
  isProtected,
  type MetadataCommand,
  mirroredConfigNames,
  SCHEMAS_TOPIC,
  topicNamed,
  validateTopicConfigs,
  validateTopicName,
} from "../../metadata/index.ts";
import { attempt, errorName, MirrorError } from "../error.ts";
import { followedTopics, isSelected, type MirrorSettings, type MirrorTopic, promotedTopics } from "../settings.ts";
import { type DescribedConfigs, isScheduleTopic, readConfigs } from "../source/configs.ts";
import type { SourceTopic } from "../source/offsets.ts";
import { type ControlContext, listOf, type Problem } from "./context.ts";
import { findIdConflict, registryTopicCommand } from "./schemas.ts";

/** The value of `configSource` for a topic's own configuration. */
const TOPIC_OVERRIDE = 1;
/** They determine how soon retention and compaction act. Their defaults suit the source's disks, and are not copied. */
const SEGMENT_CONFIGS = ["segment.bytes", "segment.ms"];
const MIN_IN_SYNC = "min.insync.replicas";

type Config = { readonly name: string; readonly value: string };

export interface PlannedTopic {
  readonly source: SourceTopic & { readonly name: string };
  /** Null if the mirror topic is up to date. */
  readonly command: MetadataCommand | null;
}

export interface TopicsPlan {
  readonly topics: readonly PlannedTopic[];
  /** Stops the topics whose sources were deleted. */
  readonly deletions: readonly MetadataCommand[];
  readonly problems: readonly Problem[];
  readonly notes: readonly string[];
}

export function* planTopics(
  context: ControlContext,
  settings: MirrorSettings,
  source: MetadataResponse,
  forgotten: readonly string[],
): Task<TopicsPlan> {
  const image = context.services.image();
  const promoted = new Set(promotedTopics(image).keys()).difference(new Set(forgotten));
  const problems: Problem[] = [];
  const wanted = source.topics.filter((topic): topic is PlannedTopic["source"] => {
    const { name, topicId, isInternal, partitions } = topic;
    if (name === null || isInternal || isCoordinatorTopic(name) || partitions.length === 0) return false;
    const local = topicNamed(image, name);
    if (local?.mirror !== undefined) return local.mirror.sourceTopicId === topicId && !("stopReason" in local.mirror);
    return !promoted.has(name) && isSelected(settings, name);
  });
  wanted.sort((one, other) => (one.name < other.name ? -1 : 1));
  const described = yield* readConfigs(
    context.client,
    wanted.map(({ name }) => name),
  );
  const topics: PlannedTopic[] = [];
  const schedules: string[] = [];
  const uncopied = new Map<string, string[]>();
  for (const topic of wanted) {
    const { name } = topic;
    const configs = described.get(name);
    if (isScheduleTopic(configs)) {
      schedules.push(name);
      continue;
    }
    const planned = planTopic(context, settings, topic, configs);
    if (typeof planned === "string") problems.push({ topic: name, message: planned });
    else for (const config of planned.uncopied) uncopied.getOrInsert(config, []).push(name);
    // The records of an existing mirror topic are copied even if its configuration is not.
    const command = typeof planned === "string" ? null : planned.command;
    if (command !== null || topicNamed(image, name)?.mirror !== undefined) topics.push({ source: topic, command });
  }
  const notes = Array.from(uncopied, ([config, names]) => `the setting ${config} is not copied: ${listOf(names)}`);
  if (schedules.length > 0)
    notes.push(`schedule topics are not copied, since their jobs would run twice: ${listOf(schedules)}`);
  const present = new Set(source.topics.map(({ topicId }) => topicId));
  const missing = followedTopics(image).filter(({ mirror }) => !present.has(mirror.sourceTopicId));
  return { topics, deletions: yield* confirmDeletions(context, missing), problems, notes };
}

/** Returns the command and the names of the topic's own settings that are left out, or else why it cannot be copied. */
function planTopic(
  { services }: ControlContext,
  settings: MirrorSettings,
  { name, topicId: sourceTopicId, partitions }: PlannedTopic["source"],
  described: DescribedConfigs | undefined,
): { readonly command: MetadataCommand | null; readonly uncopied: readonly string[] } | string {
  const image = services.image();
  const local = topicNamed(image, name);
  const exclude = name === SCHEMAS_TOPIC ? "pass --skip schemas" : "leave it out with --exclude";
  if (local !== undefined && local.mirror === undefined) {
    const conflict = name === SCHEMAS_TOPIC ? ", and its schema ids would conflict with the source's" : "";
    return `topic ${name} already exists in this cluster${conflict}; delete it here if you need none of its records, or ${exclude}`;
  }
  const idConflict = local === undefined && name === SCHEMAS_TOPIC ? findIdConflict(image, settings) : null;
  if (idConflict !== null) return idConflict;
  if (sourceTopicId === ZERO_UUID) {
    return { command: local === undefined ? registryTopicCommand(services) : null, uncopied: [] };
  }
  if (described?.errorCode !== errorCodes.NONE) {
    const cause = errorName(described?.errorCode ?? errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    return `cannot read the settings of topic ${name} (${cause}); grant DescribeConfigs on it at the source, or ${exclude}`;
  }
  const { keepsRecords } = settings;
  const partitionCount = partitions.length;
  const request = { name, partitionCount, replicationFactor: -1, assignments: null };
  const values = described.configs.flatMap(({ name, value, configSource }) => {
    return value === null ? [] : { name, value, isOwn: configSource === TOPIC_OVERRIDE };
  });
  const { replicationFactor } = services.topics.command({ ...request, configs: [] });
  const isCopied = ({ name, value, isOwn }: (typeof values)[number]) => {
    if (RECORD_TOPIC_CONFIGS.includes(name)) return true;
    if (name !== MIN_IN_SYNC) return isOwn && SEGMENT_CONFIGS.includes(name);
    // It is copied only if it makes the topic safer and leaves it writable.
    const replicas = Math.min(replicationFactor, image.nodes.size);
    return Number(value) > services.config.topicDefaults.minInsyncReplicas && Number(value) <= replicas;
  };
  const configs: Config[] = values.filter(isCopied).map(({ name, value }) => ({ name, value }));
  const uncopied = values
    .filter((each) => each.isOwn && !isCopied(each) && each.name !== SCHEDULE_SOURCE)
    .map(({ name }) => name);
  const unsupported = validateTopicName(name) ?? validateTopicConfigs(configs, image.featureLevel);
  if (unsupported !== null)
    return `topic ${name} is not supported: ${unsupported}; change it at the source, or ${exclude}`;
  if (local === undefined) {
    const mirror = { sourceTopicId, ...(keepsRecords && { keepsRecords }), positions: new Map() };
    return { command: { ...services.topics.command({ ...request, configs }), mirror }, uncopied };
  }
  const followed = mirroredConfigNames(keepsRecords || isProtected(local));
  const changed = configs.filter(({ name, value }) => followed.includes(name) && local.configs.get(name) !== value);
  const isSame = changed.length === 0 && partitionCount <= local.partitions.length;
  if (isSame && keepsRecords === (local.mirror!.keepsRecords ?? false)) return { command: null, uncopied };
  const { assignments: _, ...growth } = services.topics.growth({
    topicId: local.topicId,
    partitionCount,
    assignments: null,
  });
  return { command: { ...growth, kind: "updateMirrorTopic", configs: changed, keepsRecords }, uncopied };
}

/**
 * One broker may lag behind, or hide a topic that the mirror may no longer describe, so all must confirm a deletion.
 */
function* confirmDeletions({ client }: ControlContext, missing: readonly MirrorTopic[]): Task<MetadataCommand[]> {
  if (missing.length === 0) return [];
  const names = missing.map(({ name }) => name);
  const views = yield* attempt(mapTasks(client.brokerIds, 8, (broker) => client.describeOn(broker, names)));
  if (views instanceof MirrorError || views.some(({ mayBeOutdated }) => mayBeOutdated)) return [];
  const found = Map.groupBy(
    views.flatMap(({ topics }) => topics),
    ({ name }) => name,
  );
  const topicIds = missing.flatMap(({ name, topicId, mirror }) => {
    const isGone = (topic: SourceTopic) =>
      topic.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION ||
      (topic.errorCode === errorCodes.NONE && topic.topicId !== mirror.sourceTopicId);
    return found.get(name)?.every(isGone) ? topicId : [];
  });
  const reason = "the topic was deleted at the source, or deleted and created again";
  return topicIds.length === 0 ? [] : [{ kind: "stopMirrorTopics", topicIds, reason }];
}

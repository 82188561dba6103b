/** Plans the restore of a topic, and creates the topic into which it is restored. */
import {
  isCoordinatorTopic,
  isProtectedByDefault,
  isTiered,
  isTopicConfigName,
  LEVELS,
  METADATA_TOPIC,
  type MetadataImage,
  type RestoreGap,
  SCHEMAS_TOPIC,
  scheduleSource,
  storedTopics,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import { restoredTopicId, SCHEDULE_SOURCE } from "@chronik/kafka-protocol/internal";
import type { Task } from "@chronik/wal/internal";
import { isPublished, timeText } from "../bucket/catalog.ts";
import type { Chain } from "../bucket/chain.ts";
import { rejected } from "../error.ts";
import type { RestoreTopicRequest, TopicRestorePlan } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { decodeSealed } from "../sealed/sealed-index.ts";
import { attempt } from "../task-errors.ts";
import type { CommittedProducers } from "./committed-producers.ts";
import { keptDefaults } from "./kept-defaults.ts";
import { gapsAfter } from "./offset-gaps.ts";
import { chainsOf, defaultsOf, describeTopic, originalDefaults, sizeWarnings } from "./plan.ts";
import type { Searches } from "./searches.ts";
import { nameInUse } from "./topic-advice.ts";
import { companionNames } from "./topic-companions.ts";
import { scheduleLink } from "./topic-schedules.ts";
import { type SearchResult, searchTopic, type TopicSearch } from "./topic-search.ts";

const NO_PLAN = { timeMs: -1, gaps: [], partitions: 0, offsets: 0, dataBytes: 0 };

/** The value of `TopicImage.restore`. */
export interface TopicSource {
  /** The object of the point. */
  readonly point: string;
  readonly topicId: string;
  readonly committed: CommittedProducers;
  /** Whether the topic borrows its tiered records from the point. */
  readonly borrows?: true;
  /** Whether the groups get their progress and configurations back. The broker's `isRestoringGroups` reads this too. */
  readonly withGroups?: true;
  /** Whether the batches that a schedule topic has delivered keep their producers. */
  readonly keepsDeliveries?: true;
  /** The names of its schedule, dead-letter and outcome topics. The topic stays closed while they are being restored. */
  readonly companions?: readonly string[];
  readonly plan: TopicRestorePlan;
}

export function sourceOf({ restore }: TopicImage): TopicSource | null {
  return restore === undefined ? null : (JSON.parse(restore) as TopicSource);
}

/** Returns the points from which topics are being restored, or still borrow records. */
export function sourcesInUse(image: MetadataImage, directory: string): Set<string> {
  const objects = new Set<string>();
  for (const topic of storedTopics(image)) {
    const pinning = topic.partitions.filter(({ sealed }) => sealed?.index.includes('"pin"'));
    for (const object of [
      sourceOf(topic)?.point,
      ...pinning.map(({ sealed }) => decodeSealed(sealed, directory).pin),
    ]) {
      if (object !== undefined) objects.add(object);
    }
  }
  return objects;
}

/**
 * Returns the plan, and starts the restore unless this is a dry run. Repeating the request is harmless.
 *
 * @param onPropose Called when the topic is proposed. From then on, it may be restored even if this throws.
 */
export function* beginTopicRestore(
  node: BackupNode,
  searches: Searches<SearchResult>,
  request: RestoreTopicRequest,
  onPropose: (plan: TopicRestorePlan) => void,
): Task<TopicRestorePlan> {
  const { host, bucket } = node;
  const { name } = request;
  yield* node.syncMetadata();
  const before = topicNamed(host.image(), name);
  const found = yield* searches.result(JSON.stringify(request), searchTopic(node, request));
  if (!("topic" in found)) return { ...NO_PLAN, ...found, queueExists: true };
  const { name: pointName, point, image, topic, namesake, partial, committed, withGroups, details } = found;
  const existing = before ?? topicNamed(host.image(), name);
  const running = existing === undefined ? null : sourceOf(existing);
  if (existing !== undefined && running === null) throw rejected(nameInUse(host.image(), request));
  const withDetails = (plan: TopicRestorePlan): TopicRestorePlan =>
    details === undefined ? plan : { ...plan, ...details, warnings: [...plan.warnings, ...details.warnings] };
  if (running !== null) {
    const state = `topic ${name} is being restored from ${timeText(running.plan.timeMs)}`;
    if (running.topicId !== topic.topicId || (request.atMs !== undefined && running.point !== pointName.object)) {
      throw rejected(`${state}; delete it to start over`);
    }
    if (running.withGroups && !withGroups) throw rejected(`${state} with its groups; delete it to start over`);
    const other = Object.entries(request.configs).find(([key, value]) => existing!.configs.get(key) !== value);
    if (other === undefined) {
      return { ...(running.withGroups ? withDetails(running.plan) : running.plan), topicId: existing!.topicId };
    }
    throw rejected(`${state} without ${other.join("=")}; set that with chronik topics alter, or delete the topic`);
  }
  if (isProtectedByDefault(topic)) {
    throw rejected(`topic ${topic.name} holds the state of a coordinator; restore the whole cluster`);
  }
  // The metadata keeps marks of its own among the configurations.
  const own = [...topic.configs].filter(([key]) => isTopicConfigName(key) && key !== SCHEDULE_SOURCE);
  const stored = [...own, ...scheduleLink(host.image(), topic, request)];
  // Only this node's configuration file is known, so a shorter retention in the file of another node goes unnoticed.
  const defaults = defaultsOf(host.image(), host.topicDefaults());
  const ofNodes = Array.from(host.image().nodeConfigs.values(), (own) => ({ ...defaults, ...Object.fromEntries(own) }));
  const inherited = [...keptDefaults(topic, originalDefaults({ point, image }), [defaults, ...ofNodes])].filter(
    ([key]) => !Object.hasOwn(request.configs, key),
  );
  const configs = new Map([...stored, ...inherited, ...Object.entries(request.configs)]);
  if (isCoordinatorTopic(name) || name === SCHEMAS_TOPIC || name === METADATA_TOPIC)
    throw rejected(`the name ${name} is reserved; choose another`);
  const { partitions, offsets, dataBytes } = describeTopic(point, topic);
  const oversized = sizeWarnings({ point, image, topics: [{ ...topic, configs }] }, defaults);
  const warnings = oversized.map((message) => `${message}; add --config retention.bytes=-1 to keep them`);
  for (const [key, value] of inherited) {
    warnings.push(`the current default would delete more records, so the topic gets ${key}=${value}`);
  }
  const borrows = isTiered(configs);
  if (isTiered(topic.configs) && !borrows) warnings.push("each replica needs disk space for the tiered records too");
  if (namesake !== undefined) {
    const advice = `for the previous topic of this name, specify --at ${timeText(namesake.timeMs)}`;
    warnings.push(`this topic was re-created or restored; ${advice}`);
  }
  warnings.push(...found.warnings);
  if (partial !== undefined) {
    const newer = `a partial restore point of ${timeText(partial.timeMs)} is newer, and may have a later state of the topic`;
    warnings.push(`${newer}; add --allow-partial to accept it`);
  }
  const { firstLeaderEpoch, restoreGaps } = continuationOf(found);
  const skipped = restoreGaps.map((gaps) => gaps.at(-1)!.endOffset - gaps.at(-1)!.firstOffset);
  const skippedMax = skipped.reduce((most, count) => Math.max(most, count));
  const hasGaps = host.image().featureLevel >= LEVELS.safeDefaults;
  if (skippedMax > 0 && !hasGaps) {
    throw rejected(
      `new records would reuse offsets of an earlier topic ${name}; upgrade all nodes and run chronik features ` +
        "finalize, or choose a new name with --as",
    );
  }
  if (skippedMax > 0) {
    warnings.push(
      `new records continue after the offsets that clients may have seen, which leaves a gap of up to ${skippedMax}`,
    );
  }
  const plan = { timeMs: pointName.timeMs, gaps: found.gaps, partitions, offsets, dataBytes, warnings };
  const source: TopicSource = {
    point: pointName.object,
    topicId: topic.topicId,
    committed,
    plan,
    ...(borrows && { borrows }),
    ...(withGroups && { withGroups, companions: [...companionNames(found, name).values()] }),
    ...(scheduleSource(configs) !== undefined && { keepsDeliveries: true }),
  };
  const command = {
    kind: "createTopic" as const,
    name,
    topicId: restoredTopicId(host.ports.random.uuid(), topic.topicId),
    assignments: null,
    partitionCount: partitions,
    placementSeed: host.ports.random.below(2 ** 31),
    restore: JSON.stringify(source),
    ...((borrows || hasGaps) && { firstLeaderEpoch }),
    ...(hasGaps && { restoreGaps }),
    replicationFactor: topic.partitions.reduce((most, { replicasWanted = 1 }) => Math.max(most, replicasWanted), 1),
    replicationFactorMin: 1,
    ...([...host.image().nodes.values()].some(({ rack }) => rack !== null) && { overRacks: true as const }),
    configs: Array.from(configs, ([key, value]) => ({ name: key, value })),
  };
  const problem = host.validate(command);
  if (problem !== null) throw rejected(problem);
  if (request.dryRun) return withDetails(plan);
  onPropose(plan);
  yield* node.propose(command);
  // A sweep may have removed the point meanwhile. From now on, sweeps keep it.
  const isKept = yield* attempt(isPublished(bucket, found.published));
  // The restore has begun, and its progress reports both a failing store and a missing object.
  if (isKept === false) {
    const kept = (yield* attempt(node.propose({ kind: "deleteTopic", topicId: command.topicId }))) instanceof Error;
    const advice = `${kept ? `delete topic ${name}, and ` : ""}choose a later one`;
    throw rejected(`the restore point of ${timeText(pointName.timeMs)} has just expired; ${advice}`);
  }
  return { ...plan, topicId: command.topicId };
}

/** Borrowed batches keep their leader epochs, so the first one also follows those of the source. */
function continuationOf({ point, topic, used }: TopicSearch): {
  firstLeaderEpoch: number;
  restoreGaps: RestoreGap[][];
} {
  const firstLeaderEpoch = topic.partitions.reduce((most, each) => Math.max(most, each.leaderEpoch), used.leaderEpoch);
  const gapsOf = (chain: Chain, at: number) => gapsAfter(topic.partitions[at]!, chain, used, firstLeaderEpoch);
  return { firstLeaderEpoch, restoreGaps: chainsOf(point, topic).map(gapsOf) };
}

/** Reads what the plan of a topic's restore needs from the store. */
import { scheduleTarget, topicNamed } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { hasCode, rejected } from "../error.ts";
import type { PlannedGroup, RestoreTopicRequest, TopicRestorePlan } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { requireUnambiguousTopic } from "./ambiguity.ts";
import { type FoundTopic, findTopic } from "./find-topic.ts";
import { type UsedOffsets, usedByName } from "./offset-gaps.ts";
import { holdsJobs, nameInUse, recreatedAdvice, renamedQueueWarnings } from "./topic-advice.ts";
import { findCompanions } from "./topic-companions.ts";
import { groupConfigCommands } from "./topic-group-configs.ts";
import { readGroups } from "./topic-groups.ts";
import { continues, isDeleted } from "./topic-lineage.ts";

const LISTED_GROUPS_MAX = 200;

export interface TopicSearch extends FoundTopic {
  readonly withGroups: boolean;
  /** What the earlier topics of the requested name have used. */
  readonly used: UsedOffsets;
  /** The parts of the plan that only a dry run has. They can be large, so the metadata does not store them. */
  readonly details?: Pick<TopicRestorePlan, "groupCount" | "groups" | "companions" | "warnings">;
}

/** Throws if a topic that is not being restored has the requested name. */
export function* searchTopic(node: BackupNode, request: RestoreTopicRequest): Task<TopicSearch> {
  const { host } = node;
  const existing = topicNamed(host.image(), request.name);
  if (existing !== undefined && existing.restore === undefined) throw rejected(yield* explainNameInUse(node, request));
  const found = yield* findTopic(node, request);
  yield* requireUnambiguousTopic(node, found, request.atMs);
  const used = yield* usedByName(node, request.name, found);
  const { image, topic } = found;
  // The groups of a topic that still exists belong to that topic, and not to its copy.
  const withGroups = request.recordsOnly !== true && isDeleted(host.image(), topic);
  if (!withGroups || !request.dryRun) return { ...found, withGroups, used };

  const { companions, warnings: ofCompanions } = yield* findCompanions(node, request, found);
  const progress = yield* readGroups(node.retryingBucket, found, host.ports.decompression);
  const groups = new Map<string, PlannedGroup>();
  for (const { groupId, isShareGroup, partitions } of progress) {
    groups.set(groupId, { groupId, isShareGroup, partitions: partitions.length, configs: [] });
  }
  for (const { groupId, changes } of groupConfigCommands(found, progress, host.image(), request.name)) {
    const configs = changes.map(({ name }) => name);
    groups.set(groupId, { groupId, isShareGroup: true, partitions: 0, ...groups.get(groupId), configs });
  }
  const listed = [...groups.keys()].sort().slice(0, LISTED_GROUPS_MAX);
  const warnings = [...ofCompanions];
  const target = scheduleTarget(topic.configs);
  if (target === undefined && request.name !== topic.name && holdsJobs(image, topic)) {
    warnings.push(...renamedQueueWarnings(topic.name, request.name));
  }
  if (target !== undefined && topic.deleted === undefined && topicNamed(host.image(), target) !== undefined) {
    warnings.push(`the jobs that ${topic.name} delivered after this restore point are delivered again`);
  }
  const details = { groupCount: groups.size, groups: listed.map((id) => groups.get(id)!), companions, warnings };
  return { ...found, withGroups, used, details };
}

/** For a queue that a client has re-created, this finds the deleted one. */
function* explainNameInUse(node: BackupNode, request: RestoreTopicRequest): Task<string> {
  const current = node.host.image();
  const existing = topicNamed(current, request.name)!;
  const general = nameInUse(current, request);
  if (request.name !== request.topic || !holdsJobs(current, existing)) return general;
  let found = yield* attempt(findTopic(node, { ...request, dryRun: true }));
  if (!(found instanceof Error) && found.topic.topicId === existing.topicId && found.namesake !== undefined) {
    found = yield* attempt(findTopic(node, { ...request, atMs: found.namesake.timeMs, dryRun: true }));
  }
  if (hasCode(found, "BACKUP_REJECTED")) return general;
  if (found instanceof Error) throw found;
  if (found.topic.topicId === existing.topicId) return general;
  if (continues(existing, found.topic)) return `topic ${existing.name} exists, and has already been restored`;
  const state = `topic ${existing.name} exists, because a client has re-created it, and it may have new jobs`;
  return `${state}. The deleted topic is in the backup: ${recreatedAdvice(found)}`;
}

/** Reads what the plan of a topic's restore needs from the store. */
import { scheduleTarget, topicNamed } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { rejected } from "../error.ts";
import type { PlannedGroup, RestoreTopicRequest, TopicRestorePlan } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { requireUnambiguousTopic } from "./ambiguity.ts";
import { searchExistingQueue } from "./existing-queue.ts";
import { type FoundTopic, findTopic } from "./find-topic.ts";
import { type UsedOffsets, usedByName } from "./offset-gaps.ts";
import { holdsJobs, nameInUse, renamedQueueWarnings } from "./topic-advice.ts";
import { type Companions, findCompanions, mayMerge } from "./topic-companions.ts";
import { groupConfigCommands } from "./topic-group-configs.ts";
import { readGroups } from "./topic-groups.ts";
import { isDeleted } from "./topic-lineage.ts";

const LISTED_GROUPS_MAX = 200;

export interface TopicSearch extends FoundTopic {
  readonly withGroups: boolean;
  /** What the earlier topics of the requested name have used. */
  readonly used: UsedOffsets;
  /** The parts of the plan that only a dry run has. They can be large, so the metadata does not store them. */
  readonly details?: Pick<TopicRestorePlan, "groupCount" | "groups" | "companions" | "warnings">;
}

export type SearchResult = TopicSearch | Companions;

/** Throws if a topic that is not being restored has the requested name, unless the client can merge into it. */
export function* searchTopic(node: BackupNode, request: RestoreTopicRequest): Task<SearchResult> {
  const { host } = node;
  const existing = topicNamed(host.image(), request.name);
  if (existing !== undefined && existing.restore === undefined) {
    if (mayMerge(request)) return yield* searchExistingQueue(node, request);
    throw rejected(nameInUse(host.image(), request));
  }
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

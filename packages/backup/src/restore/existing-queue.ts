/** Finds what can be restored of a queue whose own topic exists, usually because a client has re-created it. */
import { queueGroups, scheduleSource, scheduleTarget, topicNamed } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { BackupError, hasCode, rejected } from "../error.ts";
import type { RestoreTopicRequest } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { requireUnambiguousTopic } from "./ambiguity.ts";
import { type FoundTopic, findTopic } from "./find-topic.ts";
import { deletedCopyAdvice, findCopyToMerge } from "./queue-copies.ts";
import { nameInUse } from "./topic-advice.ts";
import { type Companions, findCompanions } from "./topic-companions.ts";
import { continues, isDeleted } from "./topic-lineage.ts";

/** Returns the deleted topics of the queue, which can include its own. Throws if there are none, or it is no queue. */
export function* searchExistingQueue(node: BackupNode, request: RestoreTopicRequest): Task<Companions> {
  const current = node.host.image();
  const existing = topicNamed(current, request.name)!;
  const inUse = rejected(nameInUse(current, request));
  if (scheduleTarget(existing.configs) !== undefined) throw inUse;
  const find = function* (atMs: number | undefined): Task<FoundTopic | null> {
    const found = yield* attempt(findTopic(node, { ...request, atMs }));
    if (hasCode(found, "BACKUP_REJECTED") && queueGroups(current, existing).length === 0) return null;
    if (found instanceof BackupError) throw found;
    return found;
  };
  const latest = yield* find(request.atMs);
  if (latest === null) throw inUse;
  const isExisting = !isDeleted(current, latest.topic);
  if (isExisting && request.atMs !== undefined) throw inUse;
  const deleted = isExisting ? (latest.namesake ? yield* find(latest.namesake.timeMs) : null) : latest;
  const isMissing = deleted !== null && !continues(existing, deleted.topic) && isQueue(deleted);
  const copy = isMissing ? yield* findCopyToMerge(node, deleted) : null;
  const main = copy === null ? latest : deleted!;
  if (!isQueue(main)) throw inUse;
  yield* requireUnambiguousTopic(node, main, request.atMs);
  const { companions, warnings } = yield* findCompanions(node, request, main);
  if (copy !== null) return { companions: [copy, ...companions], warnings };
  const restored = `topic ${existing.name} exists, and has already been restored`;
  const merged = isMissing ? `${restored}: ${deletedCopyAdvice(deleted)}` : null;
  if (companions.length > 0) return { companions, warnings: merged === null ? warnings : [merged, ...warnings] };
  if (deleted === null || !isQueue(deleted)) throw inUse;
  throw rejected(merged ?? restored);
}

function isQueue({ image, topic }: FoundTopic): boolean {
  return queueGroups(image, topic).length > 0 || scheduleSource(topic.configs) !== undefined;
}

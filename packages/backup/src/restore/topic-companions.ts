/** Finds the schedule topic, the dead-letter topics and the outcome topic that were deleted with a topic. */
import { queueGroups, scheduleSource, storedTopics, topicNamed } from "@chronik/broker/internal";
import { DEAD_LETTER_TOPIC, defaultDeadLetterTopic, outcomeTopicOf } from "@chronik/kafka-protocol/internal";
import type { Task } from "@chronik/wal/internal";
import { timeText } from "../bucket/catalog.ts";
import { BackupError, hasCode } from "../error.ts";
import type { Companion, RestoreTopicRequest } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { type FoundTopic, findTopic } from "./find-topic.ts";
import { findCopyToMerge } from "./queue-copies.ts";
import type { StoredTopic } from "./topic-groups.ts";
import { continues, isDeleted } from "./topic-lineage.ts";
import { scheduleTopicOf } from "./topic-schedules.ts";

/** The number of successive topics of one name that are considered. */
const NAMESAKES_MAX = 5;

export interface Companions {
  readonly companions: readonly Companion[];
  readonly warnings: readonly string[];
}

/** Returns the names of the topic's companions, each with the name that it has beside a topic named `name`. */
export function companionNames({ image, topic }: StoredTopic, name: string): Map<string, string> {
  const usual = defaultDeadLetterTopic(topic.name);
  const names = new Map<string, string>();
  const source = scheduleSource(topic.configs);
  if (source !== undefined) names.set(source, scheduleTopicOf(name));
  for (const { groupId } of queueGroups(image, topic).filter(({ role }) => role !== "possible")) {
    const own = image.groupConfigs.get(groupId)?.configs.get(DEAD_LETTER_TOPIC)?.trim() ?? usual;
    if (own !== "" && own !== topic.name)
      names.set(own, own === usual ? defaultDeadLetterTopic(name) : `${own}.${name}`);
  }
  if (queueGroups(image, topic).length > 0) names.set(outcomeTopicOf(topic.name), outcomeTopicOf(name));
  return name === topic.name ? new Map([...names.keys()].map((own) => [own, own])) : names;
}

export function mayMerge({ merges, dryRun, recordsOnly, topic, name }: RestoreTopicRequest): boolean {
  return merges === true && dryRun && recordsOnly !== true && name === topic;
}

export function* findCompanions(node: BackupNode, request: RestoreTopicRequest, main: FoundTopic): Task<Companions> {
  const companions: Companion[] = [];
  const warnings: string[] = [];
  for (const [topic, name] of companionNames(main, request.name)) {
    const found = yield* findDeleted(node, { ...request, topic, name }, main);
    const current = node.host.image();
    const isForOutcomes = topic === outcomeTopicOf(main.topic.name);
    if (found instanceof BackupError) {
      // Most queues have no outcome topic.
      const isExpected = !isForOutcomes || topicNamed(main.image, topic) !== undefined;
      if (isExpected && topicNamed(current, topic) === undefined)
        warnings.push(`topic ${topic} is not restored: ${found.message}`);
      continue;
    }
    // An application's own topic can have the name of the outcome topic.
    if (found === null || (isForOutcomes && !found.topic.configs.get("cleanup.policy")?.includes("compact"))) continue;
    // Restoring a schedule topic a second time would deliver its jobs twice.
    if ([topic, name].some((each) => continues(topicNamed(current, each), found.topic))) continue;
    const atMs = found.name.timeMs;
    if (topicNamed(current, name) === undefined) companions.push({ topic, name, atMs });
    else if (mayMerge(request)) {
      const copy = yield* findCopyToMerge(node, found);
      if (copy !== null) companions.push(copy);
    } else {
      const state = `topic ${topic} was deleted too, and is not restored, because a new topic ${name} exists`;
      warnings.push(`${state}; to read it, run chronik restore --topic ${topic} --at ${timeText(atMs)} --as <name>`);
    }
  }
  return { companions, warnings };
}

/**
 * Returns the deleted topic of this name that belongs to `main`, null if there is none, or why none was found.
 *
 * Each topic is restored as it was at its own deletion. If the queue was deleted first, its schedule topic has still
 * changed afterward; if it was deleted last, its restore point lacks the schedule topic.
 */
function* findDeleted(
  node: BackupNode,
  request: RestoreTopicRequest,
  main: FoundTopic,
): Task<FoundTopic | BackupError | null> {
  const mainMs = main.name.timeMs;
  // An earlier state of the queue needs the schedule of the same moment, or the jobs delivered since would be lost.
  const isEarlier = request.atMs !== undefined && main.topic.deleted === undefined;
  const distanceOf = ({ name }: FoundTopic) => Math.abs(name.timeMs - mainMs);
  let closest: FoundTopic | null = null;
  for (let atMs = isEarlier ? mainMs : undefined, count = 0; count < NAMESAKES_MAX; count++) {
    const found = yield* attempt(findTopic(node, { ...request, atMs }));
    if (hasCode(found, "BACKUP_REJECTED")) return closest ?? found;
    if (found instanceof BackupError) throw found;
    const isGone = isDeleted(node.host.image(), found.topic);
    const isCloser = closest === null || distanceOf(found) < distanceOf(closest);
    if (isGone && isCloser && !predates(found, main)) closest = found;
    if (isEarlier || found.namesake === undefined || (isGone && found.name.timeMs <= mainMs)) break;
    atMs = found.namesake.timeMs;
  }
  return closest;
}

/**
 * Whether a topic was deleted before `main` was created, and so belongs to an earlier queue of the name. If a queue's
 * own schedule topic still exists, a restore under another name would otherwise run that earlier queue's jobs.
 */
function predates(found: FoundTopic, main: FoundTopic): boolean {
  const has = ({ image }: FoundTopic, { topic }: FoundTopic) =>
    [...storedTopics(image)].some((each) => continues(each, topic));
  return found.name.timeMs < main.name.timeMs && !has(found, main) && !has(main, found);
}

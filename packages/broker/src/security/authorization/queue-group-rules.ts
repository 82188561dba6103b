/** The permissions on topics that a group's configuration needs, because it can stop their retention (ADR 58). */
import { errorCodes } from "@chronik/kafka-protocol";
import { DEAD_LETTER_TOPIC, defaultDeadLetterTopic, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { splitList } from "../../config/index.ts";
import { CONFIG_OPERATIONS } from "../../metadata/index.ts";
import type { Rights } from "./rights.ts";

interface Change {
  readonly name: string;
  readonly value: string | null;
  /** Absent in AlterConfigs, which sets every value. */
  readonly configOperation?: number;
}

const DEAD_LETTER_PREFIX = defaultDeadLetterTopic("");

/**
 * Returns NONE if the client is a producer, worker or owner of each topic whose records the changes can make the group
 * keep.
 *
 * @param replacesAll Whether the request deletes the settings that it omits.
 */
export function queueGroupError(
  rights: Rights,
  groupId: string,
  changes: readonly Change[],
  replacesAll: boolean,
): number {
  const listed = changes.flatMap(({ name, value }) => (name === QUEUE_TOPICS ? splitList(value ?? "") : []));
  // `setup()` configures the group of a topic that it has just created, and needs only Create for that.
  const implied = impliedTopics(rights.topics.groupConfigs(groupId), groupId, changes, replacesAll).filter(
    (topic) => rights.topics.has(topic) && !rights.may("create", "topic", topic),
  );
  return [...listed, ...implied]
    .filter((topic) => !rights.may("write", "topic", topic) && !rights.may("alterConfigs", "topic", topic))
    .reduce<number>((error, topic) => error || rights.error("read", "topic", topic), errorCodes.NONE);
}

/** Returns the topics that `queueGroups` may link to the group by name alone as a result of the changes. */
function impliedTopics(
  stored: ReadonlyMap<string, string> | undefined,
  groupId: string,
  changes: readonly Change[],
  replacesAll: boolean,
): string[] {
  const operationOf = ({ configOperation = 0 }: Change) => CONFIG_OPERATIONS[configOperation];
  const setsEmpty = (change: Change) => operationOf(change) === "set" && change.value?.trim() === "";
  const ofList = changes.filter(({ name }) => name === QUEUE_TOPICS);
  // A group with an empty list keeps no records.
  if (ofList.length > 0 && ofList.every(setsEmpty)) return [];
  const storedList = stored?.get(QUEUE_TOPICS);
  // Editing a list that has entries links the group to no other topic. Deleting it, or filling an empty one, can.
  const hasEntries = splitList(storedList ?? "").length > 0;
  const mayOptIn =
    ofList.some((change) => !hasEntries || operationOf(change) === "delete" || change.value === null) ||
    (replacesAll && storedList !== undefined && ofList.length === 0);
  const written = changes.filter((change) => operationOf(change) !== "delete");
  const deadLetterTopics = written.filter(({ name }) => name === DEAD_LETTER_TOPIC).map(({ value }) => value);
  const setsStart = written.some(({ name }) => name === "share.auto.offset.reset");
  const sources = (names: readonly (string | null | undefined)[]) =>
    names.flatMap((name) =>
      name?.trim().startsWith(DEAD_LETTER_PREFIX) ? name.trim().slice(DEAD_LETTER_PREFIX.length) : [],
    );
  if (!mayOptIn && !setsStart) return sources(deadLetterTopics);
  return [groupId, ...sources([...deadLetterTopics, stored?.get(DEAD_LETTER_TOPIC)])];
}

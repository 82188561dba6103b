/**
 * Finds the records that the source has beyond the promoted copies. Chronik cannot fence the source, so a producer that
 * was forgotten continues to write there. The first finding of a topic is recorded, and outlives the source.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import { commitEntries } from "../commit.ts";
import { MirrorError } from "../error.ts";
import { isSelected, type MirrorSettings, promotedEntry, promotedTopics } from "../settings.ts";
import { isScheduleTopic, readConfigs } from "../source/configs.ts";
import { LATEST, nameOf, partitionsOf, readOffsets, type SourceTopic } from "../source/offsets.ts";
import type { ControlContext } from "./context.ts";

export interface LateWrites {
  /** By topic, the missing offsets of each partition. */
  readonly ranges: ReadonlyMap<string, readonly string[]>;
  /** Why not every partition could be checked. */
  readonly failure: string | null;
}

export function* findLateWrites(context: ControlContext, settings: MirrorSettings): Task<LateWrites> {
  const { client, services } = context;
  const promoted = promotedTopics(services.image());
  const ranges = new Map<string, string[]>();
  if (promoted.size === 0 && settings.state !== "promoted") return { ranges, failure: null };
  const { topics } = yield* client.describe(settings.state === "promoted" ? null : [...promoted.keys()]);
  const watched = topics.filter(({ name }) => (promoted.get(name!)?.endOffsets.length ?? 0) > 0);
  const others = topics.filter(({ name, isInternal }) => !isInternal && !promoted.has(name!));
  const uncopied = settings.state === "promoted" ? yield* selectUncopied(context, settings, others) : [];
  const sources = new Map([...watched, ...uncopied].map((topic) => [topic.name!, topic]));
  const denied = watched.find(({ errorCode }) => errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED);
  let failure = denied === undefined ? null : `the mirror's user may not describe topic ${denied.name}`;
  const partitions = [...sources.values()].flatMap(partitionsOf);
  const ends = yield* readOffsets(client, partitions, { timestamp: LATEST });
  for (const [at, source] of partitions.entries()) {
    const { topic, partition } = source;
    const copy = promoted.get(topic);
    // Nothing was copied from a topic that has been created, or created again, since.
    const copied = copy?.sourceTopicId === sources.get(topic)!.topicId ? (copy.endOffsets[partition] ?? 0) : 0;
    const end = ends[at]!;
    if (end instanceof MirrorError) failure ??= `cannot read the end of ${nameOf(source)}: ${end.message}`;
    else if (copied < 0) failure ??= `${nameOf(source)} was offline here at the promotion; use chronik compare for it`;
    else if (end > copied)
      ranges.getOrInsert(topic, []).push(`--partition ${partition} --from ${copied} --until ${end}`);
  }
  const found = [...ranges.keys()].filter((topic) => !promoted.get(topic)?.hasLateWrites);
  const entries = found.map((topic) => {
    const known = promoted.get(topic) ?? { sourceTopicId: sources.get(topic)!.topicId, endOffsets: [0] };
    return promotedEntry(topic, { ...known, hasLateWrites: true });
  });
  yield* commitEntries(services, entries);
  for (const topic of found) services.ports.logger.error("the source has records that were not mirrored", { topic });
  return { ranges, failure };
}

/** Returns the topics that the mirror would have copied if it had not ended. */
function* selectUncopied(
  context: ControlContext,
  settings: MirrorSettings,
  topics: SourceTopic[],
): Task<SourceTopic[]> {
  const selected = topics.filter(({ name }) => isSelected(settings, name!));
  const described = yield* readConfigs(
    context.client,
    selected.map(({ name }) => name!),
  );
  return selected.filter(({ name }) => !isScheduleTopic(described.get(name!)));
}

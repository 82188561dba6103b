import type { Task } from "@chronik/wal/internal";
import { commit } from "../commit.ts";
import { MirrorError } from "../error.ts";
import { expectedSettings, promotedEntry, promotedTopics } from "../settings.ts";
import { LATEST, partitionsOf, readOffsets } from "../source/offsets.ts";
import type { ControlContext } from "./context.ts";

/**
 * Returns by promoted topic the offsets that the source has beyond the copy. Chronik cannot fence the source, so a
 * producer that was forgotten continues to write there. The first such write is recorded, and outlives the source.
 */
export function* findLateWrites({ client, services }: ControlContext): Task<Map<string, string[]>> {
  const image = services.image();
  const watched = new Map([...promotedTopics(image)].filter(([, { endOffsets }]) => endOffsets.length > 0));
  const late = new Map<string, string[]>();
  if (watched.size === 0) return late;
  const { topics } = yield* client.describe([...watched.keys()]);
  const partitions = topics
    .filter(({ name, topicId }) => watched.get(name!)?.sourceTopicId === topicId)
    .flatMap(partitionsOf);
  const ends = yield* readOffsets(client, partitions, { timestamp: LATEST });
  for (const [at, { topic, partition }] of partitions.entries()) {
    const [end, copied] = [ends[at]!, watched.get(topic)!.endOffsets[partition] ?? 0];
    if (end instanceof MirrorError || copied < 0 || end <= copied) continue;
    late.getOrInsert(topic, []).push(`${copied} to ${end - 1} in partition ${partition}`);
  }
  const found = [...late.keys()].filter((topic) => !watched.get(topic)!.hasLateWrites);
  if (found.length === 0) return late;
  const entries = found.map((topic) => promotedEntry(topic, { ...watched.get(topic)!, hasLateWrites: true }));
  const expected = expectedSettings(image);
  yield* commit(services, {
    kind: "alterMirror",
    expected,
    replace: false,
    entries,
    promoted: [],
    skippedSchemaIds: 0,
  });
  for (const topic of found)
    services.ports.logger.error("the source has records of a promoted topic that are missing here", { topic });
  return late;
}

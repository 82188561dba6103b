/**
 * The offsets of the source's groups, and the ends of its logs after these were read.
 *
 * The offsets are published only once all mirror partitions have passed those ends. It is not enough that each offset
 * is within its own log: the input offset of a service could then arrive before the output that it has produced, and
 * that output would be lost in a failover.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import { mapTasks, type Task, wait } from "@chronik/wal/internal";
import { topicNamed } from "../../metadata/index.ts";
import { commitEntries } from "../commit.ts";
import { attempt, errorName, MirrorError } from "../error.ts";
import type { Progress } from "../progress.ts";
import { followedTopics, isFetched, movedGroupEntryName } from "../settings.ts";
import type { SourceGroup } from "../source/groups.ts";
import { LATEST, nameOf, partitionsOf, readOffsets, type SourcePartition } from "../source/offsets.ts";
import type { ControlContext, Problem } from "./context.ts";
import type { Plan } from "./plan.ts";

const WRITES_AT_ONCE = 64;

export interface Snapshot {
  readonly atMs: number;
  readonly groups: readonly SourceGroup[];
  /** The high watermarks of the source, by local topic id and partition. */
  readonly ends: ReadonlyMap<string, readonly number[]>;
  readonly partitions: readonly SourcePartition[];
}

/** The result of committing a snapshot's group offsets in this cluster. */
export interface Publication {
  /** The groups that consume here, and are not behind the source. */
  readonly movedGroupIds: readonly string[];
  readonly problems: readonly Problem[];
  /** Why some offsets must be sent again. */
  readonly failure: string | null;
}

/** Call this once the plan was applied. Returns a problem if the ends of a topic are not known. */
export function* takeSnapshot({ client, services }: ControlContext, plan: Plan): Task<Snapshot | Problem> {
  if (plan.groups instanceof MirrorError) return { topic: null, message: plan.groups.message };
  const sources = new Map(plan.source.topics.map((topic) => [topic.topicId, topic]));
  const topics = followedTopics(services.image()).filter(({ mirror }) => isFetched(mirror));
  const hidden = topics.find(({ mirror }) => !sources.has(mirror.sourceTopicId))?.name;
  if (hidden !== undefined) return { topic: hidden, message: `the source does not show topic ${hidden}` };
  const lists = topics.map(({ mirror }) => partitionsOf(sources.get(mirror.sourceTopicId)!));
  const partitions = lists.flat();
  const offsets = yield* readOffsets(client, partitions, { timestamp: LATEST });
  const at = offsets.findIndex((offset) => offset instanceof MirrorError);
  if (at >= 0) {
    const message = `cannot read the end of ${nameOf(partitions[at]!)}: ${(offsets[at] as MirrorError).message}`;
    return { topic: partitions[at]!.topic, message };
  }
  let next = 0;
  const ends = new Map(
    topics.map(({ topicId }, index) => [topicId, lists[index]!.map(() => offsets[next++] as number)]),
  );
  return { atMs: plan.atMs, groups: plan.groups.groups, ends, partitions };
}

/** Lowers the ends of a snapshot to those of a later one. A source that has lost records may never return to them. */
export function withinEnds(snapshot: Snapshot, later: Snapshot): Snapshot {
  const ends = Array.from(snapshot.ends, ([topicId, offsets]) => {
    const lowered = offsets.map((offset, at) => Math.min(offset, later.ends.get(topicId)?.[at] ?? offset));
    return [topicId, lowered] as const;
  });
  return { ...snapshot, ends: new Map(ends) };
}

/**
 * Returns a partition that has not passed the snapshot, or null. A topic that has stopped meanwhile is left out.
 *
 * @param lagMsMax Also requires that the source has confirmed the partition's log this recently.
 */
export function findLaggard(
  { services }: ControlContext,
  { ends }: Snapshot,
  progress: Progress,
  lagMsMax?: number,
): Problem | null {
  for (const topic of followedTopics(services.image())) {
    for (const [partition, endOffset] of ends.get(topic.topicId)?.entries() ?? []) {
      const { highWatermark = -1, lagMs = -1, problem } = progress.of(topic, partition) ?? {};
      const isConfirmed = lagMsMax === undefined || (lagMs >= 0 && lagMs <= lagMsMax);
      if (highWatermark >= endOffset && isConfirmed) continue;
      const name = nameOf({ topic: topic.name, partition });
      let message = `${name} has been copied up to offset ${highWatermark} of ${endOffset}`;
      if (!problem) message += ", and is catching up or waits for an open transaction";
      if (highWatermark < 0) message = `${name} has no leader in this cluster that responds`;
      else if (highWatermark >= endOffset) message = `the source has not yet confirmed the copy of ${name}`;
      return { topic: topic.name, message: problem ? `${message}: ${problem}` : message };
    }
  }
  return null;
}

/**
 * Gives the offsets to the coordinators.
 *
 * @param published What was stored for each group and topic. It is updated, and unchanged offsets are not sent.
 */
export function* publishOffsets(
  { services, storeOffsets }: ControlContext,
  { atMs: mirroredAtMs, groups, ends }: Snapshot,
  published: Map<string, string>,
): Task<Publication> {
  const image = services.image();
  const writes = groups.flatMap(({ groupId, offsets }) =>
    [...offsets].flatMap(([name, all]) => {
      const topic = topicNamed(image, name);
      const count =
        topic?.mirror === undefined || "stopReason" in topic.mirror ? 0 : (ends.get(topic.topicId)?.length ?? 0);
      const partitions = all.filter(({ partition }) => partition < count).map((each) => ({ ...each, batches: [] }));
      const [key, value] = [`${topic?.topicId} ${groupId}`, JSON.stringify(partitions)];
      return partitions.length === 0 || published.get(key) === value
        ? []
        : { groupId, topic: topic!, partitions, key, value };
    }),
  );
  const moved = new Set<string>();
  const problems: Problem[] = [];
  const entries: { name: string; value: string }[] = [];
  let failure: string | null = null;
  yield* mapTasks(writes, WRITES_AT_ONCE, function* ({ groupId, topic, partitions, key, value }) {
    const progress = { groupId, isShareGroup: false, partitions, mirroredAtMs };
    published.delete(key);
    const error = yield* wait<number>((done) => storeOffsets(topic.topicId, progress, done));
    const report = (cause: string) => problems.push({ topic: topic.name, message: `group ${groupId} ${cause}` });
    // The sum of the source's offsets when the group was first found to consume here.
    const [name, sum] = [movedGroupEntryName(key), String(partitions.reduce((all, { offset }) => all + offset, 0))];
    const first = image.mirror?.get(name);
    if (error === errorCodes.NONE && first !== undefined) entries.push({ name, value: "" });
    if (error === errorCodes.NON_EMPTY_GROUP && first === undefined) entries.push({ name, value: sum });
    if (error === errorCodes.NONE) published.set(key, value);
    else if (error === errorCodes.NON_EMPTY_GROUP && (first ?? sum) === sum) moved.add(groupId);
    else if (error === errorCodes.NON_EMPTY_GROUP || error === errorCodes.OFFSET_OUT_OF_RANGE) {
      // Its offsets here may come from a test, and its consumers would then skip records after the promotion.
      const remedy = "stop it, and delete it in the cluster whose offsets should not apply";
      report(`has consumed ${topic.name} in both clusters, so it gets no offsets from the source; ${remedy}`);
    } else if (error === errorCodes.GROUP_ID_NOT_FOUND) {
      report("is a share group here, so it gets no offsets; delete it here");
    } else failure = `cannot yet store the offsets of group ${groupId} (${errorName(error)})`;
  });
  const unrecorded = yield* attempt(commitEntries(services, entries));
  if (unrecorded instanceof MirrorError) failure = unrecorded.message;
  return { movedGroupIds: [...moved].sort(), problems, failure };
}

/**
 * Decides where the logs of a restore continue (ADR 68). Clients know a partition by the name of its topic, and keep
 * their positions in it. New records therefore get offsets and leader epochs that no topic of that name has had.
 */
import {
  deletedTopicsByName,
  isCoordinatorTopic,
  LEADER_EPOCH_GAP,
  type PartitionImage,
  type RestoreGap,
  storedTopics,
  type TopicImage,
} from "@chronik/broker/internal";
import { mapTasks, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { listPoints, type PointName } from "../bucket/catalog.ts";
import type { Chain } from "../bucket/chain.ts";
import { Point } from "../bucket/point.ts";
import type { BackupNode } from "../node.ts";
import { unlessDamaged } from "../task-errors.ts";
import { readFinalPoints } from "./deleted-topics.ts";
import type { FoundTopic } from "./find-topic.ts";
import { chainsOf, type RestorePlan } from "./plan.ts";
import { isFinalPointOf } from "./revived-topics.ts";

/**
 * Bounds what a partition has written after a restore point. It grows with time, so that it also covers a backup that
 * had fallen behind, and an earlier restore of the same point. The age is limited because each 2^31 offsets take a
 * segment.
 *
 * Offsets are reused if a partition has outrun the margin, if the same point is restored twice after `secondsMax`, or
 * if a topic was discarded before any point had it. Only consumers that validate leader epochs notice that.
 */
const MARGIN = { offsets: 1_000_000_000, offsetsPerSecond: 100_000, secondsMax: 7 * 86_400 };
const POINTS_AT_ONCE = 16;

/** The offsets and leader epochs that the topics of one name may have used. */
export class UsedOffsets {
  /** Greater than all of their leader epochs. */
  leaderEpoch = 0;
  readonly #endOffsets: number[] = [];
  #margin = 0;

  /** Adds a topic as a point has it. */
  add(point: Point, topic: TopicImage): void {
    for (const [partition, { endOffset }] of chainsOf(point, topic).entries()) {
      this.#endOffsets[partition] = Math.max(this.#endOffsets[partition] ?? 0, endOffset);
      // A point has an upper bound of each epoch.
      this.leaderEpoch = Math.max(this.leaderEpoch, topic.partitions[partition]!.leaderEpoch);
    }
  }

  /** Allows for what may have been written during this time without reaching the backup. */
  addMargin(ageMs: number): void {
    const seconds = Math.min(Math.max(0, Math.ceil(ageMs / 1000)), MARGIN.secondsMax);
    this.#margin = MARGIN.offsets + seconds * MARGIN.offsetsPerSecond;
    this.leaderEpoch += LEADER_EPOCH_GAP;
  }

  /** Returns the first offset of a new record in a log that is restored from the chain. */
  nextOffset(partition: number, chain: Chain): number {
    return Math.max(chain.endOffset, this.#endOffsets[partition] ?? 0) + this.#margin;
  }
}

/** Returns the gaps of a restored partition: the earlier ones that still matter, and the new one, which may be empty. */
export function gapsAfter(
  { partition, restoreGaps = [] }: PartitionImage,
  chain: Chain,
  used: UsedOffsets,
  leaderEpoch: number,
): RestoreGap[] {
  const earlier = restoreGaps
    // A partial point may lack the end of the log.
    .map((gap) => ({ ...gap, endOffset: Math.min(gap.endOffset, chain.endOffset) }))
    .filter(({ firstOffset, endOffset }) => firstOffset < endOffset && endOffset >= chain.startOffset);
  return [...earlier, { firstOffset: chain.endOffset, endOffset: used.nextOffset(partition, chain), leaderEpoch }];
}

/** Returns the topics of a cluster's plan, with gaps for what the original may have written after the point. */
export function* withGaps(plan: RestorePlan, nowMs: number): Task<TopicImage[]> {
  const { bucket, name, point, topics } = plan;
  const used = new Map(topics.map((topic) => [topic.name, new UsedOffsets()]));
  for (const topic of topics) used.get(topic.name)!.add(point, topic);
  const points = yield* listPoints(bucket);
  const lasts = points.filter((each) => each.round >= name.round && (each.finalOf || each === points.at(-1)));
  // The margin covers a damaged point too.
  yield* visitTopics(bucket, lasts, (later, topic) => used.get(topic.name)?.add(later, topic));
  return topics.map((topic) => {
    if (isCoordinatorTopic(topic.name)) return topic;
    const own = used.get(topic.name)!;
    const { leaderEpoch } = own;
    own.addMargin(nowMs - name.timeMs);
    const partitions = chainsOf(point, topic).map((chain, at) => {
      // `AdoptedMetadata.restore` adds the margin to the partition's epoch.
      const restoreGaps = gapsAfter(topic.partitions[at]!, chain, own, own.leaderEpoch);
      return { ...topic.partitions[at]!, leaderEpoch, restoreGaps };
    });
    return { ...topic, partitions };
  });
}

/** Returns what the deleted topics of a name have used. It is exact if they all have a final point. */
export function* usedByName(node: BackupNode, name: string, found: FoundTopic): Task<UsedOffsets> {
  const { retryingBucket: bucket, host } = node;
  const { points } = found;
  const { finals, damaged } = yield* readFinalPoints(bucket, points, name);
  const used = new UsedOffsets();
  const waiting = deletedTopicsByName(host.image()).get(name) ?? [];
  /** By id, the last round that has each topic. */
  const rounds = new Map([...finals, ...waiting].map(({ topicId }) => [topicId, Number.POSITIVE_INFINITY]));
  const exactIds = new Set<string>();
  /** The last round with a topic that was itself restored, and so has continued after all earlier ones. */
  let restoredRound = 0;
  const add = (point: Point, topic: TopicImage, { round }: PointName): void => {
    if (topic.name !== name || topic.restore !== undefined) return;
    used.add(point, topic);
    rounds.set(topic.topicId, Math.max(rounds.get(topic.topicId) ?? 0, round));
    if (!isFinalPointOf(point, topic)) return;
    exactIds.add(topic.topicId);
    if (topic.partitions[0]!.restoreGaps) restoredRound = Math.max(restoredRound, round);
  };
  add(found.point, found.topic, found.name);
  // A topic that was discarded is in the last point before its removal.
  const removals = (yield* unlessDamaged(Point.read(bucket, points.at(-1)!.object)))?.header.removals?.rounds ?? [];
  const lasts = [...removals, Infinity].flatMap((removal) => points.findLast(({ round }) => round < removal) ?? []);
  yield* visitTopics(bucket, [...new Set([...finals.map(({ point }) => point), ...lasts])], add);
  const inexact = [...rounds].filter(([topicId]) => !exactIds.has(topicId)).map(([, round]) => round);
  if ([...inexact, ...damaged.map(({ round }) => round)].some((round) => round > restoredRound)) {
    used.addMargin(host.ports.clock.nowMs() - found.name.timeMs);
  }
  return used;
}

/** Skips damaged points. */
function* visitTopics(
  bucket: Bucket,
  points: readonly PointName[],
  visit: (point: Point, topic: TopicImage, name: PointName) => void,
): Task {
  yield* mapTasks(points, POINTS_AT_ONCE, function* (name) {
    const point = yield* unlessDamaged(Point.read(bucket, name.object));
    const image = point && (yield* unlessDamaged(point.image(bucket)));
    for (const topic of image ? storedTopics(image) : []) visit(point!, topic, name);
  });
}

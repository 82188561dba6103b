import { countOffsets } from "@chronik/kafka-protocol/internal";
import { sleep, type Task, wait } from "@chronik/wal/internal";
import { mapConcurrently } from "../map-concurrently.ts";
import { type QueueGroup, queueGroups } from "../metadata/index.ts";
import type { Partition, RetentionLimit, RetentionLimits } from "../partitions/index.ts";
import type { Services } from "../requests/index.ts";
import type { ShareDelivery } from "../share/index.ts";
import type { QueueBacklog } from "./findings.ts";
import type { GroupPosition, QueueProgress } from "./queue-progress.ts";

/** A backlog is reported once two checks in a row have found it. */
const CHECK_INTERVAL_MS = 5000;

export interface BacklogWatchOptions extends Pick<Services, "image"> {
  readonly partitions: () => Iterable<Partition>;
  readonly progress: QueueProgress;
  readonly delivery: Pick<ShareDelivery, "findPartition" | "settings">;
}

/** A group whose unfinished job has kept retention from deleting records. */
interface Retained extends GroupPosition {
  readonly sinceEpoch: number | undefined;
}

/** Watches the unfinished jobs in the partitions that this node leads: it limits retention, and finds backlogs. */
export class BacklogWatch implements RetentionLimits {
  readonly #options: BacklogWatchOptions;
  readonly #retained = new WeakMap<Partition, Retained>();
  /** The high watermark at which a partition without workers had no unfinished job, which saves further reads. */
  readonly #finishedAt = new WeakMap<Partition, number>();
  /** The result of the last check, by topic and group, and the keys of the check before it. */
  #backlogs = new Map<string, QueueBacklog>();
  #earlier: ReadonlySet<string> = new Set();

  constructor(options: BacklogWatchOptions) {
    this.#options = options;
  }

  get backlogs(): QueueBacklog[] {
    return [...this.#backlogs].filter(([id]) => this.#earlier.has(id)).map(([, backlog]) => backlog);
  }

  *watch(): Task {
    for (;;) {
      yield* sleep(CHECK_INTERVAL_MS);
      yield* this.#check();
    }
  }

  limitOf(partition: Partition, done: (limit: RetentionLimit) => void): void {
    const groups = this.#groupsOf(partition);
    this.#retained.delete(partition);
    // A reset or a new group can make finished jobs unfinished again.
    this.#finishedAt.delete(partition);
    if (groups.length === 0) return done({ offset: Number.POSITIVE_INFINITY });
    const sinceEpoch = partition.leadingSinceEpoch;
    this.#options.progress.positions(partition.key, groups, (positions) => {
      // Under another leadership, the offsets may name other records. A group that is new has not been read.
      const isNew = ({ groupId, role }: QueueGroup) =>
        !groups.some((old) => old.groupId === groupId && old.role === role);
      const isCurrent = partition.leadingSinceEpoch === sinceEpoch && !this.#groupsOf(partition).some(isNew);
      if (positions === null || !isCurrent) return done({ offset: 0 });
      const [slowest] = positions.sort((a, b) => a.startOffset - b.startOffset);
      if (slowest === undefined) return done({ offset: Number.POSITIVE_INFINITY });
      const onReached = () => {
        SIMULATION: globalThis.chronikSometimes?.("retention stops at an unfinished job");
        this.#retained.set(partition, { ...slowest, sinceEpoch });
      };
      done({ offset: Math.max(slowest.startOffset, partition.startOffset), onReached });
    });
  }

  #groupsOf({ key }: Partition): QueueGroup[] {
    const image = this.#options.image();
    const topic = image.topics.get(key.topicId);
    return topic === undefined ? [] : queueGroups(image, topic);
  }

  *#check(): Task {
    const backlogs = new Map<string, QueueBacklog>();
    const led = [...this.#options.partitions()].filter(
      (partition) =>
        partition.leadingEpoch !== undefined &&
        partition.config.isRestoring !== true &&
        partition.highWatermark > partition.startOffset &&
        this.#finishedAt.get(partition) !== partition.highWatermark &&
        this.#groupsOf(partition).length > 0,
    );
    const checkOne = (partition: Partition, done: (result: null) => void) =>
      this.#findBacklogs(partition, (found) => {
        for (const backlog of found) {
          const id = `${backlog.topic} ${backlog.groupId}`;
          const { count = 0, isRetained = false } = backlogs.get(id) ?? {};
          backlogs.set(id, { ...backlog, count: count + backlog.count, isRetained: isRetained || backlog.isRetained });
        }
        done(null);
      });
    yield* wait<unknown>((done) => mapConcurrently(led, checkOne, done));
    this.#earlier = new Set(this.#backlogs.keys());
    this.#backlogs = backlogs;
  }

  #findBacklogs(partition: Partition, done: (backlogs: QueueBacklog[]) => void): void {
    const { delivery, progress, image } = this.#options;
    const { topic, key, highWatermark } = partition;
    const retained = this.#retained.get(partition);
    const retainedFor = retained?.sinceEpoch === partition.leadingSinceEpoch ? retained?.groupId : undefined;
    const hasWorkers = (groupId: string) => delivery.findPartition({ groupId, ...key })?.hasSessions === true;
    const isPaused = (groupId: string) => delivery.settings(groupId).pausedTopics.includes(topic);
    const all = this.#groupsOf(partition);
    const isServed = all.some(({ groupId }) => hasWorkers(groupId));
    // While a group works on the partition, most of the possible groups have never read it.
    const isOfInterest = ({ groupId, role }: QueueGroup) =>
      groupId === retainedFor || isPaused(groupId) || (role === "declared" && !hasWorkers(groupId));
    // Otherwise each idle queue of an earlier release would read the groups of all others, at every check.
    const isLikely = ({ groupId, role }: QueueGroup) => role !== "possible" || !image().topicIdByName.has(groupId);
    const groups = all.filter((group) => isOfInterest(group) || (!isServed && isLikely(group)));
    const { leader } = partition.image;
    const leadsAll = image()
      .topics.get(key.topicId)
      ?.partitions.every((each) => each.leader === leader);
    const partialOn = leadsAll ? null : leader;
    const countFrom = (offset: number) => countOffsets(partition.image.restoreGaps, offset, highWatermark);
    progress.positions(key, groups, (positions) => {
      const backlogs = (positions ?? []).flatMap(({ groupId, startOffset, finishedCount }): QueueBacklog | [] => {
        const count = Math.min(countFrom(startOffset) - finishedCount, countFrom(partition.startOffset));
        const isRetained = groupId === retainedFor && startOffset <= retained!.startOffset;
        const state = isPaused(groupId) ? "paused" : hasWorkers(groupId) ? "working" : "unattended";
        return count > 0 && (isRetained || state !== "working")
          ? { topic, groupId, count, partialOn, state, isRetained }
          : [];
      });
      if (!isServed && positions !== null && backlogs.length === 0) this.#finishedAt.set(partition, highWatermark);
      done(backlogs);
    });
  }
}

import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { ShareOffsetSources } from "../groups/index.ts";
import { mapConcurrently } from "../map-concurrently.ts";
import { type QueueGroup, queueGroups, SHARE_STATE_TOPIC, type TopicImage, topicNamed } from "../metadata/index.ts";
import type { Services } from "../requests/index.ts";
import type { TargetProgress } from "../schedule/index.ts";
import { type ShareStateStore, type ShareStateSummary, settingsFor, withoutLostRecords } from "../share/index.ts";

/** How far one group has come in one partition of a queue. */
export interface GroupPosition {
  readonly groupId: string;
  /** All earlier jobs are finished. */
  readonly startOffset: number;
  /** Number of later offsets that are finished too. */
  readonly finishedCount: number;
}

export interface QueueProgressOptions extends Pick<Services, "image" | "options"> {
  readonly store: Pick<ShareStateStore, "summarize">;
  readonly endOffsets: ShareOffsetSources["endOffsets"];
}

/** Reads the committed progress of the groups of a queue. Callbacks may be called synchronously. */
export class QueueProgress implements TargetProgress {
  readonly #options: QueueProgressOptions;

  constructor(options: QueueProgressOptions) {
    this.#options = options;
  }

  /** Returns the positions of the groups that count, or null if one cannot be read. */
  positions(
    { topicId, partition }: { readonly topicId: string; readonly partition: number },
    groups: readonly QueueGroup[],
    done: (positions: GroupPosition[] | null) => void,
  ): void {
    const { image, options, store } = this.#options;
    const read = ({ groupId }: QueueGroup, found: (summary: ShareStateSummary | null | number) => void) => {
      // The store would create the topic.
      if (topicNamed(image(), SHARE_STATE_TOPIC) === undefined) found(null);
      else store.summarize({ groupId, topicId, partition }, found);
    };
    mapConcurrently(groups, read, (summaries) => {
      if (summaries.some((summary) => typeof summary === "number")) return done(null);
      const hasOthers = groups.some(({ role }, at) => role === "declared" || summaries[at] !== null);
      const positionOf = ({ groupId, role }: QueueGroup, at: number): GroupPosition | [] => {
        const key = { groupId, topicId, partition };
        const summary = summaries[at] as ShareStateSummary | null;
        if (summary === null && (role === "possible" || (role === "default" && hasOthers))) return [];
        if (summary !== null && summary.startOffset >= 0) {
          const { startOffset, deliveryCompleteCount } = withoutLostRecords(summary, key, image());
          return { groupId, startOffset, finishedCount: Math.max(0, deliveryCompleteCount) };
        }
        const skipsExisting = settingsFor(image(), options, key).offsetReset === "latest";
        return skipsExisting ? [] : { groupId, startOffset: 0, finishedCount: 0 };
      };
      done(groups.flatMap(positionOf));
    });
  }

  endOffsets({ topicId, partitions }: TopicImage, done: (offsets: readonly number[] | null) => void): void {
    const keys = partitions.map(({ partition }) => ({ topicId, partition }));
    this.#options.endOffsets(keys, (endOffsetOf) => {
      const offsets = keys.map((key) => endOffsetOf(key));
      done(offsets.includes(undefined) ? null : (offsets as number[]));
    });
  }

  hasFinished(topic: TopicImage, endOffsets: readonly number[], done: (isFinished: boolean) => void): void {
    const known = queueGroups(this.#options.image(), topic);
    const groups = known.length > 0 ? known : [{ groupId: topic.name, role: "default" } as const];
    const check = (partition: number, checked: (isFinished: boolean) => void) => {
      const endOffset = endOffsets[partition]!;
      if (endOffset === 0) return checked(true);
      const gaps = topic.partitions[partition]?.restoreGaps;
      this.positions({ topicId: topic.topicId, partition }, groups, (positions) =>
        checked(positions?.some(({ startOffset }) => countOffsets(gaps, startOffset, endOffset) === 0) === true),
      );
    };
    mapConcurrently([...endOffsets.keys()], check, (results) => done(!results.includes(false)));
  }
}

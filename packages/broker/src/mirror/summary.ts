/** What a node's metrics report of a mirror. */
import type { ReplicaServices } from "../partitions/index.ts";
import { ageOf, FAILING_MS_MIN } from "./control/describe.ts";
import type { FollowerState } from "./control/follower.ts";
import type { ProgressExchange } from "./progress.ts";
import { totalLag } from "./progress.ts";
import type { RecordCopier } from "./records/record-copier.ts";
import { followedTopics, mirrorTopics, promotedTopics, settingsOf } from "./settings.ts";

/** A lag or an age is −1 if it is unknown. */
export interface MirrorSummary {
  /** The lag of the partitions that this node leads and copies. */
  readonly lags: readonly { readonly topic: string; readonly lagOffsets: number; readonly lagMs: number }[];
  /** By topic, including those whose leaders have moved to other nodes. */
  readonly copiedBytes: ReadonlyMap<string, number>;
  readonly failingPartitionCount: number;
  /** Absent unless this node is the controller, so that a sum over the nodes counts each topic once. */
  readonly cluster?: {
    readonly stoppedTopicCount: number;
    readonly lateTopicCount: number;
    /** Undefined if the mirror is stopped or promoted. */
    readonly offsetsAgeMs: number | undefined;
  };
}

/** @param parts `rounds` is undefined unless this node is the controller. */
export function summarizeMirror(
  services: ReplicaServices,
  { copier, progress, rounds }: { copier: RecordCopier; progress: ProgressExchange; rounds: FollowerState | undefined },
): MirrorSummary | undefined {
  const [image, nowMs] = [services.image(), services.ports.clock.nowMs()];
  const settings = settingsOf(image);
  if (settings === null) return undefined;
  const isFollowing = settings.state === "following";
  const followed = isFollowing ? followedTopics(image) : [];
  const names = new Map(followed.map(({ topicId, name }) => [topicId, name]));
  const copied = progress.local().filter(({ topicId }) => names.has(topicId));
  const byTopic = Map.groupBy(copied, ({ topicId }) => names.get(topicId)!);
  return {
    lags: Array.from(byTopic, ([topic, partitions]) => ({ topic, ...totalLag(partitions) })),
    // A counter starts at 0, so that a rate includes the first bytes.
    copiedBytes: new Map([...byTopic.keys().map((topic) => [topic, 0] as const), ...copier.copiedBytes]),
    failingPartitionCount: copied.filter(({ failingMs }) => failingMs >= FAILING_MS_MIN).length,
    ...(rounds && {
      cluster: {
        stoppedTopicCount: mirrorTopics(image).length - followed.length,
        lateTopicCount: [...promotedTopics(image).values()].filter(({ hasLateWrites }) => hasLateWrites).length,
        offsetsAgeMs: isFollowing ? ageOf(rounds.offsetsAtMs, nowMs) : undefined,
      },
    }),
  };
}

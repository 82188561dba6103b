import type { ResponseInputOf } from "@chronik/kafka-protocol";
import type { describeMirror } from "@chronik/kafka-protocol/internal";
import type { Task } from "@chronik/wal/internal";
import { topicNamed } from "../../metadata/index.ts";
import type { ReplicaServices } from "../../partitions/index.ts";
import { type ProgressExchange, totalLag } from "../progress.ts";
import { isFetched, mirrorTopics, promotedTopics, settingsOf } from "../settings.ts";
import { listOf } from "./context.ts";
import type { FollowerState } from "./follower.ts";
import { describeSettings } from "./start.ts";

/** Failures that last less long, such as an election at the source, are not shown. */
export const FAILING_MS_MIN = 5000;

export function* describe(
  services: ReplicaServices,
  exchange: ProgressExchange,
  state: FollowerState,
): Task<ResponseInputOf<typeof describeMirror>> {
  if (settingsOf(services.image()) === null) return {};
  const progress = yield* exchange.collect();
  const image = services.image();
  const settings = settingsOf(image);
  if (settings === null) return {};
  const nowMs = services.ports.clock.nowMs();
  const schemasLag = { lagOffsets: state.schemasAtMs === null ? -1 : 0, lagMs: ageOf(state.schemasAtMs, nowMs) };
  const readOnly = mirrorTopics(image).map((topic) => {
    const { name, partitions, mirror } = topic;
    const reports = partitions.map(({ partition }) => progress.of(topic, partition));
    const lag = isFetched(mirror) ? totalLag(reports) : schemasLag;
    const described = { name, partitionCount: partitions.length, ...lag };
    const reason = mirror.stopReason ?? (settings.state === "stopped" ? "chronik mirror stop was run" : null);
    if (reason !== null) return { ...described, lagOffsets: -1, state: "stopped", reason };
    if (!isFetched(mirror)) {
      return {
        ...described,
        state: state.schemasFailure === null ? "following" : "failing",
        reason: state.schemasFailure,
      };
    }
    const at = reports.findIndex((report) => report === undefined || report.failingMs >= FAILING_MS_MIN);
    if (at < 0) return { ...described, state: "following" };
    const problem = reports[at]?.problem ?? "it has no leader in this cluster that responds";
    return { ...described, state: "failing", reason: `partition ${at}: ${problem}` };
  });
  const promoted = Array.from(promotedTopics(image), ([name, { hasLateWrites }]) => {
    const partitionCount = topicNamed(image, name)?.partitions.length ?? 0;
    const reason = hasLateWrites ? describeLateWrites(state.lateRanges.get(name)) : null;
    return { name, partitionCount, state: "promoted", reason };
  });
  const isFollowing = settings.state === "following";
  const { obstacle } = state;
  const lasting = obstacle !== null && nowMs - obstacle.sinceMs >= FAILING_MS_MIN ? [obstacle] : [];
  const delays = lasting.map(({ topic, message }) => ({
    topic,
    message: `group offsets are delayed: ${message}`,
  }));
  return {
    state: settings.state,
    settings: describeSettings(settings),
    offsetsAgeMs: ageOf(state.offsetsAtMs, nowMs),
    completeAgeMs: ageOf(state.completeAtMs, nowMs),
    lateCheckFailure: state.lateCheckFailure,
    topics: [...readOnly, ...promoted],
    problems: isFollowing ? [...state.problems, ...delays] : [],
  };
}

export function describeLateWrites(ranges: readonly string[] = []): string {
  return `the source has records that are missing here${ranges.length === 0 ? "" : `: ${listOf(ranges, 100)}`}`;
}

export function ageOf(timeMs: number | null, nowMs: number): number {
  return timeMs === null ? -1 : Math.max(0, Math.ceil(nowMs - timeMs));
}

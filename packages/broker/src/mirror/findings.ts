/** What `chronik status` reports of a mirror. */
import { command, createFinding, type Finding } from "../finding.ts";
import { type MetadataImage, SCHEMAS_TOPIC } from "../metadata/index.ts";
import { describeLateWrites } from "./control/describe.ts";
import type { FollowerState } from "./control/follower.ts";
import { type PartitionProgress, totalLag } from "./progress.ts";
import type { SkippedRange } from "./records/record-copier.ts";
import { mirrorTopics, promotedTopics, settingsOf } from "./settings.ts";

/** A failure or a lag is a problem once it has lasted this long. */
const FAILING_MS_MAX = 30_000;
const LAG_MS_MAX = 60_000;
const SKIPPED_SHOWN_MS = 3_600_000;
/** More topics with the same kind of finding are only counted, so that an outage does not fill the report. */
const TOPICS_MAX = 5;
const STATUS = command("mirror", "status");

/** The findings that follow from the metadata. */
export function* checkMirror(image: MetadataImage): Iterable<Finding> {
  const settings = settingsOf(image);
  if (settings === null) return;
  const topics = mirrorTopics(image);
  if (settings.state === "following") {
    yield createFinding("mirror", {
      message: `this cluster mirrors cluster ${settings.sourceClusterId}; read-only topics: ${topics.length}`,
      advice: "they stay read-only until they are promoted",
      commands: [STATUS],
    });
  } else if (topics.length > 0) {
    yield createFinding("stoppedMirror", {
      message: `the mirror is stopped; read-only topics: ${topics.length}`,
      advice: "resume it, or promote or delete its topics",
      commands: [command("mirror", "start")],
    });
  }
  const stopped = topics.filter(({ mirror }) => mirror.stopReason !== undefined);
  yield* atMost(stopped, ({ name, mirror }) =>
    createFinding("stoppedMirror", {
      topic: name,
      message: `the mirror of topic ${name} has stopped: ${mirror.stopReason}`,
      advice:
        "it may have records that exist nowhere else; keep them with chronik mirror promote --force, or delete the " +
        "topic to get a new copy",
      commands: [STATUS],
    }),
  );
  const late = [...promotedTopics(image)].filter(([, { hasLateWrites }]) => hasLateWrites);
  yield* atMost(late, ([topic]) =>
    createFinding("lateMirrorWrite", {
      topic,
      message: `topic ${topic} was promoted, but ${describeLateWrites()}`,
      advice:
        "move the producers that still write there, and copy the records that you need; stopping the mirror after the last promotion clears this",
      commands: [STATUS, command("mirror", "stop")],
    }),
  );
}

export function* checkMissingSource(image: MetadataImage, nodeId: number): Iterable<Finding> {
  if (settingsOf(image)?.state !== "following") return;
  yield createFinding("failingMirror", {
    isLocal: true,
    message: `node ${nodeId} cannot mirror anything, because its configuration names no source`,
    advice: "set chronik.mirror.bootstrap.servers on it, and restart it",
  });
}

/** The findings of the partitions that this node leads. */
export function* checkCopies(
  image: MetadataImage,
  { nodeId, nowMs }: { readonly nodeId: number; readonly nowMs: number },
  progress: readonly PartitionProgress[],
  skipped: Iterable<SkippedRange>,
): Iterable<Finding> {
  if (settingsOf(image)?.state !== "following") return;
  const topics = [...Map.groupBy(progress, ({ topicId }) => image.topics.get(topicId)!)]
    .filter(([{ mirror }]) => mirror?.stopReason === undefined)
    .map(([{ name }, own]) => ({
      name,
      ...totalLag(own),
      failing: own.find((each) => each.failingMs >= FAILING_MS_MAX),
    }));
  const local = { isLocal: true, commands: [STATUS] };
  const failing = topics.filter((topic) => topic.failing !== undefined);
  yield* atMost(failing, ({ name, failing: first }) =>
    createFinding("failingMirror", {
      ...local,
      topic: name,
      message: `node ${nodeId} cannot mirror ${name}-${first!.partition}: ${first!.problem}`,
      advice: "the mirror continues when the cause is resolved; if the source is lost, promote with --force",
    }),
  );
  const behind = topics.filter((topic) => topic.failing === undefined && topic.lagMs > LAG_MS_MAX);
  yield* atMost(behind, ({ name, lagMs }) =>
    createFinding("mirrorLag", {
      ...local,
      topic: name,
      message: `the mirror of topic ${name} on node ${nodeId} is ${Math.round(lagMs / 1000)} s behind its source`,
      advice: "look for an open transaction at the source, and check the rate limit and the network",
    }),
  );
  const recent = [...skipped].filter(({ atMs }) => nowMs - atMs < SKIPPED_SHOWN_MS);
  yield* atMost(recent, ({ topic, partition, from, to }) =>
    createFinding("overtakenMirror", {
      isLocal: true,
      topic,
      message: `the source deleted offsets ${from} to ${to - 1} of ${topic}-${partition} before they were mirrored`,
      advice: "the mirror has continued at the source's first offset; consumers here have missed those records",
    }),
  );
}

/** The findings of the controller's rounds. */
export function* checkRounds(
  image: MetadataImage,
  nowMs: number,
  { problems, obstacle, schemasFailure }: FollowerState,
): Iterable<Finding> {
  if (settingsOf(image)?.state !== "following") return;
  const common = { isLocal: true, commands: [STATUS] };
  yield* atMost(problems, ({ topic, message }) =>
    createFinding("incompleteMirror", {
      ...common,
      topic,
      message,
      advice: "the mirror continues with the rest",
    }),
  );
  if (schemasFailure !== null) {
    yield createFinding("failingMirror", {
      ...common,
      topic: SCHEMAS_TOPIC,
      message: schemasFailure,
      advice: "records are still copied, and the schemas follow when the cause is resolved",
    });
  }
  if (obstacle === null || nowMs - obstacle.sinceMs < LAG_MS_MAX) return;
  yield createFinding("mirrorLag", {
    ...common,
    topic: obstacle.topic,
    message: `no group offsets have been mirrored for ${Math.round((nowMs - obstacle.sinceMs) / 1000)} s: ${obstacle.message}`,
    advice: "offsets are published once all mirror topics have the records that were written before them",
  });
}

function* atMost<Item>(items: readonly Item[], findingOf: (item: Item) => Finding): Iterable<Finding> {
  yield* items.slice(0, TOPICS_MAX).map(findingOf);
  if (items.length <= TOPICS_MAX) return;
  const first = findingOf(items[TOPICS_MAX]!);
  const message = `the mirror has ${items.length - TOPICS_MAX} more findings of kind ${first.kind}`;
  yield { ...first, topic: null, message, commands: [STATUS] };
}

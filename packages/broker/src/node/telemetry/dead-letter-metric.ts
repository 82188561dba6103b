import { errorCodes } from "@chronik/kafka-protocol";
import {
  countRemaining,
  DEAD_LETTER_TOPIC,
  parseRedriveGroupId,
  redriveGroupId,
} from "@chronik/kafka-protocol/internal";
import { type CommittedOffset, redriveProgress } from "../../groups/index.ts";
import { type TopicImage, topicNamed } from "../../metadata/index.ts";
import type { Metric, Sample } from "../../metrics/index.ts";
import type { GroupSource } from "./group-metrics.ts";

/**
 * The dead letters of each queue, reported by the coordinator of its redrive group. It is computed from offsets, so it
 * includes the later dead letters of other queues that share the topic.
 */
export function deadLetterMetric(source: GroupSource): Metric {
  return {
    name: "chronik_share_dead_letters",
    type: "gauge",
    help: "Records in a queue's dead-letter topic that have not been sent back",
    labels: ["group", "topic"],
    samples: () => samplesOf(source),
  };
}

function* samplesOf(source: GroupSource): Iterable<Sample> {
  const groups = source.groups();
  if (groups === undefined) return;
  const image = source.image();
  const deadLetterTopicOf = (group: string) =>
    topicNamed(image, image.groupConfigs.get(group)?.configs.get(DEAD_LETTER_TOPIC) ?? "");
  for (const [groupId, { offsets }] of groups.storedGroups()) {
    const labels = parseRedriveGroupId(groupId);
    const deadLetters = labels && deadLetterTopicOf(labels.group);
    if (deadLetters) yield* remaining(source, labels, deadLetters, offsets.get(deadLetters.name));
  }
  // Before the first redrive, only the default names of a queue's group and dead-letter topic reveal its topic.
  for (const group of image.groupConfigs.keys()) {
    const deadLetters = deadLetterTopicOf(group);
    if (deadLetters === undefined) continue;
    const names = [group, deadLetters.name.replace(/^dlq\./, "")];
    const topic = names.find((name) => name !== deadLetters.name && image.topicIdByName.has(name));
    // Nodes other than the coordinator return NOT_COORDINATOR.
    if (topic === undefined || groups.describe(redriveGroupId(topic, group)) !== errorCodes.GROUP_ID_NOT_FOUND)
      continue;
    yield* remaining(source, { group, topic }, deadLetters);
  }
}

function* remaining(
  source: GroupSource,
  labels: Sample["labels"],
  { topicId, partitions }: TopicImage,
  commits?: ReadonlyMap<number, CommittedOffset>,
): Iterable<Sample> {
  let value = 0;
  for (const image of partitions) {
    const { partition } = image;
    const log = source.offsets(topicId, partition);
    const commit = commits?.get(partition);
    const progress = commit === undefined ? [] : redriveProgress(topicId, image, commit);
    value +=
      log === undefined
        ? Number.NaN
        : countRemaining(progress, [log.logStartOffset ?? 0, log.highWatermark], image.restoreGaps);
  }
  // Omit an incomplete sum, which would understate the count.
  if (!Number.isNaN(value)) yield { labels, value };
}

import { ZERO_UUID } from "@chronik/kafka-protocol";
import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { CommittedOffset, GroupCoordinator } from "../../groups/index.ts";
import { memberCountOf, rewound } from "../../groups/index.ts";
import { type MetadataImage, type TopicImage, topicNamed } from "../../metadata/index.ts";
import type { Metric, Sample } from "../../metrics/index.ts";
import type { LogOffsets } from "./high-watermark-requests.ts";

export interface GroupSource {
  /** Undefined while the node has not started. */
  groups(): GroupCoordinator | undefined;
  image(): MetadataImage;
  /** Undefined if this node does not know the partition's offsets. */
  offsets(topicId: string, partition: number): LogOffsets | undefined;
}

interface Position {
  readonly partition: number;
  /** Undefined if the group has not committed an offset, in which case all records count as lag. */
  readonly committed: number | undefined;
  /** Undefined if the log's offsets are unknown. */
  readonly lag: number | undefined;
}

/** The metrics of kafka_exporter, for the groups that this node coordinates. */
export function groupMetrics(source: GroupSource): readonly Metric[] {
  const metric = (name: string, help: string, more: readonly string[], samples: Metric["samples"]): Metric => {
    const labels = ["consumergroup", ...more];
    return {
      name: `kafka_consumergroup_${name}`,
      type: "gauge",
      help,
      labels,
      isLarge: labels.includes("partition"),
      samples,
    };
  };
  const eachPosition = (read: (position: Position) => number | undefined): Metric["samples"] =>
    function* () {
      for (const { groupId: consumergroup, topic, positions } of positionsOf(source)) {
        for (const position of positions) {
          const value = read(position);
          const { partition } = position;
          if (value !== undefined) yield { labels: { consumergroup, topic, partition }, value };
        }
      }
    };
  const lags = eachPosition(({ lag }) => lag);
  const offsets = eachPosition(({ committed }) => committed);
  return [
    metric("lag", "Consumer lag of a group on a partition, in records", ["topic", "partition"], lags),
    metric("lag_sum", "Consumer lag of a group on a topic, in records", ["topic"], () =>
      sums(source, ({ lag }) => lag),
    ),
    metric("current_offset", "Committed offset of a group on a partition", ["topic", "partition"], offsets),
    metric("current_offset_sum", "Sum of a group's committed offsets on a topic", ["topic"], () =>
      sums(source, ({ committed }) => committed ?? 0),
    ),
    metric("members", "Members of a group", [], () => members(source)),
  ];
}

function* sums(source: GroupSource, read: (position: Position) => number | undefined): Iterable<Sample> {
  for (const { groupId: consumergroup, topic, positions } of positionsOf(source)) {
    let value = 0;
    for (const position of positions) value += read(position) ?? Number.NaN;
    // Omit an incomplete sum, which would understate the lag.
    if (!Number.isNaN(value)) yield { labels: { consumergroup, topic }, value };
  }
}

function* members(source: GroupSource): Iterable<Sample> {
  for (const [consumergroup, stored] of source.groups()?.storedGroups() ?? []) {
    yield { labels: { consumergroup }, value: memberCountOf(stored) };
  }
}

interface TopicPositions {
  readonly groupId: string;
  readonly topic: string;
  readonly positions: Iterable<Position>;
}

function* positionsOf(source: GroupSource): Iterable<TopicPositions> {
  for (const [groupId, { offsets }] of source.groups()?.storedGroups() ?? []) {
    for (const [name, partitions] of offsets) {
      const topic = topicNamed(source.image(), name);
      if (topic !== undefined) yield { groupId, topic: name, positions: positionsIn(source, topic, partitions) };
    }
  }
}

function* positionsIn(
  source: GroupSource,
  { topicId, partitions }: TopicImage,
  commits: ReadonlyMap<number, CommittedOffset>,
): Iterable<Position> {
  // Other offsets belong to a deleted topic of the same name.
  const isCurrent = (commit: CommittedOffset) => commit.topicId === topicId || commit.topicId === ZERO_UUID;
  if (![...commits.values()].some(isCurrent)) return;
  for (const image of partitions) {
    const { partition } = image;
    const commit = commits.get(partition);
    const committed = commit !== undefined && isCurrent(commit) ? rewound(commit, image).offset : undefined;
    const log = source.offsets(topicId, partition);
    // Deleting records does not move the committed offset, which can therefore be before the start of the log.
    const from = committed === undefined ? log?.logStartOffset : Math.max(committed, log?.logStartOffset ?? 0);
    const lag =
      log === undefined || from === undefined ? undefined : countOffsets(image.restoreGaps, from, log.highWatermark);
    yield { partition, committed, lag };
  }
}

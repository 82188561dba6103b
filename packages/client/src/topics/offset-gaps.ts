import { errorCodes } from "@chronik/kafka-protocol";
import { describeOffsetGaps, type OffsetGap } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { keyOf, type TopicPartition } from "./partitions.ts";

/** The offsets that restores have skipped, by {@link keyOf}. Partitions without any are absent. */
export type OffsetGaps = ReadonlyMap<string, readonly OffsetGap[]>;

/** Returns the gaps of the partitions' topics. Apache Kafka has none. */
export async function readOffsetGaps(
  cluster: Cluster,
  partitions: readonly Pick<TopicPartition, "topic">[],
): Promise<OffsetGaps> {
  const topics = Array.from(new Set(partitions.map(({ topic }) => topic)), (name) => ({ name }));
  if (topics.length === 0) return new Map();
  try {
    const response = await withRetries(() => cluster.request("any", describeOffsetGaps, { topics }));
    // A topic that is unknown or denied has no offsets to count either.
    return Map.groupBy(
      response.topics.flatMap(({ name: topic, gaps }) => gaps.map((gap) => ({ topic, ...gap }))),
      keyOf,
    );
  } catch (error) {
    if (error instanceof ClientError && error.kafkaCode === errorCodes.UNSUPPORTED_VERSION) return new Map();
    throw error;
  }
}

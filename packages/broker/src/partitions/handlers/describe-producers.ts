import { describeProducers, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { topicNamed, validateTopicName } from "../../metadata/index.ts";
import { describeInChunks, type ElementOf, type Handler, handler } from "../../requests/index.ts";
import type { Partition } from "../replica/partition.ts";
import type { ActiveProducer } from "../replica/producers/producer-state.ts";
import type { PartitionServices } from "../services.ts";

type TopicResponse = ElementOf<ResponseInputOf<typeof describeProducers>["topics"]>;
type PartitionResponse = ElementOf<TopicResponse["partitions"]>;
type Failure = Pick<PartitionResponse, "errorCode" | "errorMessage">;

/**
 * DescribeProducers (key 61).
 *
 * Behavior: returns the idempotent producers known to the local replica, leader or follower, with their last sequence
 * numbers and the start offsets of their open transactions.
 *
 * Version notes: there is one version.
 */
export function describeProducersHandler(services: PartitionServices): Handler<typeof describeProducers> {
  return handler(describeProducers, (request, _context, respond) => {
    const wanted = [...partitionsOf(request)].flatMap(([name, partitions]) =>
      Array.from(partitions, (partitionIndex) => ({ name, partitionIndex })),
    );
    const found = new Map<string, PartitionResponse[]>(request.topics.map(({ name }) => [name, []]));
    describeInChunks(
      wanted,
      services,
      ({ name, partitionIndex }) => found.get(name)!.push(describePartition(services, name, partitionIndex)),
      () => respond({ topics: Array.from(found, ([name, partitions]) => ({ name, partitions })) }),
    );
  });
}

/** Removes duplicates, because a partition may have thousands of producers. */
function partitionsOf({ topics }: RequestOf<typeof describeProducers>): ReadonlyMap<string, ReadonlySet<number>> {
  const named = new Map<string, Set<number>>();
  for (const { name, partitionIndexes } of topics) {
    const partitions = named.get(name) ?? new Set();
    for (const partition of partitionIndexes) partitions.add(partition);
    named.set(name, partitions);
  }
  return named;
}

function describePartition(services: PartitionServices, name: string, partitionIndex: number): PartitionResponse {
  const failed = (failure: Failure): PartitionResponse => ({ partitionIndex, activeProducers: [], ...failure });
  const invalid = validateTopicName(name);
  if (invalid !== null) return failed({ errorCode: errorCodes.INVALID_TOPIC_EXCEPTION, errorMessage: invalid });
  const topic = topicNamed(services.image(), name);
  if (topic?.partitions[partitionIndex] === undefined) {
    return failed({ errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION });
  }
  const partition = services.replicas.partition(topic.topicId, partitionIndex);
  if (partition === undefined) return failed({ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER });
  const producers = producersOf(partition);
  if (producers === null) return failed({ errorCode: errorCodes.KAFKA_STORAGE_ERROR });
  return {
    partitionIndex,
    errorCode: errorCodes.NONE,
    activeProducers: producers,
  };
}

/** Returns null if the log cannot be read. */
function producersOf(partition: Partition): readonly ActiveProducer[] | null {
  if (partition.fault !== null) return null;
  try {
    return partition.replica.activeProducers();
  } catch (error) {
    partition.fail(error as Error);
    return null;
  }
}

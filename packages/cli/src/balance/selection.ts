import { ClientError, type Cluster, findPartitions, type TopicPartition } from "@chronik/client";

/**
 * Returns a filter for the `[topic] [partition...]` arguments.
 *
 * @throws ClientError if the topic or a partition does not exist.
 */
export async function selectPartitions(
  cluster: Cluster,
  topic: string | undefined,
  numbers: readonly number[],
): Promise<(partition: TopicPartition) => boolean> {
  if (topic === undefined) return () => true;
  const { length } = await findPartitions(cluster, topic);
  const unknown = numbers.find((number) => number >= length);
  if (unknown !== undefined) {
    throw new ClientError("REFUSED", `topic ${topic} has no partition ${unknown}; its last partition is ${length - 1}`);
  }
  return (each) => each.topic === topic && (numbers.length === 0 || numbers.includes(each.partition));
}

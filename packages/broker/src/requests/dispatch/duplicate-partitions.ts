interface PartitionRequest {
  readonly partitionIndex: number;
}

interface TopicRequest {
  readonly name: string;
  readonly partitions: readonly PartitionRequest[];
}

/** Returns a predicate for partitions that occur more than once. */
export function duplicatePartitions(
  topics: readonly TopicRequest[],
): (name: string, wanted: PartitionRequest) => boolean {
  const countsOf = new Map<string, Map<number, number>>();
  for (const { name, partitions } of topics) {
    const counts = countsOf.get(name) ?? new Map<number, number>();
    for (const { partitionIndex } of partitions) counts.set(partitionIndex, (counts.get(partitionIndex) ?? 0) + 1);
    countsOf.set(name, counts);
  }
  return (name, { partitionIndex }) => countsOf.get(name)!.get(partitionIndex)! > 1;
}

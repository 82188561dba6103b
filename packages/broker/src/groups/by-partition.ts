/** Values by topic and partition. Inner maps are never empty. */
export type ByPartition<Value> = Map<string, Map<number, Value>>;

export function setIn<Value>(map: ByPartition<Value>, topic: string, partition: number, value: Value): void {
  const partitions = map.get(topic);
  if (partitions === undefined) map.set(topic, new Map([[partition, value]]));
  else partitions.set(partition, value);
}

export function removeFrom(map: ByPartition<unknown>, topic: string, partition: number): void {
  const partitions = map.get(topic);
  partitions?.delete(partition);
  if (partitions?.size === 0) map.delete(topic);
}

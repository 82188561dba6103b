import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { ControlError } from "./control-error.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { expectNoError } from "./retry.ts";

export interface PartitionLocation {
  readonly topic: string;
  readonly partition: number;
  /** The leader's node id. */
  readonly leader: number;
}

/**
 * Returns the partitions of a topic in order, with their leaders.
 *
 * @param options Set `isNew` if the topic was just created: a node that has not applied that yet is worth a retry.
 * @throws ControlError if the topic does not exist or a partition has no leader.
 */
export async function partitionsOf(
  nodes: LocalNodes,
  topic: string,
  { nodeId, isNew = false }: { readonly nodeId?: number; readonly isNew?: boolean } = {},
): Promise<PartitionLocation[]> {
  const body = { topics: [{ name: topic }], allowAutoTopicCreation: false };
  const response = await (nodeId === undefined
    ? nodes.requestAny(metadata, body)
    : nodes.request(nodeId, metadata, body));
  const [found] = response.topics;
  // A client would retry, but in a test setup a missing topic is a typo.
  if (found === undefined || found.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION)
    throw new ControlError(isNew ? "NOT_NOW" : "REFUSED", `there is no topic ${topic}`);
  expectNoError(`topic ${topic}`, found);
  const partitions = found.partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
  for (const { errorCode, partitionIndex } of partitions)
    expectNoError(`partition ${topic}-${partitionIndex}`, { errorCode });
  return partitions.map(({ partitionIndex, leaderId }) => ({ topic, partition: partitionIndex, leader: leaderId }));
}

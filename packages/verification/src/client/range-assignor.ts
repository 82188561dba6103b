import { consumerProtocolAssignment, consumerProtocolSubscription } from "@chronik/kafka-protocol";

/** The assignor's protocol name. */
export const RANGE = "range";

const VERSION = 1;

/** Encodes the subscription that a member sends in JoinGroup. */
export function encodeSubscription(topic: string): Uint8Array {
  return consumerProtocolSubscription.encode({ topics: [topic] }, VERSION);
}

/** Returns the assigned partitions of a topic. Empty bytes mean no partitions. */
export function decodeAssignment(bytes: Uint8Array, topic: string): number[] {
  if (bytes.length === 0) return [];
  const { assignedPartitions } = consumerProtocolAssignment.decode(bytes).value;
  return assignedPartitions.find((assigned) => assigned.topic === topic)?.partitions ?? [];
}

/** Assigns each member a contiguous range of partitions, as evenly as possible, in member id order. */
export function rangeAssignments(
  memberIds: readonly string[],
  topic: string,
  partitionCount: number,
): { memberId: string; assignment: Uint8Array }[] {
  const members = [...memberIds].sort();
  const share = Math.floor(partitionCount / members.length);
  const extra = partitionCount % members.length;
  let next = 0;
  return members.map((memberId, at) => {
    const partitions = Array.from({ length: share + (at < extra ? 1 : 0) }, () => next++);
    const assignedPartitions = partitions.length === 0 ? [] : [{ topic, partitions }];
    return { memberId, assignment: consumerProtocolAssignment.encode({ assignedPartitions }, VERSION) };
  });
}

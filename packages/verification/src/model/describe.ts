import { type MetadataCommand, type MetadataImage, type PartitionImage, TOPIC_ID } from "@chronik/broker/testing";
import { readBatches } from "@chronik/kafka-protocol";
import type { ReplicationMessage } from "@chronik/wal";
import { nameOf } from "./record-name.ts";

/** Summarizes a replication message. */
export function describeMessage(message: ReplicationMessage): string {
  const epoch = `epoch ${message.leaderEpoch}`;
  switch (message.kind) {
    case "subscribe": {
      const { logEndOffset, lastEpoch, durableEndOffset } = message;
      return (
        `subscribe in ${epoch}, log ends at ${logEndOffset} with epoch ${lastEpoch}, ` +
        `durable to ${durableEndOffset}`
      );
    }
    case "batches": {
      const records = Array.from(readBatches(message.payload), ({ header }) => nameOf(header)).join("");
      return (
        `${records === "" ? "no records" : records} at ${message.baseOffset}, high watermark ` +
        `${message.highWatermark}, in ${epoch}`
      );
    }
    case "acknowledge":
      return `durable to ${message.durableEndOffset}, in ${epoch}`;
    case "diverged":
      return `logs diverge: epoch ${message.epoch} ends at ${message.endOffset}, in ${epoch}`;
    case "refused":
      return `rejected: ${message.reason}, in ${epoch}`;
    case "unsubscribe":
      return `unsubscribe, in ${epoch}`;
  }
}

/** Summarizes a metadata proposal. */
export function describeCommand(command: MetadataCommand): string {
  if (command.kind !== "changeIsr") return command.kind;
  const isr = command.isr.map(({ nodeId }) => nodeId);
  return `ISR ${isr} proposed by node ${command.leader} in epoch ${command.leaderEpoch}`;
}

/** Returns the model's only partition. */
export function partitionOf(image: MetadataImage): PartitionImage {
  return image.topics.get(TOPIC_ID)!.partitions[0]!;
}

/** Summarizes the partition's metadata. */
export function describePartition(image: MetadataImage): string {
  const { leader, leaderEpoch, isr } = partitionOf(image);
  return `${leader === -1 ? "no leader" : `leader ${leader}`} in epoch ${leaderEpoch}, ISR ${isr}`;
}

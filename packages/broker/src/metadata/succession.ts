import { assert } from "@chronik/wal/internal";
import { deletedChanges } from "./delta.ts";
import { type MetadataImage, NO_LEADER, type PartitionImage } from "./image.ts";
import { PersistentMap } from "./persistent-map.ts";

/**
 * Asserts what no command may do to an image, before the node acts on the result. It checks only changes, so an image
 * that was imported or written by another version cannot fail it.
 */
export function assertSuccessor(before: MetadataImage, after: MetadataImage): void {
  assert(after.nextProducerId >= before.nextProducerId, "producer ids are never reused");
  assert((after.highestSchemaId ?? 0) >= (before.highestSchemaId ?? 0), "schema ids are never reused");
  if (after.topics === before.topics && after.deletedTopics === before.deletedTopics) return;
  const changes = [...PersistentMap.changesBetween(before.topics, after.topics), ...deletedChanges(before, after)];
  for (const { before: earlier, after: later } of changes) {
    if (earlier === undefined || later === undefined || earlier.partitions === later.partitions) continue;
    assert(later.partitions.length >= earlier.partitions.length, "a topic never loses a partition");
    for (let at = 0; at < earlier.partitions.length; at++) {
      if (later.partitions[at] !== earlier.partitions[at])
        assertPartition(earlier.partitions[at]!, later.partitions[at]!);
    }
  }
}

function assertPartition(before: PartitionImage, after: PartitionImage): void {
  assert(after.leaderEpoch >= before.leaderEpoch, "a leader epoch never decreases");
  assert(after.partitionEpoch >= before.partitionEpoch, "a partition epoch never decreases");
  assert(after.isr.length > 0 || before.isr.length === 0, "an ISR never becomes empty");
  if (after.leader === NO_LEADER) return;
  if (after.leader !== before.leader) {
    assert(after.leaderEpoch > before.leaderEpoch, "a new leader has a new epoch");
    assert(after.isr.includes(after.leader), "a new leader is in the ISR");
  }
  for (const node of before.replicas) {
    assert(
      after.leaderEpoch > before.leaderEpoch || after.replicas.includes(node),
      "removing a replica ends the epoch",
    );
  }
}

import {
  alterShareGroupOffsets,
  createDelegationToken,
  deleteShareGroupOffsets,
  describeDelegationToken,
  describeShareGroupOffsets,
  shareAcknowledge,
  shareFetch,
  shareGroupDescribe,
  shareGroupHeartbeat,
} from "@chronik/kafka-protocol";
import {
  acknowledgeLosses,
  cancelReassignments,
  checkReassignments,
  confirmMoves,
  describeOffsetGaps,
  describeQueue,
  discardDeletedTopics,
  IMPORTED_USERS_MAX,
  importUsers,
  LOST_BACKUPS_MAX,
  promoteMirror,
  REPAIR_GAPS_MAX,
  repairBackup,
  restoreTopic,
  startMirror,
} from "@chronik/kafka-protocol/internal";

/**
 * Maximum total number of array elements by API key, for requests whose items cannot all be handled over several event
 * loop turns. The decoder enforces it before it allocates an array, so it also bounds memory and authorization.
 */
export const ELEMENT_LIMITS: ReadonlyMap<number, number> = new Map([
  // Most elements are acknowledgement types, of which there can be one per locked record.
  [shareFetch.key, 250_000],
  [shareAcknowledge.key, 250_000],
  [shareGroupHeartbeat.key, 100_000],
  [shareGroupDescribe.key, 100_000],
  [describeShareGroupOffsets.key, 100_000],
  [alterShareGroupOffsets.key, 100_000],
  [deleteShareGroupOffsets.key, 100_000],
  [createDelegationToken.key, 10_000],
  [describeDelegationToken.key, 100_000],
  [describeQueue.key, 100_000],
  [describeOffsetGaps.key, 100_000],
  // A rebalance checks its whole plan at once. This fits 100,000 topics of one partition with eight replicas.
  [checkReassignments.key, 1_000_000],
  [cancelReassignments.key, 1_000_000],
  [restoreTopic.key, 200],
  [discardDeletedTopics.key, 100_000],
  [repairBackup.key, REPAIR_GAPS_MAX + LOST_BACKUPS_MAX],
  [confirmMoves.key, 10_000],
  [acknowledgeLosses.key, 10_000],
  [startMirror.key, 1000],
  [promoteMirror.key, 1000],
  // A user has up to two credentials.
  [importUsers.key, 3 * IMPORTED_USERS_MAX],
]);

/**
 * The rules by which commands were applied at the feature levels before `LEVELS.oldest`. A stored log must replay to
 * the image that its release computed, so the functions in `apply/` follow these rules while the image is at such a
 * level. No node serves clients or proposes commands there.
 */

/** The level of a log that has never set one, which includes an empty log. */
export const IMPLICIT_LEVEL = 2;

/** Each rule, with the feature level that ended it. */
const OLD_RULES = {
  /** A reassignment could be canceled or retargeted as long as one in-sync replica remained. */
  keepsOneCopy: 4,
  /** The replication factor could not exceed the number of nodes that were up. */
  needsLiveNodes: 5,
  /** A manual reassignment did not record the number of replicas that the operator wanted. */
  forgetsReplicaCount: 5,
  /** The cluster had no instance id. */
  hasNoInstanceId: 5,
  /** The metadata had no dynamic node configurations, and so could not store a hold. */
  hasNoNodeConfigs: 7,
  /** The presence of `flush.messages` marked a topic that had acknowledged records early; see `flush-messages.ts`. */
  marksByFlushMessages: 8,
  /** Topic configurations were validated one by one, and could conflict. */
  allowsConflictingConfigs: 8,
  /** Deletions of users were not counted. */
  ignoresDeletedUsers: 13,
  /** A failed replica could not take part in an unclean election. */
  excludesFailedReplicas: 13,
  /** A node that joined caused no rebalance. */
  ignoresJoinedNodes: 15,
  /** `cordoned.log.dirs` was stored without effect. */
  ignoresCordons: 15,
  /** Only the proposer of a command checked the deletion protection. */
  ignoresProtection: 18,
  /** A partition did not record since which epoch its leader had led. */
  forgetsLeaderStart: 18,
  /** A partition did not record its lost offsets. */
  forgetsLosses: 18,
  /** A reassignment that copied nothing removed replicas without verifying a remaining one. */
  removesUnverified: 21,
  /** A loss did not record the records that an elected replica brought back. */
  forgetsReturnedRecords: 22,
  /** A loss did not stay open until it was acknowledged. */
  closesLosses: 23,
} as const;

export function followsOldRule(
  { featureLevel }: { readonly featureLevel: number },
  rule: keyof typeof OLD_RULES,
): boolean {
  return featureLevel < OLD_RULES[rule];
}

/**
 * States of a classic group, as named by Kafka's tools:
 *
 * - Empty → PreparingRebalance: the group collects its members' JoinGroup requests. It returns to Empty if no member is
 *   left.
 * - PreparingRebalance → CompletingRebalance: the members know the new generation and wait for the leader's assignment.
 * - CompletingRebalance → Stable: the assignment is committed to the log.
 * - CompletingRebalance or Stable → PreparingRebalance: another rebalance starts.
 * - Any state → Dead: the group is being deleted, or has moved to another coordinator.
 */
export type GroupState = "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Stable" | "Dead";

/** States of a consumer protocol group, as named by Kafka's tools. */
export type ConsumerGroupState = "Empty" | "Reconciling" | "Stable" | "Dead";

const STATES_BEFORE: Readonly<Record<GroupState, readonly GroupState[]>> = {
  Empty: ["PreparingRebalance"],
  PreparingRebalance: ["Empty", "CompletingRebalance", "Stable"],
  CompletingRebalance: ["PreparingRebalance"],
  Stable: ["CompletingRebalance"],
  Dead: ["Empty", "PreparingRebalance", "CompletingRebalance", "Stable"],
};

export function mayBecome(from: GroupState, to: GroupState): boolean {
  return STATES_BEFORE[to].includes(from);
}

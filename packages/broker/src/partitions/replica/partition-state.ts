import { assert } from "@chronik/wal/internal";
import type { Leadership } from "./isr/isr-membership.ts";

/** The role of a local replica. `sinceEpoch` is the first epoch of this node's uninterrupted leadership. */
export type PartitionState =
  /** Another node leads, or none does. Every replica starts here. */
  | { readonly kind: "follower" }
  | { readonly kind: "leader"; readonly leadership: Leadership; readonly sinceEpoch: number }
  /**
   * Between two epochs of the same leader, while the waiters of the old one are completed. They cannot append, but they
   * see that the leadership continues, so share partitions keep their acquisition locks.
   */
  | { readonly kind: "reelected"; readonly sinceEpoch: number }
  /** The log has failed. The replica returns to service only as a new `Partition`. */
  | { readonly kind: "failed"; readonly fault: Error }
  /** Torn down. `fault` is the log's first failure, which a write in flight may also report after the teardown. */
  | { readonly kind: "closed"; readonly fault: Error | null };

export type PartitionStateKind = PartitionState["kind"];

const SUCCESSORS: Readonly<Record<PartitionStateKind, readonly PartitionStateKind[]>> = {
  follower: ["leader", "failed", "closed"],
  leader: ["follower", "reelected", "failed", "closed"],
  reelected: ["leader", "failed", "closed"],
  failed: ["closed"],
  closed: ["closed"],
};

export function canBecome(state: PartitionState, kind: PartitionStateKind): boolean {
  return SUCCESSORS[state.kind].includes(kind);
}

/** Returns the log's failure, or null. */
export function faultOf(state: PartitionState): Error | null {
  return state.kind === "failed" || state.kind === "closed" ? state.fault : null;
}

export function assertTransition(from: PartitionState, to: PartitionState): void {
  assert(canBecome(from, to.kind), "a replica enters only a state that may follow its current one");
  assert(faultOf(from) === null || faultOf(to) === faultOf(from), "a replica keeps the first failure of its log");
}

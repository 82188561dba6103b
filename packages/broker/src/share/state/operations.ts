/** The operations of the share coordinator, and the record that each of them appends. */
import { errorCodes } from "@chronik/kafka-protocol";
import { DELIVERY_STATES, type SharePartitionKey, type ShareState } from "../ports.ts";
import type { StateRecord } from "./state-records.ts";
import { type StoredState, updated } from "./stored-states.ts";

/** The index of a kind is its code in peer requests. */
export const OPERATION_KINDS = ["read", "write", "initialize", "summarize", "delete"] as const;

export interface Operation {
  readonly kind: (typeof OPERATION_KINDS)[number];
  readonly key: SharePartitionKey;
  /** The arguments. Fields that the kind does not use are as in {@link NO_STATE}. */
  readonly state: ShareState;
}

/** An operation as sent to its coordinator. */
export interface Attempt extends Operation {
  /** The leader epoch of the `__share_group_state` partition. No other epoch may apply the attempt. */
  readonly coordinatorEpoch: number;
  /** Increases with each attempt of the sending process. */
  readonly sequence: number;
}

/** An error code, or the state for a successful `read` or `summarize`. */
export type OperationResult = ShareState | number;

export const NO_STATE: ShareState = {
  stateEpoch: -1,
  leaderEpoch: -1,
  startOffset: -1,
  deliveryCompleteCount: -1,
  batches: [],
};

/** Maximum size of the records in one append, and of one peer request or response. Their limits are 1 MiB. */
export const BATCH_BYTES_MAX = 900_000;

/** Keeps a snapshot below {@link BATCH_BYTES_MAX}. Record locks limit the state to a fraction of this. */
export const STATE_BATCHES_MAX = 40_000;

/** Returns an upper bound for the encoded size of a record, an attempt or a result. */
export function encodedBytes({ groupId }: SharePartitionKey, state: Pick<ShareState, "batches">): number {
  return 128 + Math.min(3 * groupId.length, 2 ** 15) + 20 * state.batches.length;
}

export interface SnapshotPolicy {
  readonly updatesPerSnapshot: number;
  nowMs(): number;
}

/** Returns the record to append, or the result if there is nothing to append. */
export function planOperation(
  { kind, key, state: given }: Operation,
  stored: StoredState | undefined,
  policy: SnapshotPolicy,
): StateRecord | number {
  // Appended even if there is no state: only a commit proves that no newer coordinator has any.
  if (kind === "delete") {
    const isNewer = given.stateEpoch !== -1 && stored !== undefined && stored.state.stateEpoch > given.stateEpoch;
    return isNewer ? errorCodes.FENCED_STATE_EPOCH : { kind: "tombstone", key };
  }
  if (kind === "initialize") {
    const stateEpoch = stored?.state.stateEpoch ?? -1;
    if (stored !== undefined && stateEpoch >= given.stateEpoch) {
      return stateEpoch === given.stateEpoch ? errorCodes.NONE : errorCodes.FENCED_STATE_EPOCH;
    }
    const deliveryCompleteCount = given.startOffset === -1 ? -1 : completeCountOf(given);
    return snapshotRecord(key, { ...given, deliveryCompleteCount }, stored, policy);
  }
  if (stored === undefined) return errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  if (kind === "summarize") return errorCodes.NONE;
  const { state, snapshotEpoch, updateCount } = stored;
  if (given.leaderEpoch < state.leaderEpoch) return errorCodes.FENCED_LEADER_EPOCH;
  if (kind === "write" && given.stateEpoch !== state.stateEpoch) return errorCodes.FENCED_STATE_EPOCH;
  // A read appends an empty change, which stores its leader epoch and proves that the result is current.
  const change = kind === "write" ? given : { ...state, leaderEpoch: given.leaderEpoch, batches: [] };
  // Each changed batch can split a stored one.
  const mayOverflow = state.batches.length + 2 * change.batches.length > STATE_BATCHES_MAX;
  if (updateCount < policy.updatesPerSnapshot && !mayOverflow) {
    return { kind: "update", key, value: { ...change, snapshotEpoch } };
  }
  const next = updated(state, change);
  if (next.batches.length > STATE_BATCHES_MAX) return errorCodes.MESSAGE_TOO_LARGE;
  return snapshotRecord(key, next, stored, policy);
}

/** Returns -1 if the count exceeds the stored field, as it can with the gaps of a compacted log. */
function completeCountOf({ batches }: ShareState): number {
  const { acknowledged, archived } = DELIVERY_STATES;
  const count = batches
    .filter(({ deliveryState }) => deliveryState === acknowledged || deliveryState === archived)
    .reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0);
  return count < 2 ** 31 ? count : -1;
}

export function snapshotRecord(
  key: SharePartitionKey,
  state: ShareState,
  stored: StoredState | undefined,
  policy: SnapshotPolicy,
): StateRecord {
  const snapshotEpoch = stored === undefined ? 0 : (stored.snapshotEpoch + 1) % 2 ** 31;
  return { kind: "snapshot", key, value: { ...state, snapshotEpoch, timestampMs: policy.nowMs() } };
}

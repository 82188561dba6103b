import type { ShardState } from "../../coordinator/index.ts";
import type { SharePartitionKey, ShareState } from "../ports.ts";
import { coordinatorKey } from "./coordinator-key.ts";
import { mergeBatches } from "./merge-batches.ts";
import type { StateRecord } from "./state-records.ts";

export interface StoredState {
  readonly key: SharePartitionKey;
  readonly state: ShareState;
  readonly snapshotEpoch: number;
  /** Number of updates since the last snapshot. */
  readonly updateCount: number;
  /** The offset of its last record; `Infinity` if that was written after loading. */
  readonly offset: number;
}

/** The share partitions of one `__share_group_state` partition, built from its committed records. */
export class StoredStates implements ShardState<StateRecord> {
  readonly #byKey = new Map<string, StoredState>();

  /** By {@link coordinatorKey}. */
  get byKey(): ReadonlyMap<string, StoredState> {
    return this.#byKey;
  }

  apply(record: StateRecord, _producer?: unknown, offset = Number.POSITIVE_INFINITY): void {
    const { key } = record;
    const id = coordinatorKey(key);
    if (record.kind === "tombstone") {
      this.#byKey.delete(id);
    } else if (record.kind === "snapshot") {
      const state = updated({ ...record.value, batches: [] }, record.value);
      this.#byKey.set(id, { key, state, snapshotEpoch: record.value.snapshotEpoch, updateCount: 0, offset });
    } else {
      const stored = this.#byKey.get(id);
      // The update's snapshot was pruned, so a newer snapshot or a tombstone follows.
      if (stored === undefined) return;
      const state = updated(stored.state, record.value);
      this.#byKey.set(id, { ...stored, state, updateCount: stored.updateCount + 1, offset });
    }
  }

  /** This topic has no transactional records. */
  applyEnd(): void {}
}

/** Returns the state after a change. Applying a change twice has the same result as applying it once. */
export function updated(state: ShareState, change: Omit<ShareState, "stateEpoch">): ShareState {
  const startOffset = change.startOffset === -1 ? state.startOffset : change.startOffset;
  return {
    stateEpoch: state.stateEpoch,
    leaderEpoch: Math.max(state.leaderEpoch, change.leaderEpoch),
    startOffset,
    deliveryCompleteCount: change.deliveryCompleteCount,
    batches: mergeBatches(state.batches, change.batches, startOffset),
  };
}

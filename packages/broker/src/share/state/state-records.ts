import {
  ProtocolError,
  shareSnapshotKey,
  shareSnapshotValue,
  shareUpdateKey,
  shareUpdateValue,
} from "@chronik/kafka-protocol";
import type { CoordinatorRecord } from "../../coordinator/index.ts";
import { CoordinatorError } from "../../coordinator/index.ts";
import { DELIVERY_STATES, type SharePartitionKey, type ShareState, type StateBatch } from "../ports.ts";

export interface StateSnapshot extends ShareState {
  /** Increases with each snapshot of the share partition. */
  readonly snapshotEpoch: number;
  readonly timestampMs: number;
}

/** A leader epoch or start offset of -1 leaves the stored one unchanged. */
export type StateUpdate = Omit<StateSnapshot, "stateEpoch" | "timestampMs">;

/** A decoded record of `__share_group_state`, which uses Kafka's format. */
export type StateRecord = { readonly key: SharePartitionKey } & (
  | { readonly kind: "snapshot"; readonly value: StateSnapshot }
  | { readonly kind: "update"; readonly value: StateUpdate }
  | { readonly kind: "tombstone" }
);

type EncodedBatch = Record<keyof StateBatch, number>;

export function encodeStateRecord(record: StateRecord): CoordinatorRecord {
  if (record.kind === "tombstone") return { key: shareSnapshotKey.encode(record.key), value: null };
  const fields = { ...record.value, stateBatches: record.value.batches };
  if (record.kind === "update") {
    return { key: shareUpdateKey.encode(record.key), value: shareUpdateValue.encode(fields, 0) };
  }
  const { timestampMs } = record.value;
  const value = shareSnapshotValue.encode({ ...fields, createTimestamp: timestampMs, writeTimestamp: timestampMs }, 0);
  return { key: shareSnapshotKey.encode(record.key), value };
}

/**
 * Returns null for an unknown record type.
 *
 * @throws CoordinatorError INVALID_RECORD if the record is corrupt.
 */
export function decodeStateRecord(record: CoordinatorRecord): StateRecord | null {
  try {
    return decode(record);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new CoordinatorError("INVALID_RECORD", `a record of __share_group_state is corrupt: ${error.message}`, {
      cause: error,
    });
  }
}

/** @throws ProtocolError if a batch is empty or has an unknown state. */
export function checkedBatches(batches: readonly EncodedBatch[]): readonly StateBatch[] {
  for (const { firstOffset, lastOffset, deliveryState } of batches) {
    if (firstOffset <= lastOffset && deliveryState >= 0 && deliveryState <= DELIVERY_STATES.archived) continue;
    throw new ProtocolError("OUT_OF_RANGE", `offsets ${firstOffset} to ${lastOffset} have the state ${deliveryState}`);
  }
  return batches as readonly StateBatch[];
}

function decode({ key, value }: CoordinatorRecord): StateRecord | null {
  if (shareUpdateKey.accepts(key) && value !== null) {
    const { stateBatches, ...fields } = shareUpdateValue.decode(value).value;
    const update = { ...fields, batches: checkedBatches(stateBatches) };
    return { kind: "update", key: shareUpdateKey.decode(key), value: update };
  }
  if (!shareSnapshotKey.accepts(key)) return null;
  if (value === null) return { kind: "tombstone", key: shareSnapshotKey.decode(key) };
  const { stateBatches, createTimestamp: _, writeTimestamp, ...fields } = shareSnapshotValue.decode(value).value;
  const snapshot = { ...fields, timestampMs: writeTimestamp, batches: checkedBatches(stateBatches) };
  return { kind: "snapshot", key: shareSnapshotKey.decode(key), value: snapshot };
}

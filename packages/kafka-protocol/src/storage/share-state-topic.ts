/**
 * The `__share_group_state` records. A snapshot replaces the state of a share partition, an update is merged into it,
 * and a tombstone with a snapshot's key deletes it.
 */
import { array, int8, int16, int32, int64, string, uuid } from "../schema/field.ts";
import { KeyCodec } from "../schema/keyed.ts";
import { VersionedCodec } from "../schema/versioned.ts";

const sharePartition = { groupId: string(), topicId: uuid(), partition: int32() };

const stateBatches = array({
  of: { firstOffset: int64(), lastOffset: int64(), deliveryState: int8(), deliveryCount: int16() },
});

/** Key of a snapshot in `__share_group_state`. */
export const shareSnapshotKey = new KeyCodec({ name: "ShareSnapshotKey", kinds: [0], fields: sharePartition });

/** The whole state of a share partition. */
export const shareSnapshotValue = new VersionedCodec({
  name: "ShareSnapshotValue",
  versions: "0",
  flexible: "0+",
  fields: {
    snapshotEpoch: int32(),
    stateEpoch: int32(),
    leaderEpoch: int32(),
    startOffset: int64(),
    deliveryCompleteCount: int32({ tag: 0, default: -1 }),
    createTimestamp: int64(),
    writeTimestamp: int64(),
    stateBatches,
  },
});

/** Key of an update in `__share_group_state`. */
export const shareUpdateKey = new KeyCodec({ name: "ShareUpdateKey", kinds: [1], fields: sharePartition });

/** A change that is merged into the state of a share partition. */
export const shareUpdateValue = new VersionedCodec({
  name: "ShareUpdateValue",
  versions: "0",
  flexible: "0+",
  fields: {
    snapshotEpoch: int32(),
    leaderEpoch: int32(),
    startOffset: int64(),
    deliveryCompleteCount: int32({ tag: 0, default: -1 }),
    stateBatches,
  },
});

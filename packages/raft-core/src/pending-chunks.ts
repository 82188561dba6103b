import type { InstallSnapshotRequest } from "./message.ts";
import type { SnapshotReceiver } from "./snapshot-receiver.ts";
import type { SnapshotChunk, StoredSnapshot } from "./stored-snapshot.ts";

/** A chunk that the leader has to read from its store and send as the `data` of `message`. */
export interface ChunkToSend {
  readonly message: InstallSnapshotRequest;
  readonly snapshot: StoredSnapshot;
  readonly sizeBytes: number;
}

/** A chunk that a follower has accepted and is writing to its store. */
export interface ChunkToStore {
  readonly receiver: SnapshotReceiver;
  readonly message: InstallSnapshotRequest;
  readonly chunk: SnapshotChunk;
  isHandedOut: boolean;
}

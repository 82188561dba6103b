import { decodeConfiguration, isWitness } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { NO_DATA, type NodeId, type Snapshot } from "./entry.ts";
import { invariant } from "./error.ts";
import type { Leading } from "./leading.ts";
import { resolveLostState } from "./lost-state.ts";
import type { InstallSnapshotRequest, InstallSnapshotResponse } from "./message.ts";
import type { ChunkToStore } from "./pending-chunks.ts";
import type { Progress, Transfer } from "./progress.ts";
import { SnapshotReceiver } from "./snapshot-receiver.ts";
import { completedBy, decodeStoredSnapshot, type StoredSnapshot } from "./stored-snapshot.ts";
import { withoutData } from "./witness.ts";

/*
 * Sends snapshots to followers whose next entry is compacted (section 7; thesis, section 5.3). Chunks are sent one at a
 * time: a response that reports a new offset requests the next, and a chunk without a response is sent again after a
 * timeout. The follower stores the snapshot with its next write and acknowledges it once that is durable.
 *
 * With `storedSnapshots`, the application reads and writes the chunks, and the protocol is the same.
 */

/** Leader: starts a snapshot transfer, unless the follower has been silent and is probably down. */
export function startSnapshot(core: RaftCore, to: NodeId, progress: Progress): void {
  if (progress.ticksSinceContact >= core.options.electionTimeoutTicks) return;
  const { snapshot } = core.log;
  invariant(snapshot !== undefined, "a compacted log has a snapshot");
  if (isWitness(core.configuration, to)) progress.becomeSnapshot(withoutData(snapshot));
  else progress.becomeSnapshot(snapshot, core.options.storedSnapshots ? decodeStoredSnapshot(snapshot) : undefined);
}

/** Leader: sends the next chunk, unless one is in flight. */
export function sendSnapshotChunk(core: RaftCore, to: NodeId, progress: Progress): void {
  const { transfer } = progress;
  if (transfer === undefined || transfer.waiting) return;
  const { snapshot, stored, offset } = transfer;
  const totalBytes = sizeOf(transfer);
  const end = Math.min(offset + core.options.snapshotChunkBytes, totalBytes);
  transfer.waiting = true;
  markSent(core, to);
  const message: InstallSnapshotRequest = {
    kind: "installSnapshotRequest",
    from: core.id,
    to,
    term: core.term,
    snapshotIndex: snapshot.index,
    snapshotTerm: snapshot.term,
    configuration: snapshot.configuration,
    totalBytes,
    offset,
    data: stored === undefined ? snapshot.data.subarray(offset, end) : NO_DATA,
    ...(snapshot.dataOmitted === undefined ? {} : { dataOmitted: snapshot.dataOmitted }),
  };
  // A leader's term and vote are durable, so the message would not be withheld.
  if (stored !== undefined) core.chunksToSend.push({ message, snapshot: stored, sizeBytes: end - offset });
  else core.send(message);
}

/**
 * Leader: called for a heartbeat response. The chunk in flight counts as lost if it still has no response an election
 * timeout after the follower responded to a later heartbeat. A slow link that keeps its messages in order delays that
 * heartbeat too, so the follower has the whole timeout to write the chunk, however long it took to arrive.
 */
export function retransmitLostChunk(core: RaftCore, progress: Progress, round: number): void {
  const { transfer } = progress;
  if (transfer === undefined || round <= transfer.sentInRound) return;
  transfer.overdueTicks ??= 0;
  if (transfer.overdueTicks < core.options.electionTimeoutTicks) return;
  if (transfer.isUnreadable && transfer.snapshot.index !== core.log.snapshot?.index) progress.becomeProbe();
  else transfer.waiting = false;
}

/** Leader: starts the timeout of a chunk. It restarts for a stored chunk, which heartbeats overtake during its read. */
export function markSent({ leading }: RaftCore, to: NodeId): void {
  const transfer = leading?.progress.get(to)?.transfer;
  if (leading === undefined || transfer === undefined) return;
  transfer.overdueTicks = undefined;
  transfer.sentInRound = leading.heartbeatRound;
}

/** Leader: notes that a transfer cannot continue until there is a newer snapshot. */
export function markUnreadable(core: RaftCore, to: NodeId): void {
  const transfer = core.leading?.progress.get(to)?.transfer;
  if (transfer === undefined) return;
  transfer.isUnreadable = true;
  // A newer snapshot needs a newer entry, which an idle group would not get.
  if (core.log.lastIndex === core.log.snapshot?.index) core.appendNew("noop", [NO_DATA]);
}

/** Leader: records how many bytes the follower has received. */
export function handleInstallSnapshotResponse(
  core: RaftCore,
  leading: Leading,
  message: InstallSnapshotResponse,
): void {
  const progress = leading.progress.get(message.from);
  if (progress === undefined) return;
  progress.heard();
  const { transfer } = progress;
  if (transfer === undefined || transfer.snapshot.index !== message.snapshotIndex) return;
  if (message.offset > sizeOf(transfer)) {
    core.refused.malformed++;
    return;
  }
  // This is the response to a copy of the previous chunk. If it also requested the next one, every later chunk would be
  // sent twice, and each further copy would add another stream.
  if (message.offset === transfer.offset) return;
  // The offset can decrease if the follower restarted. A delayed response costs one duplicate chunk.
  transfer.offset = message.offset;
  transfer.waiting = false;
}

/** Follower: receives a chunk. The caller has checked that the sender is the leader of the current term. */
export function handleInstallSnapshotRequest(core: RaftCore, message: InstallSnapshotRequest): void {
  if ((message.dataOmitted === true) !== core.options.witness) {
    core.refused.conflicting++;
    return;
  }
  if (acknowledgeIfCovered(core, message)) return;
  if (message.totalBytes > core.options.snapshotBytesMax) {
    core.refused.malformed++;
    return;
  }
  // The store takes one chunk at a time. The leader sends this one again.
  if (core.chunkToStore !== undefined) return;
  if (core.receiver === undefined || !core.receiver.belongsTo(message)) core.receiver = new SnapshotReceiver(message);
  const { receiver } = core;
  if (!core.options.storedSnapshots) {
    receiver.take(message);
    respond(core, message, receiver.offset, receiver.complete);
  } else if (message.offset === receiver.offset) {
    const { offset, data, totalBytes } = message;
    core.chunkToStore = { receiver, message, chunk: { offset, data, totalBytes }, isHandedOut: false };
  } else respond(core, message, receiver.offset, undefined);
}

/** Follower: continues after the store has written a chunk. The last chunk has the snapshot as its `result`. */
export function handleChunkStored(core: RaftCore, result: StoredSnapshot | undefined): void {
  const { receiver, message, chunk } = handedOutChunk(core);
  const stored = completedBy(chunk, result);
  core.chunkToStore = undefined;
  // While the chunk was written, the leader may have changed, or delayed appends may have brought the log up to date.
  if (core.receiver !== receiver || acknowledgeIfCovered(core, message)) return;
  const complete = receiver.advance(message, stored);
  respond(core, message, receiver.offset, complete);
}

/** Follower: discards the partial snapshot. The response to the leader's retransmission restarts the transfer. */
export function handleChunkFailed(core: RaftCore): void {
  if (core.receiver === handedOutChunk(core).receiver) core.receiver = undefined;
  core.chunkToStore = undefined;
}

function handedOutChunk(core: RaftCore): ChunkToStore {
  const { chunkToStore } = core;
  invariant(chunkToStore?.isHandedOut === true, "only a chunk that was handed out is reported as stored");
  return chunkToStore;
}

function sizeOf({ snapshot, stored }: Transfer): number {
  return stored?.sizeBytes ?? snapshot.data.length;
}

/** Acknowledges the snapshot if this node does not need it. */
function acknowledgeIfCovered(core: RaftCore, message: InstallSnapshotRequest): boolean {
  if (message.snapshotIndex <= core.commit) {
    acknowledge(core, message, core.commit);
    return true;
  }
  if (core.log.term(message.snapshotIndex) !== message.snapshotTerm) return false;
  // The log already contains the snapshot's entries, which are now known to be committed.
  core.commitTo(message.snapshotIndex);
  acknowledge(core, message, message.snapshotIndex);
  return true;
}

/** Installs the snapshot if it is complete, and otherwise requests the chunk at `offset`. */
function respond(
  core: RaftCore,
  message: InstallSnapshotRequest,
  offset: number,
  complete: Snapshot | undefined,
): void {
  if (complete === undefined) {
    core.send({
      kind: "installSnapshotResponse",
      from: core.id,
      to: message.from,
      term: core.term,
      snapshotIndex: message.snapshotIndex,
      snapshotTerm: message.snapshotTerm,
      offset,
    });
    return;
  }
  core.receiver = undefined;
  core.outbox.retract(1);
  core.log.install(complete);
  core.history.reset(complete.index, decodeConfiguration(complete.configuration)!);
  core.commitTo(complete.index);
  core.restoring = complete;
  acknowledge(core, message, complete.index);
}

function acknowledge(core: RaftCore, message: InstallSnapshotRequest, matchIndex: number): void {
  core.receiver = undefined;
  if (core.lostIndex > 0) resolveLostState(core, message.snapshotIndex);
  core.sendAfterDurable(matchIndex, {
    kind: "appendResponse",
    from: core.id,
    to: message.from,
    term: core.term,
    accepted: true,
    matchIndex,
    hintIndex: 0,
    hintTerm: 0,
  });
}

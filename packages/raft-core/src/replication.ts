import { isVoter, isWitness } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { finishDeparture, tickDepartures } from "./departure.ts";
import { NO_NODE, type NodeId } from "./entry.ts";
import type { Leading } from "./leading.ts";
import { payloadBytes } from "./log-view.ts";
import type { AppendResponse, HeartbeatResponse } from "./message.ts";
import type { Progress } from "./progress.ts";
import { quorumActive, quorumIndex } from "./quorum.ts";
import { retransmitLostChunk, sendSnapshotChunk, startSnapshot } from "./snapshot-transfer.ts";
import { withoutPayloads } from "./witness.ts";

/*
 * The leader's side of log replication (section 5.3). The leader sends appends in parallel with its own disk write
 * (thesis, section 10.2.1). Its own log counts toward a quorum like any other, up to its durable index.
 */

/** Advances a leader by one tick: sends heartbeats and runs check-quorum (thesis, section 6.2). */
export function tickLeader(core: RaftCore, leading: Leading): void {
  const { electionTimeoutTicks, heartbeatTicks } = core.options;
  core.resetElectionElapsed();
  for (const progress of leading.progress.values()) progress.tick();
  tickDepartures(core, leading);
  if (!hasActiveQuorum(core, leading)) {
    core.becomeFollower(core.term, NO_NODE);
    return;
  }
  if (leading.transferee !== NO_NODE && ++leading.transferElapsedTicks >= electionTimeoutTicks) {
    leading.transferee = NO_NODE;
  }
  if (++leading.heartbeatElapsedTicks >= heartbeatTicks) broadcastHeartbeat(core, leading);
}

/** Starts a heartbeat round. A quorum of responses confirms leadership for the reads that are waiting. */
export function broadcastHeartbeat(core: RaftCore, leading: Leading): void {
  leading.heartbeatElapsedTicks = 0;
  const round = ++leading.heartbeatRound;
  leading.reads.roundBegins(round, core.committedInTerm ? core.commit : undefined);
  for (const [to, progress] of leading.progress) {
    if (progress.departure !== undefined) continue;
    const leaderCommit = Math.min(core.commit, progress.match);
    core.send({ kind: "heartbeatRequest", from: core.id, to, term: core.term, leaderCommit, round });
    progress.sentCommit(leaderCommit);
  }
}

/** Sends each follower as much as its progress allows. Entries proposed since the last call are batched. */
export function replicate(core: RaftCore, leading: Leading): void {
  for (const [to, progress] of leading.progress) {
    const due = progress.appendDue || progress.wouldLearnFrom(core.commit);
    let sent = sendAppend(core, to, progress, due);
    while (sent) sent = sendAppend(core, to, progress, false);
    sendSnapshotChunk(core, to, progress);
  }
}

/** Commits the highest index that is durable on a quorum, if that entry is of the leader's own term (section 5.4.2). */
export function advanceCommit(core: RaftCore, leading: Leading): void {
  const durable = (id: NodeId) =>
    id === core.id ? core.log.pipeline.durableIndex : (leading.progress.get(id)?.match ?? 0);
  const index = quorumIndex(core.configuration, durable);
  if (index <= core.commit || core.log.term(index) !== core.term) return;
  releaseUncommitted(core, leading, index);
  core.commitTo(index);
}

export function handleAppendResponse(core: RaftCore, leading: Leading, message: AppendResponse): void {
  const progress = leading.progress.get(message.from);
  if (progress === undefined) return;
  progress.heard();
  if (!message.accepted) {
    // Terms never decrease within a log, so entries with a term above the follower's hint cannot match (section 5.3).
    const guess =
      message.hintTerm > 0
        ? core.log.lastIndexOfTermAtMost(Math.min(message.hintIndex, core.log.lastIndex), message.hintTerm).index
        : message.hintIndex;
    progress.reject(message.matchIndex, guess);
    return;
  }
  if (message.matchIndex > core.log.lastIndex) {
    core.refused.conflicting++;
    return;
  }
  const advanced = progress.accept(message.matchIndex);
  if (progress.match >= core.commit) progress.isCatchingUp = false;
  finishDeparture(core, leading, message.from, progress);
  if (progress.state === "replicate") progress.inflights.acknowledge(message.matchIndex);
  else if (progress.state === "probe") {
    if (advanced || progress.match === message.matchIndex) progress.becomeReplicate();
  } else if (progress.match >= core.log.firstIndex - 1) {
    // The follower can continue from the log, however it caught up. A lost final response cannot stall it (raft #84).
    progress.becomeReplicate();
  } else if (progress.match >= progress.transfer!.snapshot.index) {
    // The snapshot is installed, but the log has been compacted further. Start over with the current snapshot.
    progress.becomeProbe();
  }
}

export function handleHeartbeatResponse(core: RaftCore, leading: Leading, message: HeartbeatResponse): void {
  const progress = leading.progress.get(message.from);
  if (progress === undefined) return;
  progress.heard();
  // Earlier appends may have been lost. Allow one more, so that neither a lost probe nor a full window of lost appends
  // stalls the follower forever (etcd #14633).
  progress.resume();
  retransmitLostChunk(core, progress, message.round);
  if (progress.state === "probe" || progress.match < core.log.lastIndex) progress.appendDue = true;
  progress.ackedRound = Math.max(progress.ackedRound, Math.min(message.round, leading.heartbeatRound));
}

/** Returns whether entries were sent. `evenIfEmpty` sends an empty append, to probe or to convey the commit index. */
function sendAppend(core: RaftCore, to: NodeId, progress: Progress, evenIfEmpty: boolean): boolean {
  if (progress.paused) return false;
  const { log } = core;
  const { departure } = progress;
  // Fast path without a storage read: the follower has been sent everything.
  if (progress.next > log.lastIndex && !evenIfEmpty) return false;
  const prevLogIndex = progress.next - 1;
  const prevLogTerm = log.term(prevLogIndex);
  if (prevLogTerm === undefined || progress.next < log.firstIndex) {
    if (departure === undefined) startSnapshot(core, to, progress);
    return false;
  }
  const hasCapacity = progress.state === "probe" || !progress.inflights.full;
  const witness = departure?.witness ?? isWitness(core.configuration, to);
  const end = (departure !== undefined ? core.commit : witness ? witnessLastIndex(core) : log.lastIndex) + 1;
  const stored = hasCapacity
    ? log.entries({ from: progress.next, to: end, bytesMax: core.options.appendBytesMax })
    : [];
  const entries = witness ? withoutPayloads(stored) : stored;
  if (entries.length === 0 && !evenIfEmpty) return false;
  const leaderCommit = core.commit;
  core.send({
    kind: "appendRequest",
    from: core.id,
    to,
    term: core.term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
  });
  progress.sentAppend({ count: entries.length, bytes: payloadBytes(entries), commit: leaderCommit });
  return entries.length > 0;
}

/**
 * Returns the last index that a witness may be sent. A witness must never be ahead of every full voter, or it would
 * vote for none of them. It therefore gets only entries that are durable on the leader and, if the leader is being
 * removed, also on a remaining full voter.
 */
function witnessLastIndex({ id: self, configuration, leading, log }: RaftCore): number {
  const { durableIndex } = log.pipeline;
  if (configuration.voters.includes(self)) return durableIndex;
  let heldBySuccessor = 0;
  for (const id of configuration.voters) {
    if (isWitness(configuration, id)) continue;
    heldBySuccessor = Math.max(heldBySuccessor, leading?.progress.get(id)?.match ?? 0);
  }
  return Math.min(durableIndex, heldBySuccessor);
}

/** Returns whether a quorum has responded within the election timeout. */
function hasActiveQuorum(core: RaftCore, leading: Leading): boolean {
  const limit = core.options.electionTimeoutTicks;
  return quorumActive(core.configuration, (id) => {
    if (id === core.id) return isVoter(core.configuration, id);
    return (leading.progress.get(id)?.ticksSinceContact ?? limit) < limit;
  });
}

/** Subtracts the newly committed commands from the bytes that count toward `uncommittedBytesMax`. */
function releaseUncommitted(core: RaftCore, leading: Leading, commit: number): void {
  let from = Math.max(core.commit + 1, leading.noopIndex);
  while (from <= commit) {
    const entries = core.log.entries({ from, to: commit + 1, bytesMax: core.options.appendBytesMax });
    for (const { kind, data } of entries) if (kind === "command") leading.uncommittedBytes -= data.length;
    from += entries.length;
  }
}

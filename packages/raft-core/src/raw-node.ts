import { isBytes, isCount, requireArgument } from "./arguments.ts";
import { setInitialVoters } from "./bootstrap.ts";
import type { Caution } from "./caution.ts";
import { requireCaution, setCaution } from "./cautious-election.ts";
import { compact, firstIndexWithin } from "./compaction.ts";
import type { Configuration } from "./configuration.ts";
import { isVoter, isWitness } from "./configuration.ts";
import type { MemberChange, Transition } from "./configuration-change.ts";
import { RaftCore } from "./core.ts";
import { countOwnVote, hasRecentLeaderContact, preCampaign, tickElection } from "./election.ts";
import { type Entry, type HardState, NO_NODE, type NodeId, type Snapshot } from "./entry.ts";
import { invariant } from "./error.ts";
import { type TransferResult, transferLeadership } from "./leadership-transfer.ts";
import {
  changeMembership,
  followCommittedConfiguration,
  leaveJointMembership,
  type MembershipOptions,
  type MembershipResult,
} from "./membership.ts";
import type { Message } from "./message.ts";
import type { Mutable } from "./mutable.ts";
import { type RaftOptions, resolveOptions } from "./options.ts";
import type { ChunkToSend } from "./pending-chunks.ts";
import type { LogWrite } from "./ports.ts";
import { propose, requireCommands } from "./propose.ts";
import { quietTicks } from "./quiet-ticks.ts";
import { confirmReads, type ReadIndexResult, readIndex, tickForwardedReads } from "./read-index.ts";
import { advanceCommit, replicate, tickLeader } from "./replication.ts";
import { handleChunkFailed, handleChunkStored, markSent, markUnreadable } from "./snapshot-transfer.ts";
import { reportStalled } from "./stalled-follower.ts";
import type { BasicStatus, Leadership, PeerStatus, ProposeResult, ReadResult, Status } from "./status.ts";
import { stepMessage } from "./step.ts";
import { decodeStoredSnapshot, parseReference, type SnapshotChunk, type StoredSnapshot } from "./stored-snapshot.ts";
import { traceConfiguration, traceWrites } from "./tracer.ts";

/**
 * Work for the application, in this order: hand `write` to the log; send `messages`; give `restore` and then
 * `committed` to the state machine. The write must be handed to the log before the next call on the node, but need not
 * be durable.
 */
export interface Ready {
  /** Sequence number of `write`, for {@link RawNode.appended}. Without a write, that of the previous one. */
  readonly seq: number;
  readonly write?: LogWrite;
  /** Can all be sent immediately: the node withholds messages that depend on a write until it is durable. */
  readonly messages: readonly Message[];
  /** A snapshot that replaces the entire state of the state machine. */
  readonly restore?: Snapshot;
  /** In log order, of every kind. No more are handed out until {@link RawNode.applied} has covered these. */
  readonly committed: readonly Entry[];
  /** Present if it changed. */
  readonly leadership?: Leadership;
  /** The configuration in effect and the index of its entry. Present if it changed. */
  readonly configuration?: { readonly configuration: Configuration; readonly index: number };
  readonly reads: readonly ReadResult[];
  /** With `storedSnapshots`: chunks to read and send. Then call {@link RawNode.chunkSent} or `chunkUnreadable`. */
  readonly chunksToSend?: readonly ChunkToSend[];
  /** With `storedSnapshots`: a chunk to write. Then call {@link RawNode.chunkStored} or {@link RawNode.chunkFailed}. */
  readonly chunkToStore?: SnapshotChunk;
}

/** Shared empty list, to avoid allocations in every Ready. */
const NOTHING: readonly never[] = Object.freeze([]);

/**
 * One server of a Raft group as a pure state machine. Input goes in through methods, and output comes out of
 * {@link ready}. It is deterministic: the same calls lead to the same state.
 *
 * Several writes may be in flight; {@link appended} acknowledges them cumulatively. A message appears in a Ready only
 * after the state that it promises is durable, so the application cannot get that order wrong.
 */
export class RawNode {
  readonly #core: RaftCore;
  #written: HardState;
  #reportedLeadership: Leadership;
  #reportedConfiguration: Configuration;

  /** @throws {RaftError} `RAFT_OPTIONS_INVALID`, or `RAFT_LOG_INVALID` if the log is inconsistent */
  constructor(options: RaftOptions) {
    const resolved = resolveOptions(options);
    this.#core = new RaftCore(resolved);
    this.#written = resolved.log.hardState();
    this.#reportedLeadership = this.#leadership();
    this.#reportedConfiguration = this.#core.configuration;
  }

  /** The id of this node. */
  get id(): NodeId {
    return this.#core.id;
  }

  /** Advances the logical clock by one tick. */
  tick(): void {
    const core = this.#enter();
    if (core.leading === undefined) {
      tickForwardedReads(core);
      tickElection(core);
    } else tickLeader(core, core.leading);
    this.#settle();
  }

  /**
   * Returns how many of the next ticks only advance counters, unless another input comes first. A host that wants to
   * sleep can deliver them late, just before the next input or tick.
   */
  quietTicks(): number {
    return quietTicks(this.#core);
  }

  /**
   * Processes a message from a peer. Invalid messages never throw; they are counted in `status().refused`.
   *
   * @throws {RaftError} `RAFT_STATE_LOST`, after which the node must not be used.
   */
  step(message: Message): void {
    const core = this.#enter();
    stepMessage(core, message);
    this.#settle();
  }

  /**
   * Proposes one or more commands, which are retained without copying. They are accepted all together or not at all.
   *
   * @throws TypeError unless `data` is a non-empty array of byte arrays.
   */
  propose(data: readonly Uint8Array[]): ProposeResult {
    requireCommands(data);
    const core = this.#enter();
    const result = propose(core, data);
    this.#settle();
    return result;
  }

  /**
   * Starts an election, beginning with a pre-vote. Does nothing on a leader or a non-voter, or, with leases enabled,
   * while the node has promised not to vote against its leader.
   */
  campaign(): void {
    const core = this.#enter();
    if (core.options.lease === undefined || !hasRecentLeaderContact(core)) preCampaign(core);
    this.#settle();
  }

  /** Requests a read index for a linearizable read. The result appears in a later Ready's `reads` under the same id. */
  readIndex(readId: number): ReadIndexResult {
    const result = readIndex(this.#enter(), readId);
    this.#settle();
    return result;
  }

  /**
   * Transfers leadership to a voter. Proposals are rejected until the transfer completes or an election timeout passes.
   */
  transferLeadership(to: NodeId): TransferResult {
    const result = transferLeadership(this.#enter(), to);
    this.#settle();
    return result;
  }

  /**
   * Changes the membership. The change takes effect immediately and is final once the entry at the returned index is
   * committed. `transition` defaults to `auto`.
   */
  changeMembership(
    changes: readonly MemberChange[],
    transition: Transition = "auto",
    options?: MembershipOptions,
  ): MembershipResult {
    const result = changeMembership(this.#enter(), changes, transition, options);
    this.#settle();
    return result;
  }

  /** Leaves a joint configuration that was entered with `jointExplicit`. */
  leaveJoint(): MembershipResult {
    const result = leaveJointMembership(this.#enter());
    this.#settle();
    return result;
  }

  /**
   * Sets the initial voters after startup, for an application that first discovers whether a group exists. An empty
   * list means that this node joins a group. Returns false and does nothing if the log already holds a configuration or
   * entries of the bootstrapped group.
   *
   * @throws {RaftError} `RAFT_OPTIONS_INVALID`
   */
  setInitialVoters(voters: readonly NodeId[]): boolean {
    const isSet = setInitialVoters(this.#enter(), voters);
    this.#settle();
    return isSet;
  }

  /** Restricts this node's votes while it may have lost state; null lifts the restriction. A leader is not deposed. */
  setCaution(caution: Caution | null): void {
    requireCaution(caution);
    setCaution(this.#enter(), caution);
    this.#settle();
  }

  /**
   * Reports that the leader is known to be down, so that this node may vote before the election timeout expires. Does
   * nothing on a leader, or with leases enabled, because they depend on that wait.
   */
  forgetLeader(): void {
    const core = this.#enter();
    if (core.role === "follower" && core.options.lease === undefined) core.leader = NO_NODE;
    this.#settle();
  }

  /** Reports that the connection to a peer broke. In-flight messages are probably lost, so the leader probes again. */
  reportUnreachable(id: NodeId): void {
    requireNodeId(id);
    const progress = this.#enter().leading?.progress.get(id);
    if (progress?.state === "replicate") progress.becomeProbe();
    if (progress?.transfer !== undefined) progress.transfer.waiting = false;
    this.#settle();
  }

  /**
   * Reports that a follower in this term is alive, but cannot acknowledge anything because its storage has stalled. A
   * leader sends it what follows `commit`, which is the follower's own commit index. Repeat it while the stall lasts.
   */
  reportStalled(id: NodeId, commit: number): void {
    requireStalledFollower(id, commit);
    reportStalled(this.#enter(), id, commit);
    this.#settle();
  }

  /**
   * Records a snapshot of the state machine at `index`, by default the applied index. The next write stores it and
   * drops the entries below `keepFrom` (by default, all that it covers), except those that a follower needs after a
   * snapshot transfer. A witness discards `data`. Returns false if a newer snapshot exists, the index has not been
   * written yet, or a joining node does not know the configuration at that index.
   */
  compact(data: Uint8Array, keepFrom?: number, index: number = this.#core.applied): boolean {
    const core = this.#enter();
    const { witness, storedSnapshots } = core.options;
    requireArgument(witness || isBytes(data), "compact takes a Uint8Array", data);
    requireArgument(
      !storedSnapshots || parseReference(data) !== undefined,
      "compact takes an encoded StoredSnapshot",
      data,
    );
    requireArgument(keepFrom === undefined || isWhole(keepFrom), "keepFrom must be an integer", keepFrom);
    requireArgument(isCount(index), "the index of a snapshot must be an integer", index);
    invariant(index <= core.applied, "a snapshot covers only applied entries");
    return compact(core, data, keepFrom, index);
  }

  /** Returns the `keepFrom` that retains at most this many entries and bytes up to `index`. */
  keepFrom(index: number, limits: { readonly entries: number; readonly bytes: number }): number {
    for (const value of [index, limits?.entries, limits?.bytes]) {
      requireArgument(
        isWhole(value) && value >= 0,
        "keepFrom takes an index and { entries, bytes } as integers",
        value,
      );
    }
    const range = { from: index + 1 - limits.entries, to: index + 1, bytesMax: limits.bytes };
    return firstIndexWithin(this.#enter(), range);
  }

  /**
   * Reports that `Ready.chunkToStore` is written. After the last chunk, pass the snapshot, which must be durable.
   *
   * @throws {RaftError} `RAFT_STATE_LOST`, after which the node must not be used.
   */
  chunkStored(snapshot?: StoredSnapshot): void {
    handleChunkStored(this.#enter(), snapshot);
    this.#settle();
  }

  /** Reports that `Ready.chunkToStore` could not be written. The transfer starts again after a timeout. */
  chunkFailed(): void {
    handleChunkFailed(this.#enter());
  }

  /** Reports that a chunk for a follower has been read and is sent now, which starts its timeout. */
  chunkSent(to: NodeId): void {
    requireNodeId(to);
    markSent(this.#enter(), to);
  }

  /** Reports that a chunk for a follower could not be read. Its transfer restarts after the next {@link compact}. */
  chunkUnreadable(to: NodeId): void {
    requireNodeId(to);
    markUnreadable(this.#enter(), to);
    this.#settle();
  }

  /** With `storedSnapshots`: returns the current snapshot and those that are being sent. */
  storedSnapshots(): StoredSnapshot[] {
    const { log, leading } = this.#core;
    const sent = [...(leading?.progress.values() ?? [])].flatMap(({ transfer }) => transfer?.stored ?? []);
    return log.snapshot === undefined ? sent : [decodeStoredSnapshot(log.snapshot), ...sent];
  }

  /** Reports that every write up to `seq` is durable. */
  appended(seq: number): void {
    requireArgument(isCount(seq), "appended takes the seq of a Ready", seq);
    const core = this.#enter();
    const before = core.log.pipeline.durableSeq;
    core.log.pipeline.durable(seq);
    invariant(core.log.pipeline.durableIndex <= core.log.lastIndex, "durable index is within the log");
    if (seq > before) traceWrites(core, "Persisted", seq - before);
    core.outbox.durable(seq);
    countOwnVote(core);
    this.#settle();
  }

  /** Reports that the state machine has applied everything up to `index`. */
  applied(index: number): void {
    requireArgument(isCount(index), "applied takes an index", index);
    const core = this.#enter();
    invariant(index <= core.applying, "applied index is within the entries handed out");
    core.applied = Math.max(core.applied, index);
    this.#settle();
  }

  /** Returns whether {@link ready} has any work. */
  hasReady(): boolean {
    const core = this.#core;
    if (core.leading !== undefined) replicate(core, core.leading);
    return (
      core.outbox.hasMessages ||
      this.#mayWrite() ||
      this.#mayApply() ||
      core.readResults.length > 0 ||
      core.chunksToSend.length > 0 ||
      core.chunkToStore?.isHandedOut === false ||
      core.configuration !== this.#reportedConfiguration ||
      this.#leadershipChanged()
    );
  }

  /** Returns the pending work. Nothing is returned twice. */
  ready(): Ready {
    const core = this.#enter();
    if (core.leading !== undefined) replicate(core, core.leading);
    if (core.options.trace !== undefined) this.#traceReady();
    const ready: Mutable<Ready> = { seq: 0, messages: NOTHING, committed: NOTHING, reads: NOTHING };
    // Read committed entries first: once the write is taken, storage shows stale entries until it is handed over.
    this.#takeCommitted(ready);
    this.#takeWrite(ready);
    if (core.outbox.hasMessages) ready.messages = core.outbox.take();
    this.#takeChunks(ready);
    this.#takeReads(ready);
    this.#takeLeadership(ready);
    this.#takeConfiguration(ready);
    return ready;
  }

  /** Returns a cheap subset of {@link status}, for frequent polling. */
  basicStatus(): BasicStatus {
    const { role, term, leader, commit, applied, log } = this.#core;
    const { lastIndex, pipeline } = log;
    return {
      role,
      term,
      leader,
      ready: this.#leadsReady(),
      commit,
      applied,
      lastIndex,
      durableIndex: pipeline.durableIndex,
    };
  }

  /** Returns the current status, including the progress of every peer. */
  status(): Status {
    const core = this.#core;
    // Not a spread, after which V8 may add each further property on a slow path. Callers poll this on every tick.
    return Object.assign({}, this.basicStatus(), {
      id: core.id,
      vote: core.vote,
      firstIndex: core.log.firstIndex,
      writtenIndex: core.log.writtenIndex,
      snapshotIndex: core.log.snapshot?.index ?? 0,
      configuration: core.configuration,
      configurationIndex: core.history.latestIndex,
      transferee: core.leading?.transferee ?? NO_NODE,
      uncommittedBytes: core.leading?.uncommittedBytes ?? 0,
      peers: peersOf(core),
      refused: { ...core.refused },
    });
  }

  #enter(): RaftCore {
    this.#core.log.assertHandedOver();
    return this.#core;
  }

  /** Runs after every change: advances the commit index and whatever waits for it. */
  #settle(): void {
    const core = this.#core;
    if (core.leading !== undefined) advanceCommit(core, core.leading);
    if (core.leading !== undefined) confirmReads(core, core.leading);
    if (core.leading !== undefined) followCommittedConfiguration(core, core.leading);
  }

  #traceReady(): void {
    if (this.#core.configuration !== this.#reportedConfiguration) traceConfiguration(this.#core, "ApplyConfChange");
    traceWrites(this.#core, "Ready", this.#mayWrite() ? 1 : 0);
  }

  #mayWrite(): boolean {
    const { log, options } = this.#core;
    return (log.pipeline.hardStateDue || log.writeDue) && log.pipeline.outstanding < options.outstandingWritesMax;
  }

  #takeWrite(ready: Mutable<Ready>): void {
    const { log, term, vote, commit } = this.#core;
    if (this.#mayWrite()) {
      const stored = this.#written;
      invariant(term >= stored.term && commit >= stored.commit, "the stored term and commit index never decrease");
      invariant(term > stored.term || stored.vote === NO_NODE || vote === stored.vote, "a vote lasts for its term");
      const changed = this.#written.term !== term || this.#written.vote !== vote || this.#written.commit !== commit;
      if (changed) this.#written = { term, vote, commit };
      ready.write = log.take(changed ? { term, vote, commit } : undefined);
      log.pipeline.issue(log.handedOverLastIndex);
    }
    ready.seq = log.pipeline.issuedSeq;
  }

  #mayApply(): boolean {
    const core = this.#core;
    return core.applied === core.applying && (core.restoring !== undefined || core.commit > core.applying);
  }

  #takeCommitted(ready: Mutable<Ready>): void {
    const core = this.#core;
    if (!this.#mayApply()) return;
    if (core.restoring !== undefined) {
      ready.restore = core.restoring;
      core.applying = core.restoring.index;
      core.restoring = undefined;
    }
    const range = { from: core.applying + 1, to: core.commit + 1, bytesMax: core.options.committedBytesMax };
    ready.committed = core.log.entries(range);
    core.applying += ready.committed.length;
    invariant(core.applying <= core.commit, "only committed entries are applied");
  }

  #takeChunks(ready: Mutable<Ready>): void {
    const { chunksToSend, chunkToStore } = this.#core;
    if (chunksToSend.length > 0) ready.chunksToSend = chunksToSend.splice(0);
    if (chunkToStore?.isHandedOut !== false) return;
    chunkToStore.isHandedOut = true;
    ready.chunkToStore = chunkToStore.chunk;
  }

  #takeReads(ready: Mutable<Ready>): void {
    const core = this.#core;
    if (core.readResults.length === 0) return;
    ready.reads = core.readResults;
    core.readResults = [];
  }

  #takeLeadership(ready: Mutable<Ready>): void {
    if (!this.#leadershipChanged()) return;
    this.#reportedLeadership = this.#leadership();
    ready.leadership = this.#leadership();
  }

  #takeConfiguration(ready: Mutable<Ready>): void {
    const { configuration, history } = this.#core;
    if (configuration === this.#reportedConfiguration) return;
    this.#reportedConfiguration = configuration;
    ready.configuration = { configuration, index: history.latestIndex };
  }

  #leadership(): Leadership {
    const { role, term, leader } = this.#core;
    return { role, term, leader, ready: this.#leadsReady() };
  }

  #leadsReady(): boolean {
    const { leading, applied } = this.#core;
    return leading !== undefined && applied >= leading.noopIndex;
  }

  #leadershipChanged(): boolean {
    const { role, term, leader } = this.#core;
    const reported = this.#reportedLeadership;
    return (
      role !== reported.role ||
      term !== reported.term ||
      leader !== reported.leader ||
      this.#leadsReady() !== reported.ready
    );
  }
}

/** @throws TypeError unless `id` is a number. */
export function requireNodeId(id: NodeId): void {
  requireArgument(Number.isInteger(id), "a node id must be an integer", id);
}

/** @throws TypeError unless these are valid arguments of `reportStalled`. */
export function requireStalledFollower(id: NodeId, commit: number): void {
  requireNodeId(id);
  requireArgument(isCount(commit), "reportStalled takes the follower's commit index", commit);
}

/** Whether a value is an integer or infinite. */
function isWhole(value: number): boolean {
  return typeof value === "number" && Math.floor(value) === value;
}

function peersOf(core: RaftCore): ReadonlyMap<NodeId, PeerStatus> {
  const peers = new Map<NodeId, PeerStatus>();
  for (const [id, progress] of core.leading?.progress ?? []) {
    if (progress.departure !== undefined) continue;
    peers.set(id, {
      state: progress.state,
      match: progress.match,
      next: progress.next,
      ticksSinceContact: progress.ticksSinceContact,
      recentActive: progress.ticksSinceContact < core.options.electionTimeoutTicks,
      inflightCount: progress.inflights.count,
      inflightBytes: progress.inflights.bytes,
      voter: isVoter(core.configuration, id),
      witness: isWitness(core.configuration, id),
    });
  }
  return peers;
}

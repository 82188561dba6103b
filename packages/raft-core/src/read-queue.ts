import type { Configuration } from "./configuration.ts";
import type { NodeId } from "./entry.ts";
import type { LeaseOptions } from "./options.ts";
import { quorumIndex } from "./quorum.ts";

/** A read that waits for the leader to confirm its leadership. */
export interface PendingRead {
  /** The requester: this node or a follower. */
  readonly from: NodeId;
  readonly readId: number;
}

interface ReadBatch {
  /** The round of heartbeats that was sent after all of these reads had arrived. */
  readonly round: number;
  readonly readIndex: number;
  readonly reads: readonly PendingRead[];
}

interface Round {
  readonly round: number;
  readonly sentAtMs: number;
}

/**
 * The leader's side of ReadIndex (thesis, section 6.4). Reads are batched, and one heartbeat round that starts after
 * their arrival confirms them all. Responses carry their round number, so a delayed response never confirms a newer
 * read (etcd-io/raft #397).
 *
 * Invariants: a batch's `readIndex` is the commit index at the start of its round, and is at or after an entry of the
 * leader's own term (the caller ensures this); round numbers increase.
 */
export class ReadQueue {
  readonly #lease: LeaseOptions | undefined;
  readonly #pendingMax: number;
  #gathering: PendingRead[] = [];
  #batches: ReadBatch[] = [];
  #batched = 0;
  #rounds: Round[] = [];
  #leaseStartMs = Number.NEGATIVE_INFINITY;
  #leaseEnded = false;

  constructor(lease: LeaseOptions | undefined, pendingMax: number) {
    this.#lease = lease;
    this.#pendingMax = pendingMax;
  }

  /** Queues a read. Returns false if too many are pending. */
  add(read: PendingRead): boolean {
    if (this.#gathering.length + this.#batched >= this.#pendingMax) return false;
    this.#gathering.push(read);
    return true;
  }

  /** Whether reads are waiting and no round is in flight for earlier ones. This batches reads like a group commit. */
  get roundDue(): boolean {
    return this.#gathering.length > 0 && this.#batches.length === 0;
  }

  /** Whether no read or lease is waiting for a quorum. */
  get idle(): boolean {
    return this.#gathering.length === 0 && this.#batches.length === 0 && this.#rounds.length === 0;
  }

  /** Whether the last quorum acknowledgment is recent enough to serve a read without a new round. */
  get leaseValid(): boolean {
    if (this.#lease === undefined || this.#leaseEnded) return false;
    return this.#lease.clock.nowMs() - this.#leaseStartMs < this.#lease.durationMs;
  }

  /**
   * Starts a heartbeat round. If `readIndex` is undefined, nothing of this term is committed and the reads keep
   * waiting.
   */
  roundBegins(round: number, readIndex: number | undefined): void {
    if (this.#lease !== undefined && !this.#leaseEnded)
      this.#rounds.push({ round, sentAtMs: this.#lease.clock.nowMs() });
    if (readIndex === undefined || this.#gathering.length === 0) return;
    this.#batches.push({ round, readIndex, reads: this.#gathering });
    this.#batched += this.#gathering.length;
    this.#gathering = [];
  }

  /** Removes and returns the reads that a quorum has confirmed, with their read index. */
  confirmed(
    configuration: Configuration,
    ackedRound: (id: NodeId) => number,
  ): { read: PendingRead; readIndex: number }[] {
    const round = quorumIndex(configuration, ackedRound);
    const result: { read: PendingRead; readIndex: number }[] = [];
    while (this.#batches.length > 0 && this.#batches[0]!.round <= round) {
      const batch = this.#batches.shift()!;
      this.#batched -= batch.reads.length;
      for (const read of batch.reads) result.push({ read, readIndex: batch.readIndex });
    }
    while (this.#rounds.length > 0 && this.#rounds[0]!.round <= round) {
      this.#leaseStartMs = this.#rounds.shift()!.sentAtMs;
    }
    return result;
  }

  /**
   * Disables the lease for the rest of the term. A transfer target gets votes despite the promise on which the lease
   * depends. TimeoutNow may be delayed, so the lease stays disabled even if the transfer fails.
   */
  endLease(): void {
    this.#leaseEnded = true;
  }

  /** Removes and returns all pending reads, so that the caller can fail them. */
  drain(): PendingRead[] {
    const reads = [...this.#batches.flatMap((batch) => batch.reads), ...this.#gathering];
    this.#batches = [];
    this.#gathering = [];
    this.#batched = 0;
    return reads;
  }
}

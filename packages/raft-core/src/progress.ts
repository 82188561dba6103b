import type { Snapshot } from "./entry.ts";
import { invariant } from "./error.ts";
import { Inflights } from "./inflights.ts";
import type { StoredSnapshot } from "./stored-snapshot.ts";

/**
 * The leader's replication state for one follower.
 *
 * - `probe`: the match point is unknown, so one append is sent at a time
 * - `replicate`: appends are pipelined, up to the window
 * - `snapshot`: the entries that the follower needs are compacted; a snapshot is in flight and no appends are sent
 */
export type ProgressState = "probe" | "replicate" | "snapshot";

/** A snapshot transfer to one follower. */
export interface Transfer {
  readonly snapshot: Snapshot;
  /** Set if the bytes to send are in a snapshot store. */
  readonly stored: StoredSnapshot | undefined;
  /** Number of bytes that the follower has acknowledged. */
  offset: number;
  /** A chunk is in flight. */
  waiting: boolean;
  /** Ticks since the follower first responded to a heartbeat that was sent after that chunk. Undefined until then. */
  overdueTicks: number | undefined;
  /** The last heartbeat round before that chunk. */
  sentInRound: number;
  /** The store has failed to read a chunk. */
  isUnreadable: boolean;
}

/** The removal of a node that has not learned of it yet. See `departure.ts`. */
export interface Departure {
  /** Index of a configuration without the node. */
  readonly index: number;
  readonly witness: boolean;
}

/**
 * The leader's view of one follower's log (Raft paper, figure 2: nextIndex and matchIndex).
 *
 * Invariants: `match < next`; within a term, `match` decreases only if the follower has lost acknowledged entries; a
 * paused follower is sent only heartbeats.
 */
export class Progress {
  state: ProgressState = "probe";
  match = 0;
  next: number;
  /** An append must be sent even without new entries, to probe or to convey the commit index. */
  appendDue = true;
  /** Ticks since the follower's last message in this term. */
  ticksSinceContact = 0;
  /** The last heartbeat round that the follower acknowledged. */
  ackedRound = 0;
  /** Whether the follower has sent any message in this term. */
  hasResponded = false;
  transfer: Transfer | undefined;
  /** The follower was sent a snapshot, and may still need entries that compaction would discard. */
  isCatchingUp = false;
  departure: Departure | undefined;
  readonly inflights: Inflights;
  /**
   * Set while a probe is in flight or the window is full. A heartbeat response clears it, so lost messages cannot stall
   * replication.
   */
  #paused = false;
  /** The highest commit index sent that the follower can act on. */
  #sentCommit = 0;
  /** An append at or below `match` was rejected, and none has been accepted since. */
  #rejectedMatch = false;

  constructor(options: { next: number; inflightCountMax: number; inflightBytesMax: number }) {
    this.next = options.next;
    this.inflights = new Inflights({ countMax: options.inflightCountMax, bytesMax: options.inflightBytesMax });
  }

  get paused(): boolean {
    return this.state === "snapshot" || this.#paused;
  }

  /** Records a message from the follower. */
  heard(): void {
    this.ticksSinceContact = 0;
    this.hasResponded = true;
  }

  tick(): void {
    this.ticksSinceContact++;
    if (this.transfer?.overdueTicks !== undefined) this.transfer.overdueTicks++;
  }

  /** Returns whether sending `commit` could advance the follower's commit index. */
  wouldLearnFrom(commit: number): boolean {
    return this.state === "replicate" && commit > this.#sentCommit && this.#sentCommit < this.next - 1;
  }

  sentAppend(append: { count: number; bytes: number; commit: number }): void {
    invariant(this.state !== "snapshot", "no append during a snapshot");
    if (this.state === "replicate") {
      if (append.count > 0) {
        this.next += append.count;
        this.inflights.add(this.next - 1, append.bytes);
      }
      // With a full window, the append acts as a probe: wait for its response or for a heartbeat response.
      this.#paused = this.inflights.full;
    } else {
      this.#paused = true;
    }
    this.appendDue = false;
    this.sentCommit(append.commit);
  }

  sentCommit(commit: number): void {
    this.#sentCommit = Math.max(this.#sentCommit, commit);
  }

  /** Records that the follower has everything up to `index`. Returns false if the acknowledgment is stale. */
  accept(index: number): boolean {
    this.#rejectedMatch = false;
    if (index <= this.match) return false;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    this.#paused = false;
    return true;
  }

  /**
   * Handles the rejection of an append after index `rejected`; `hint` is where the follower expects the logs to match.
   * Returns false if the response is stale. A delayed rejection must never lower `next` to `match` or below
   * (etcd-io/raft #148).
   */
  reject(rejected: number, hint: number): boolean {
    if (this.state === "snapshot") return false;
    if (this.state === "replicate") {
      if (rejected <= this.match) return false;
      this.becomeProbe();
      return true;
    }
    // Only one probe is in flight at a time, so the rejection of any other is stale.
    if (this.next - 1 !== rejected) return false;
    if (rejected <= this.match && !this.#lostItsLog()) return false;
    this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
    this.#regress();
    return true;
  }

  resume(): void {
    this.#paused = false;
  }

  /** Sends one more append, even if it is empty or the window is full. */
  allowAppend(): void {
    this.#paused = false;
    this.appendDue = true;
  }

  becomeProbe(): void {
    this.state = "probe";
    this.next = this.match + 1;
    this.inflights.clear();
    this.transfer = undefined;
    this.#regress();
  }

  becomeReplicate(): void {
    this.becomeProbe();
    this.state = "replicate";
    this.appendDue = false;
  }

  becomeSnapshot(snapshot: Snapshot, stored?: StoredSnapshot): void {
    this.state = "snapshot";
    this.inflights.clear();
    this.transfer = {
      snapshot,
      stored,
      offset: 0,
      waiting: false,
      overdueTicks: undefined,
      sentInRound: 0,
      isUnreadable: false,
    };
    this.isCatchingUp = true;
    this.#paused = false;
    // A follower that installs the snapshot has committed up to its index.
    this.#sentCommit = snapshot.index;
  }

  /**
   * Called when an append at or below `match` is rejected. A single rejection is assumed to be delayed. If the next
   * probe is rejected too, the follower has returned with a different disk and must restart from zero, or it would
   * never accept anything. A false positive only costs probes.
   */
  #lostItsLog(): boolean {
    this.#rejectedMatch = !this.#rejectedMatch;
    if (this.#rejectedMatch) return false;
    this.match = 0;
    return true;
  }

  #regress(): void {
    this.allowAppend();
    this.#sentCommit = Math.min(this.#sentCommit, this.next - 1);
  }
}

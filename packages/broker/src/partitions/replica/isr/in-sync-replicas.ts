import type { NodeId } from "@chronik/raft-core";

/** The leader's view of one follower in the current epoch. */
interface FollowerProgress {
  /** Everything below is on the follower's disk and equals the leader's log. */
  durableEndOffset: number;
  /** The incarnation that reported it. A later one with another disk must not inherit it (KIP-903). */
  incarnation: number;
  /** Monotonic time at which it was last fully caught up. */
  caughtUpMs: number;
  /**
   * The leader's log end at the follower's previous report, and the time of that report. Reaching that offset means
   * that the follower was caught up as of that time.
   */
  seenLogEndOffset: number;
  seenMs: number;
}

/**
 * The leader's ISR tracking for one partition and leader epoch.
 *
 * Invariants:
 * - The high watermark is at most the lowest durable end offset of the *maximal* ISR: the committed ISR plus the
 *   members of a pending change (KIP-497). No ISR change, committed or not, can therefore lose committed records.
 * - At most one change is pending. Only the metadata log resolves it, never a timeout.
 * - A follower's report counts only for the incarnation that sent it, and only while that one is registered.
 */
export class InSyncReplicas {
  readonly #self: NodeId;
  readonly #followers = new Map<NodeId, FollowerProgress>();
  /** When disconnected followers were last caught up. Used only to detect lag, not as evidence of what they hold. */
  readonly #caughtUpMsOfDisconnected = new Map<NodeId, number>();
  readonly #startedMs: number;
  #committed: readonly NodeId[];
  #pending: readonly NodeId[] | null = null;

  constructor(options: { self: NodeId; isr: readonly NodeId[]; nowMs: number }) {
    this.#self = options.self;
    this.#committed = options.isr;
    this.#startedMs = options.nowMs;
  }

  get committed(): readonly NodeId[] {
    return this.#committed;
  }

  get pending(): readonly NodeId[] | null {
    return this.#pending;
  }

  /** Applies the ISR from the metadata log, resolving a pending change. */
  commit(isr: readonly NodeId[]): void {
    this.#committed = isr;
    this.#pending = null;
  }

  propose(isr: readonly NodeId[]): void {
    this.#pending = isr;
  }

  /** Called when the metadata log has rejected the pending change. */
  rejectPending(): void {
    this.#pending = null;
  }

  followerDurable(report: {
    node: NodeId;
    incarnation: number;
    durableEndOffset: number;
    logEndOffset: number;
    nowMs: number;
  }): void {
    let follower = this.#followers.get(report.node);
    if (follower === undefined || follower.incarnation !== report.incarnation) {
      follower = {
        durableEndOffset: report.durableEndOffset,
        incarnation: report.incarnation,
        caughtUpMs: this.#caughtUpMsOf(report.node),
        seenLogEndOffset: report.logEndOffset,
        seenMs: report.nowMs,
      };
      this.#followers.set(report.node, follower);
    }
    follower.durableEndOffset = report.durableEndOffset;
    if (report.durableEndOffset >= report.logEndOffset) follower.caughtUpMs = report.nowMs;
    else if (report.durableEndOffset >= follower.seenLogEndOffset) follower.caughtUpMs = follower.seenMs;
    follower.seenLogEndOffset = report.logEndOffset;
    follower.seenMs = report.nowMs;
  }

  /** The progress that this incarnation of a committed ISR member has reported, if any. */
  progressOf(node: NodeId, incarnation: number | undefined): Readonly<FollowerProgress> | undefined {
    const follower = this.#committed.includes(node) ? this.#followers.get(node) : undefined;
    return follower?.incarnation === incarnation ? follower : undefined;
  }

  /** The durable end offset of any follower; undefined if it has not reported since it connected. */
  endOffsetOf(node: NodeId): number | undefined {
    return this.#followers.get(node)?.durableEndOffset;
  }

  /**
   * Discards a disconnected follower's progress until it subscribes again. It stays in the ISR until it is
   * unreachable, lags or is fenced.
   */
  forget(node: NodeId): void {
    this.#caughtUpMsOfDisconnected.set(node, this.#caughtUpMsOf(node));
    this.#followers.delete(node);
  }

  /** The lowest durable end offset of the maximal ISR; −1 while a member has not reported in this epoch. */
  leastDurable(leaderDurableEndOffset: number, incarnationOf: (node: NodeId) => number | undefined): number {
    let least = leaderDurableEndOffset;
    for (const node of this.#maximal()) {
      if (node === this.#self) continue;
      const follower = this.#followers.get(node);
      if (follower === undefined || follower.incarnation !== incarnationOf(node)) return -1;
      if (follower.durableEndOffset < least) least = follower.durableEndOffset;
    }
    return least;
  }

  /** Followers outside the ISR that have all committed records and everything from before this epoch. */
  readyToJoin(floorOffset: number, incarnationOf: (node: NodeId) => number | undefined): NodeId[] {
    const ready: NodeId[] = [];
    for (const [node, follower] of this.#followers) {
      if (this.#committed.includes(node) || follower.incarnation !== incarnationOf(node)) continue;
      if (follower.durableEndOffset >= floorOffset) ready.push(node);
    }
    return ready;
  }

  /**
   * ISR members that have not been caught up at any time within `lagMaxMs`. Call it several times per `lagMaxMs`: it
   * also refreshes caught-up followers, which send no reports on an idle partition.
   */
  lagging(options: { nowMs: number; lagMaxMs: number; logEndOffset: number }): NodeId[] {
    return this.#committed.filter((node) => {
      if (node === this.#self) return false;
      const follower = this.#followers.get(node);
      if (follower !== undefined && follower.durableEndOffset >= options.logEndOffset) {
        follower.caughtUpMs = options.nowMs;
      }
      return options.nowMs - Math.max(this.#caughtUpMsOf(node), this.#startedMs) > options.lagMaxMs;
    });
  }

  #caughtUpMsOf(node: NodeId): number {
    const follower = this.#followers.get(node);
    return follower?.caughtUpMs ?? this.#caughtUpMsOfDisconnected.get(node) ?? Number.NEGATIVE_INFINITY;
  }

  #maximal(): readonly NodeId[] {
    if (this.#pending === null) return this.#committed;
    return [...this.#committed, ...this.#pending.filter((node) => !this.#committed.includes(node))];
  }
}

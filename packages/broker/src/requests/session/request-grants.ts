/*
 * A pool that is full of incomplete requests frees nothing until some of them complete. So a few senders at a time get
 * a grant, which lets them finish one request beyond the pool's limit.
 *
 * A paused sender that has stalled looks like a healthy one, and only reading from it shows the difference. A healthy
 * client is therefore served no sooner than the stalled ones before it have been read, and what they have sent can be
 * many times the pool's size. So grants are issued fast enough to go through the queue in half a second, and when
 * their memory is used up, the holders that have stopped sending are closed to make space.
 *
 * A holder's lag is the time for which it was read, less the time that its bytes would take at a minimum rate. These
 * rules protect a client on a slow link, which is silent between packets:
 * - The tolerated lag is 500 ms, and is shorter only while holders keep stalling and many senders wait.
 * - A holder earns more tolerance the longer it keeps up the minimum rate.
 * - The holders that were paused after the smallest reads are spared, up to a quarter of the pool's size: they keep the
 *   full tolerance and need a lower rate. A slow link delivers little at a time, whereas a stall follows a burst.
 * - No more holders are closed than necessary, starting with those whose lag costs the most memory.
 */

/** A connection that sends requests. See `PoolMember` for the last two members. */
export interface Sender {
  /** Bytes received of an incomplete request. */
  readonly partialBytes: number;
  /** Total bytes received. */
  readonly receivedBytes: number;
  /** Bytes received in the last read. */
  readonly readBytes: number;
  readonly idleBytes: number;
  evict(): void;
}

/** Interval between calls of {@link RequestGrants.tick}. Counting ticks keeps a blocked event loop from causing lag. */
export const TICK_MS = 10;
/** The time in which all waiting senders should get a grant. */
const ROUND_MS = 500;
/** The minimum rate. Below it, a request of 1 MB would exceed a producer's default timeout of 30 s. */
const BYTES_PER_MS_MIN = 32;
const SPARED_BYTES_PER_MS_MIN = 8;
const TOLERANCE_MS_MAX = 500;
const TOLERANCE_MS_MIN = 2 * TICK_MS;
const EARNED_MS_MAX = 2000;
/** Reading what a sender sent while it was paused can take this long, and earns nothing. */
const BACKLOG_MS = 100;
/** The share of the pool's size up to which grants are issued. The rest lets the holders complete their requests. */
const SHARE_ISSUED = 3 / 4;

interface Grant {
  /** The position of the request in the sender's stream. */
  readonly position: number;
  /** The size of the read after which the sender was paused. */
  readonly readBytes: number;
  /** As of the last tick. */
  receivedBytes: number;
  /** How long the sender has been read under this grant. */
  ageMs: number;
  lagMs: number;
  /** The lag that the sender's past progress entitles it to. */
  earnedMs: number;
}

/**
 * The senders that may finish their request in a full pool. Apart from the largest of these requests, they hold at most
 * the pool's size and one read each.
 */
export class RequestGrants {
  readonly #bytesMax: number;
  readonly #grants = new Map<Sender, Grant>();
  /** Number of grants that may be issued before the next tick. */
  #allowance = 1;
  /** Halves when a holder stalls, and doubles when one completes its request. */
  #toleranceMs = TOLERANCE_MS_MAX;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  has(sender: Sender): boolean {
    return this.#grants.get(sender)?.position === positionOf(sender);
  }

  /** Whether the sender has a grant and may read. The largest request always may, so that one of them completes. */
  covers(sender: Sender): boolean {
    if (!this.has(sender)) return false;
    const { largest, otherBytes } = this.#usage();
    return sender === largest || otherBytes < this.#bytesMax;
  }

  /** Issues a grant. Returns false if it is too early, or if the holders need the remaining memory. */
  issue(sender: Sender): boolean {
    if (!this.#hasSpace() || this.#allowance < 1) return false;
    this.#allowance--;
    const { receivedBytes, readBytes } = sender;
    const position = positionOf(sender);
    this.#grants.set(sender, { position, readBytes, receivedBytes, ageMs: 0, lagMs: 0, earnedMs: 0 });
    return true;
  }

  delete(sender: Sender): void {
    this.#grants.delete(sender);
  }

  /** Called when no sender waits any longer. */
  relax(): void {
    this.#toleranceMs = TOLERANCE_MS_MAX;
    this.#allowance = 1;
  }

  /** Updates the lag of the holders, and closes stalled ones until there is space for another grant. */
  tick(waiterCount: number): void {
    this.#allowance = Math.ceil((waiterCount * TICK_MS) / ROUND_MS);
    const toleranceMs = Math.max(this.#toleranceMs, Math.min(TOLERANCE_MS_MAX, (2 * ROUND_MS) / waiterCount));
    const stalled: { readonly sender: Sender; readonly cost: number }[] = [];
    let sparedBytes = 0;
    for (const [sender, grant] of [...this.#grants].sort(([, one], [, other]) => one.readBytes - other.readBytes)) {
      // The sender is not at fault while the broker has paused it.
      if (!this.has(sender) || sender.idleBytes === 0) continue;
      sparedBytes += sender.partialBytes;
      const isSpared = sparedBytes <= this.#bytesMax / 4;
      grant.ageMs += TICK_MS;
      const paidMs =
        (sender.receivedBytes - grant.receivedBytes) / (isSpared ? SPARED_BYTES_PER_MS_MIN : BYTES_PER_MS_MIN);
      grant.receivedBytes = sender.receivedBytes;
      grant.lagMs = Math.max(0, grant.lagMs + TICK_MS - paidMs);
      if (grant.lagMs === 0) grant.earnedMs = Math.min(EARNED_MS_MAX, 2 * (grant.ageMs - BACKLOG_MS));
      if (grant.lagMs < Math.max(isSpared ? TOLERANCE_MS_MAX : toleranceMs, grant.earnedMs)) continue;
      stalled.push({ sender, cost: grant.lagMs * sender.partialBytes });
    }
    for (const { sender } of stalled.sort((one, other) => other.cost - one.cost)) {
      if (this.#hasSpace()) return;
      this.#toleranceMs = Math.max(TOLERANCE_MS_MIN, this.#toleranceMs / 2);
      sender.evict();
    }
  }

  #hasSpace(): boolean {
    return this.#usage().otherBytes < this.#bytesMax * SHARE_ISSUED;
  }

  /** Ends the grants of completed requests. Returns the holder with the most bytes, and the bytes of the others. */
  #usage(): { readonly largest: Sender | undefined; readonly otherBytes: number } {
    let largest: Sender | undefined;
    let bytes = 0;
    for (const sender of this.#grants.keys()) {
      if (this.has(sender)) {
        bytes += sender.partialBytes;
        if (largest === undefined || sender.partialBytes > largest.partialBytes) largest = sender;
        continue;
      }
      this.#grants.delete(sender);
      this.#allowance++;
      this.#toleranceMs = Math.min(TOLERANCE_MS_MAX, 2 * this.#toleranceMs);
    }
    return { largest, otherBytes: bytes - (largest?.partialBytes ?? 0) };
  }
}

/** Returns the position of the incomplete request in the sender's stream. It changes when that request completes. */
function positionOf({ receivedBytes, partialBytes }: Sender): number {
  return receivedBytes - partialBytes;
}

/**
 * One direction of the path between two hosts.
 *
 * A link never loses bytes permanently, because TCP retransmits them. Loss is therefore modeled as delay. Bytes on a
 * blocked link wait until it opens or their connection is closed.
 */
import type { SeededRandom } from "@chronik/wal/testing";
import type { EventQueue } from "../world/event-queue.ts";

export interface LinkConditions {
  /** Base latency of each chunk. */
  readonly latencyMs: number;
  /** Maximum random extra latency. Chunks of one connection stay in order. */
  readonly jitterMs: number;
  /** Bandwidth, shared by all connections; 0 for no limit. */
  readonly bytesPerMs: number;
  /** Probability of losing a chunk, which is retransmitted after 200 ms, 600 ms and so on. */
  readonly lossProbability: number;
  /** Whether the link delivers nothing. */
  readonly isBlocked: boolean;
  /** How connection attempts are treated: accepted, refused or silently dropped. */
  readonly dialling: "open" | "refused" | "ignored";
}

/** Traffic that is waiting for the link to open. */
export interface LinkWaiter {
  /** Called when the link is open again. TCP retransmits after `delayMs`. */
  linkOpened(delayMs: number): void;
}

/** A sender with bytes in flight on a bandwidth-limited link. */
export interface LinkUser {
  /** Called when the bandwidth has increased. */
  linkWidened(): void;
}

/** Linux's minimum retransmission timeout. It doubles with every loss. */
const RETRANSMIT_MS = 200;
const RETRANSMITS_MAX = 6;
/** Caps the delay of the first retransmission after a block, which grows with the block's duration. */
const RETRY_MS_MAX = 1000;

export class Link {
  readonly from: string;
  readonly to: string;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #base: LinkConditions;
  #imposed: Partial<LinkConditions>[] = [];
  #conditions: LinkConditions;
  #blockedSinceMs = Number.POSITIVE_INFINITY;
  /** When all bytes sent so far will have been transmitted at the link's bandwidth. */
  #busyUntilMs = 0;
  #waiters = new Set<LinkWaiter>();
  #users = new Set<LinkUser>();

  constructor(
    ends: { from: string; to: string },
    options: { queue: EventQueue; random: SeededRandom; conditions: LinkConditions },
  ) {
    this.from = ends.from;
    this.to = ends.to;
    this.#queue = options.queue;
    this.#random = options.random;
    this.#base = options.conditions;
    this.#conditions = options.conditions;
  }

  get conditions(): LinkConditions {
    return this.#conditions;
  }

  get isBlocked(): boolean {
    return this.#conditions.isBlocked;
  }

  /** Bytes due by this time have arrived. It is the current time, or the start of the block if the link is blocked. */
  get openUntilMs(): number {
    return Math.min(this.#queue.nowMs, this.#blockedSinceMs);
  }

  /**
   * Applies conditions until the returned function is called. The latest of overlapping conditions wins, except that
   * the link stays blocked while any of them blocks it.
   */
  impose(conditions: Partial<LinkConditions>): () => void {
    const imposed = { ...conditions };
    this.#imposed.push(imposed);
    this.#changed();
    return () => {
      const at = this.#imposed.indexOf(imposed);
      if (at < 0) return;
      this.#imposed.splice(at, 1);
      this.#changed();
    };
  }

  /** Removes all imposed conditions. */
  heal(): void {
    if (this.#imposed.length === 0) return;
    this.#imposed = [];
    this.#changed();
  }

  /** Maximum chunk size, so that a large write arrives gradually over a slow link. */
  get chunkBytesMax(): number {
    const { bytesPerMs } = this.#conditions;
    return bytesPerMs === 0 ? Number.POSITIVE_INFINITY : Math.max(1, Math.floor(bytesPerMs * 20));
  }

  /** Returns the arrival time of a chunk that is sent now. */
  arrivalMs(byteCount: number): number {
    const { latencyMs, jitterMs, bytesPerMs, lossProbability } = this.#conditions;
    let dueMs = this.#queue.nowMs;
    if (bytesPerMs > 0) {
      this.#busyUntilMs = Math.max(dueMs, this.#busyUntilMs) + byteCount / bytesPerMs;
      dueMs = this.#busyUntilMs;
    }
    dueMs += latencyMs + (jitterMs * this.#random.below(1024)) / 1024;
    if (lossProbability > 0) {
      for (let tries = 0; tries < RETRANSMITS_MAX && this.#random.chance(lossProbability); tries++) {
        dueMs += RETRANSMIT_MS * 2 ** tries;
      }
    }
    return dueMs;
  }

  /** Whether the bandwidth is limited. */
  get isNarrow(): boolean {
    return this.#conditions.bytesPerMs > 0;
  }

  /** Notifies the user once, when the bandwidth increases. */
  onWider(user: LinkUser): void {
    this.#users.add(user);
  }

  /** Notifies the waiter once, when the link is open again. */
  wait(waiter: LinkWaiter): void {
    this.#waiters.add(waiter);
  }

  #changed(): void {
    const wasBlocked = this.isBlocked;
    const before = bandwidth(this.#conditions);
    const isBlocked = this.#imposed.some((conditions) => conditions.isBlocked === true);
    this.#conditions = Object.assign({}, this.#base, ...this.#imposed, { isBlocked });
    this.#busyUntilMs = Math.min(this.#busyUntilMs, this.#queue.nowMs);
    if (isBlocked && !wasBlocked) this.#blockedSinceMs = this.#queue.nowMs;
    if (!isBlocked && wasBlocked) this.#open();
    if (bandwidth(this.#conditions) > before) this.#widen();
  }

  #widen(): void {
    const users = this.#users;
    this.#users = new Set();
    for (const user of users) user.linkWidened();
  }

  #open(): void {
    const blockedMs = this.#queue.nowMs - this.#blockedSinceMs;
    this.#blockedSinceMs = Number.POSITIVE_INFINITY;
    const waiters = this.#waiters;
    this.#waiters = new Set();
    const delayMsMax = Math.min(blockedMs, RETRY_MS_MAX);
    for (const waiter of waiters) waiter.linkOpened((delayMsMax * this.#random.below(1024)) / 1024);
  }
}

function bandwidth({ bytesPerMs }: LinkConditions): number {
  return bytesPerMs === 0 ? Number.POSITIVE_INFINITY : bytesPerMs;
}

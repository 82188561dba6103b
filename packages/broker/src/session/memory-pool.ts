import type { TimerHandle } from "@chronik/wal";
import type { Timers } from "../ports.ts";

/** Interval between checks for stalled connections under memory pressure. */
const CHECK_INTERVAL_MS = 500;
/** A connection that holds memory is stalled after this many checks (10 s) without progress. */
export const STALLED_CHECKS_MAX = 20;
const MOVED_BYTES_MIN = 1024 * 1024;
/** Eviction stops when the used memory plus one step per waiter fits into this share of the pool. */
const SHARE_AFTER_EVICTION = 1 / 2;
/** Each eviction takes up to 0.1 ms. */
const EVICTIONS_PER_TURN = 20;
/** Waiters are admitted until their expected steps reach this size in one event loop turn. */
const BYTES_PER_TURN = 1024 * 1024;
/** The share of the pool that is reserved for connections that have proven to make progress or need little. */
const SHARE_RESERVED = 1 / 8;

/** One connection's view of a pool. */
export interface PoolMember {
  /** Bytes held until the client sends or reads more; 0 if the connection is waiting for the broker. */
  readonly idleBytes: number;
  /** Total bytes that the client has transferred. Growth counts as progress. */
  readonly movedBytes: number;
  /** Called when a waiter is admitted, because memory is free or to prevent a deadlock. */
  proceed(): void;
  /** Closes the connection. */
  evict(): void;
}

export interface MemoryPoolOptions {
  readonly bytesMax: number;
  /** Expected allocation of one admitted waiter. */
  readonly stepBytes: number;
  readonly timers: Timers;
}

/**
 * A memory budget shared by all client connections. The pool only counts bytes; it allocates nothing, and connections
 * can exceed the limit by what they have already read or produced.
 *
 * - Backpressure: the pool is full at 7/8 of `bytesMax`. Connections that need more memory then queue, and are admitted
 *   in FIFO order as memory is released. Subclasses decide which may use the last 1/8.
 * - Stall detection: while the pool is full or has waiters, it checks its members every 500 ms. A member is stalled if
 *   it holds memory that only its client can free and has transferred less than 1 MiB in 10 s.
 * - Eviction: stalled members are closed, the longest stalled first, until the used memory plus one step per waiter
 *   fits into half of the pool.
 *
 * A stalled client therefore keeps its memory only while there is no pressure, and no waiter waits forever.
 */
export class MemoryPool {
  protected readonly bytesMax: number;
  protected usedBytes = 0;
  /** Expected allocation of one admitted waiter. */
  readonly stepBytes: number;
  protected readonly timers: Timers;
  readonly #members = new Set<PoolMember>();
  readonly #waiting = new Set<PoolMember>();
  /** For each member that holds idle bytes: its byte count and the check number at its last progress. */
  readonly #progress = new Map<PoolMember, { readonly movedBytes: number; readonly check: number }>();
  #checks = 0;
  #timer: TimerHandle | null = null;
  #isWakePlanned = false;

  constructor({ bytesMax, stepBytes, timers }: MemoryPoolOptions) {
    this.bytesMax = bytesMax;
    this.stepBytes = stepBytes;
    this.timers = timers;
  }

  /** Bytes in use. */
  get used(): number {
    return this.usedBytes;
  }

  /** Whether new allocations must wait. */
  get isFull(): boolean {
    return this.usedBytes >= this.fullBytes;
  }

  /** The usage at which the pool is full, except for members that may use the reserve. */
  protected get fullBytes(): number {
    return this.bytesMax * (1 - SHARE_RESERVED);
  }

  enter(member: PoolMember): void {
    this.#members.add(member);
  }

  /** Removes a member. The caller releases its bytes. */
  leave(member: PoolMember): void {
    this.#members.delete(member);
    this.#waiting.delete(member);
    this.#progress.delete(member);
  }

  acquire(bytes: number): void {
    this.usedBytes += bytes;
    if (this.isFull) this.#watch();
  }

  release(bytes: number): void {
    this.usedBytes -= bytes;
    if (this.#waiting.size > 0) this.planWake();
  }

  /** Queues a member. Its `proceed` is called when it is admitted. */
  wait(member: PoolMember): void {
    SIMULATION: globalThis.chronikSometimes?.("a connection waits for memory");
    this.#waiting.add(member);
    this.#watch();
    if (!this.isFull) this.planWake();
  }

  /** The waiters, oldest first. */
  protected get waiting(): ReadonlySet<PoolMember> {
    return this.#waiting;
  }

  protected admit(member: PoolMember): void {
    this.#waiting.delete(member);
    member.proceed();
  }

  /** Bytes that a member must transfer to count as making progress. */
  protected get movedBytesMin(): number {
    return MOVED_BYTES_MIN;
  }

  /** Whether checks must continue even without memory pressure. */
  protected get isWatched(): boolean {
    return false;
  }

  /** Hook called after each periodic check. */
  protected onChecked(): void {}

  /** Hook called if waiters remain after {@link wake}, so that a subclass can admit them by other rules. */
  protected onWaitersRemain(): void {}

  #watch(): void {
    this.#timer ??= this.timers.set(CHECK_INTERVAL_MS, () => this.#check());
  }

  protected planWake(): void {
    if (this.#isWakePlanned) return;
    this.#isWakePlanned = true;
    this.timers.defer(() => {
      this.#isWakePlanned = false;
      this.wake();
    });
  }

  /** Admits as many waiters as fit. */
  protected wake(): void {
    const freeBytes = this.fullBytes - this.usedBytes;
    let stepsBytes = 0;
    for (const member of this.#waiting) {
      if (stepsBytes >= freeBytes) break;
      if (stepsBytes >= BYTES_PER_TURN) return this.planWake();
      this.admit(member);
      stepsBytes += this.stepBytes;
    }
    if (this.#waiting.size > 0) this.onWaitersRemain();
  }

  #check(): void {
    this.#timer = null;
    this.#checks++;
    const stalled = [...this.#members].filter((member) => this.#isStalled(member));
    this.#evict(stalled.sort((one, other) => this.#progress.get(other)!.check - this.#progress.get(one)!.check));
    this.onChecked();
    this.wake();
    if (this.#waiting.size > 0 || this.isFull || this.isWatched) this.#watch();
    else this.#progress.clear();
  }

  /** Closes stalled connections, from the end of the list, until there is enough memory for all waiters. */
  #evict(stalled: PoolMember[]): void {
    for (let count = 0; stalled.length > 0 && this.#needsEviction; count++) {
      if (count === EVICTIONS_PER_TURN) return this.timers.defer(() => this.#evict(stalled));
      stalled.pop()!.evict();
    }
  }

  get #needsEviction(): boolean {
    if (!this.isFull && this.#waiting.size === 0) return false;
    return this.usedBytes + this.#waiting.size * this.stepBytes > this.bytesMax * SHARE_AFTER_EVICTION;
  }

  #isStalled(member: PoolMember): boolean {
    if (member.idleBytes === 0 || this.#waiting.has(member)) {
      this.#progress.delete(member);
      return false;
    }
    const { movedBytes } = member;
    const last = this.#progress.get(member);
    if (last !== undefined && movedBytes - last.movedBytes < this.movedBytesMin)
      return this.#checks - last.check >= STALLED_CHECKS_MAX;
    this.#progress.set(member, { movedBytes, check: this.#checks });
    return false;
  }
}

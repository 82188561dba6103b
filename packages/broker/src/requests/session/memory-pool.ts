/*
 * The memory that all client connections share: one pool for requests and one for responses. A pool only counts bytes,
 * and connections can exceed its limit by what they have already read or produced.
 *
 * The policy: a pool is full at 7/8 of its limit. Connections that need little memory or are known to give it back
 * continue past that point; all others queue and are admitted in order, one step each. While a pool is full or has
 * waiters, it closes the connections that have held memory for 10 s without progress, the longest stalled first, until
 * the remaining ones and the waiters fit into half of it. So memory is bounded, no client can block the others, and a
 * stalled client keeps its connection as long as no other client needs the memory.
 *
 * `MemoryPool` implements the policy. Its two subclasses decide who continues and who is admitted next. The
 * request pool also closes stalled senders sooner if it needs their memory for `RequestGrants`.
 *
 * The real memory is larger than the count. A pooled buffer can exceed the bytes that are charged for it, by a quarter
 * for a request and up to twice for fetched records. Recompressed batches and the data that the network threads have
 * read ahead are not counted.
 */
import type { TimerHandle } from "@chronik/wal";
import type { Timers } from "../../ports.ts";
import { type Sender as GrantSender, RequestGrants, TICK_MS } from "./request-grants.ts";

/** The share of the limit at which a pool is full. The rest is the reserve. */
const SHARE_FULL = 7 / 8;
/** Interval between checks for stalled connections under memory pressure. */
const CHECK_INTERVAL_MS = 500;
/** A connection that holds memory is stalled after this long without progress. */
export const STALLED_MS = 10_000;
const STALLED_CHECKS = STALLED_MS / CHECK_INTERVAL_MS;
/** Bytes that a reader must transfer to count as making progress while other readers starve. */
const PROGRESS_BYTES = 1024 * 1024;
/** Each eviction takes up to 0.1 ms. */
const EVICTIONS_PER_TURN = 20;

/** One connection's view of a pool. */
export interface PoolMember {
  /** Bytes held until the client sends or reads more; 0 if the connection is waiting for the broker. */
  readonly idleBytes: number;
  /** Whether the member holds memory that it cannot release until it is admitted. */
  readonly isBlocked?: boolean;
  /** Total bytes that the client has transferred. */
  readonly movedBytes: number;
  /** Called when a waiter is admitted. */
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

abstract class MemoryPool<Member extends PoolMember> {
  readonly stepBytes: number;
  readonly timers: Timers;
  protected readonly bytesMax: number;
  protected readonly fullBytes: number;
  /** Oldest first. */
  protected readonly waiting = new Set<Member>();
  /** Bytes that a connection must transfer to count as making progress. */
  protected abstract progressBytes: number;
  #used = 0;
  readonly #members = new Set<Member>();
  /** For each member that holds idle bytes: its byte count and the check number at its last progress. */
  readonly #progress = new Map<Member, { readonly movedBytes: number; readonly check: number }>();
  #checks = 0;
  #timer: TimerHandle | null = null;
  #isAdmissionPlanned = false;

  constructor({ bytesMax, stepBytes, timers }: MemoryPoolOptions) {
    this.bytesMax = bytesMax;
    this.fullBytes = bytesMax * SHARE_FULL;
    this.stepBytes = stepBytes;
    this.timers = timers;
  }

  /** Bytes in use. */
  get used(): number {
    return this.#used;
  }

  get isFull(): boolean {
    return this.#used >= this.fullBytes;
  }

  /** Bytes that may be acquired before any member has to wait. */
  get freeBytes(): number {
    return this.isUnderPressure ? 0 : this.fullBytes - this.#used;
  }

  protected get isUnderPressure(): boolean {
    return this.isFull || this.waiting.size > 0;
  }

  enter(member: Member): void {
    this.#members.add(member);
  }

  /** Removes a member. The caller releases its bytes. */
  leave(member: Member): void {
    this.#members.delete(member);
    this.waiting.delete(member);
    this.#progress.delete(member);
  }

  acquire(bytes: number): void {
    this.#used += bytes;
    if (this.isFull) this.#planCheck();
  }

  release(bytes: number): void {
    this.#used -= bytes;
    if (this.waiting.size > 0) this.planAdmission();
  }

  /** Queues a member. Its `proceed` is called when it is admitted. */
  wait(member: Member): void {
    SIMULATION: globalThis.chronikSometimes?.("a connection waits for memory");
    this.waiting.add(member);
    this.#planCheck();
    if (!this.isFull) this.planAdmission();
  }

  /** Calls {@link admit} for the waiters that may continue now. */
  protected abstract admitWaiters(): void;

  /** Called at each check, after the evictions. */
  protected onCheck(): void {}

  protected admit(member: Member): void {
    this.waiting.delete(member);
    member.proceed();
  }

  protected planAdmission(): void {
    if (this.#isAdmissionPlanned) return;
    this.#isAdmissionPlanned = true;
    this.timers.defer(() => {
      this.#isAdmissionPlanned = false;
      this.admitWaiters();
    });
  }

  #planCheck(): void {
    this.#timer ??= this.timers.set(CHECK_INTERVAL_MS, () => this.#check());
  }

  #check(): void {
    this.#timer = null;
    this.#checks++;
    const stalled = [...this.#members].filter((member) => this.#isStalled(member));
    this.#evict(stalled.sort((one, other) => this.#progress.get(other)!.check - this.#progress.get(one)!.check));
    this.onCheck();
    this.admitWaiters();
    if (this.isUnderPressure) this.#planCheck();
    else this.#progress.clear();
  }

  #isStalled(member: Member): boolean {
    if (!member.isBlocked && (member.idleBytes === 0 || this.waiting.has(member))) {
      this.#progress.delete(member);
      return false;
    }
    const { movedBytes } = member;
    const last = this.#progress.get(member);
    if (last !== undefined && movedBytes - last.movedBytes < this.progressBytes)
      return this.#checks - last.check >= STALLED_CHECKS;
    this.#progress.set(member, { movedBytes, check: this.#checks });
    return false;
  }

  /** Closes stalled connections, from the end of the list, until there is enough memory for all waiters. */
  #evict(stalled: Member[]): void {
    for (let count = 0; stalled.length > 0 && this.isUnderPressure; count++) {
      if (this.#used + this.waiting.size * this.stepBytes <= this.bytesMax / 2) return;
      if (count === EVICTIONS_PER_TURN) return this.timers.defer(() => this.#evict(stalled));
      stalled.pop()!.evict();
    }
  }
}

/** Senders are admitted until their steps reach this size in one event loop turn. */
const REQUEST_BYTES_PER_TURN = 1024 * 1024;
/** Bytes that a sender must transfer to count as making progress. A slow link carries more in 10 s. */
const SENDER_PROGRESS_BYTES = 64 * 1024;

/** A connection that sends requests. */
export type Sender = PoolMember & GrantSender;

/** `queued.max.request.bytes`: requests, from their first byte until the response is ready. */
export class RequestMemoryPool extends MemoryPool<Sender> {
  /** Bytes of complete requests, which are released without any action by their clients. */
  inFlightBytes = 0;
  /** Bytes allocated for the parts of requests that have not arrived. They do not count as used. */
  reservedBytes = 0;
  protected progressBytes = SENDER_PROGRESS_BYTES;
  readonly #grants = new RequestGrants(this.bytesMax);
  #tick: TimerHandle | null = null;

  /**
   * Whether a sender may allocate the rest of its request in advance, which saves a copy. Without this limit, every
   * paused sender would hold the memory of a whole request while it is charged for one read.
   */
  get mayReserve(): boolean {
    return this.reservedBytes < this.bytesMax;
  }

  /** Called after a read. Returns true if the connection must pause until its `proceed` is called. */
  mustPause(sender: Sender): boolean {
    if (!this.isFull || this.#continues(sender)) return false;
    this.wait(sender);
    this.planAdmission();
    return true;
  }

  override leave(sender: Sender): void {
    super.leave(sender);
    this.#grants.delete(sender);
  }

  /** Requests that arrive in one read keep flowing even if partial ones have filled the pool. */
  #continues(sender: Sender): boolean {
    return sender.partialBytes > 0 ? this.#grants.covers(sender) : !this.#isBusy;
  }

  /** Whether the pool is taken mostly by complete requests, which free it without any further reading. */
  get #isBusy(): boolean {
    return this.inFlightBytes >= this.bytesMax / 2;
  }

  protected admitWaiters(): void {
    const freeBytes = this.fullBytes - this.used;
    let stepsBytes = 0;
    for (const sender of this.waiting) {
      if (stepsBytes >= freeBytes) break;
      if (stepsBytes >= REQUEST_BYTES_PER_TURN) return this.planAdmission();
      this.admit(sender);
      stepsBytes += this.stepBytes;
    }
    let mayIssue = !this.#isBusy;
    for (const sender of this.waiting) {
      if (this.#continues(sender)) this.admit(sender);
      else if (mayIssue && !this.#grants.has(sender)) {
        mayIssue = this.#grants.issue(sender);
        if (mayIssue) this.admit(sender);
      }
    }
    if (this.waiting.size === 0) this.#grants.relax();
    else if (!this.#isBusy) this.#tick ??= this.timers.set(TICK_MS, () => this.#onTick());
  }

  #onTick(): void {
    this.#tick = null;
    if (this.waiting.size > 0) this.#grants.tick(this.waiting.size);
    this.admitWaiters();
  }
}

/** The kernel accepts a response of this size immediately, as long as the client keeps reading. */
const SMALL_BYTES = 64 * 1024;
/** The size allowed for a small response however full the pool is. */
export const SMALL_BYTES_MIN = 4 * 1024;
/** Response bytes per event loop turn after which unproven readers queue. Producing them takes a few milliseconds. */
const RESPONSE_BYTES_PER_TURN = 4 * 1024 * 1024;
/** Interval between admissions of readers, which leaves the event loop free for other clients. */
const PAUSE_MS = 5;

/** A connection that receives responses. */
export interface Reader extends PoolMember {
  /** Whether the client has proven that it reads its responses. A new client looks like one that never does. */
  readonly isProvenReader: boolean;
  /** Whether the client has sent another fetch without waiting for the response. No Kafka client does. */
  readonly isPipelining: boolean;
}

/**
 * `queued.max.response.bytes`: responses, from their encoding until the kernel accepts them. Only Fetch waits for this
 * pool; other responses are just counted.
 */
export class ResponseMemoryPool extends MemoryPool<Reader> {
  protected progressBytes = 1;
  /** Bytes charged in this event loop turn. */
  #turnBytes = 0;
  readonly #endTurn = () => {
    this.#turnBytes = 0;
  };
  #pause: TimerHandle | null = null;
  /** The waiters that do not pipeline fetches. They are admitted first. */
  readonly #priorityWaiters = new Set<Reader>();
  /** Checks during which these have waited without any admission. */
  #starvedChecks = 0;
  /**
   * Bytes granted to pipelining clients since the queue was last empty, less one step per 10 s. Limited to half of the
   * pool, because the kernel buffers what they do not read and its memory is limited too.
   */
  #pipelinedBytes = 0;

  /** Whether the client must queue for a large response. A proven reader may use the reserve. */
  isShortFor(reader: Reader): boolean {
    if (reader.isProvenReader) return this.used >= this.bytesMax;
    return this.isUnderPressure || this.#turnBytes >= RESPONSE_BYTES_PER_TURN;
  }

  /** The response size that needs no queuing. It shrinks as the reserve is used up. */
  get smallBytes(): number {
    const shareLeft = (this.bytesMax - this.used) / (this.bytesMax - this.fullBytes);
    return Math.max(SMALL_BYTES_MIN, SMALL_BYTES * Math.min(1, shareLeft));
  }

  override acquire(bytes: number): void {
    super.acquire(bytes);
    // A request with acks=0 has no response.
    if (bytes === 0 || this.bytesMax === Number.POSITIVE_INFINITY) return;
    if (this.#turnBytes === 0) this.timers.defer(this.#endTurn);
    this.#turnBytes += bytes;
  }

  override wait(reader: Reader): void {
    if (!reader.isPipelining) this.#priorityWaiters.add(reader);
    super.wait(reader);
  }

  override leave(reader: Reader): void {
    super.leave(reader);
    this.#priorityWaiters.delete(reader);
  }

  protected admitWaiters(): void {
    if (this.#pause !== null || this.isFull) return;
    const [next] = this.#priorityWaiters.size > 0 ? this.#priorityWaiters : this.waiting;
    if (next === undefined) return;
    if (!this.#priorityWaiters.delete(next)) {
      if (this.#pipelinedBytes >= this.bytesMax / 2) return;
      this.#pipelinedBytes += this.stepBytes;
    }
    this.#starvedChecks = 0;
    this.#pause = this.timers.set(PAUSE_MS, () => {
      this.#pause = null;
      this.admitWaiters();
    });
    this.admit(next);
  }

  protected override onCheck(): void {
    this.#pipelinedBytes =
      this.waiting.size === 0 ? 0 : Math.max(0, this.#pipelinedBytes - this.stepBytes / STALLED_CHECKS);
    this.#starvedChecks = this.#priorityWaiters.size === 0 ? 0 : this.#starvedChecks + 1;
    // Reading a single byte counts as progress, unless other clients are starving.
    this.progressBytes = this.#starvedChecks > STALLED_CHECKS ? PROGRESS_BYTES : 1;
  }
}

import type { TimerHandle } from "@chronik/wal";
import { MemoryPool, type PoolMember, STALLED_CHECKS_MAX } from "./memory-pool.ts";

/** The kernel accepts a response of this size immediately, as long as the client keeps reading. */
const SMALL_BYTES = 64 * 1024;
/** The size allowed for a small response however full the pool is. */
const SMALL_BYTES_MIN = 4 * 1024;
/**
 * Response bytes per event loop turn after which unproven clients must queue. Producing them takes a few milliseconds.
 */
const BYTES_PER_TURN = 4 * 1024 * 1024;
/** Interval between admissions, which leaves the event loop free for other clients. */
const PAUSE_MS = 5;
/** Pipelining clients are admitted once per this many intervals. No Kafka client pipelines fetches. */
const PIPELINED_PAUSES = 20;
/**
 * The same once they have been granted half the pool's size: the kernel buffers what they do not read, and its memory
 * is limited too.
 */
const PIPELINED_PAUSES_MAX = 2000;

/** A connection that receives responses. */
export interface Reader extends PoolMember {
  /** Whether the client has proven that it reads its responses. */
  readonly isProvenReader: boolean;
  /** Whether the client has sent another fetch without waiting for the response. */
  readonly isPipelining: boolean;
}

/**
 * The pool for response bytes (`queued.max.response.bytes`). Bytes count from encoding until the kernel accepts them.
 * Only Fetch waits for this pool; other responses are just counted.
 *
 * Clients that fetch but never read can fill the pool, and a new client cannot be distinguished from them. The policy
 * therefore depends on what a client has shown (see `ClientReader`):
 *
 * - A proven reader has fetched again after a response, or has read more than socket buffers can hold. It is
 *   unrestricted until the whole pool, including the reserve, is used.
 * - An unproven client is restricted if the pool is full, has waiters, or has taken 4 MiB in this event loop turn.
 * - A restricted client with no other request outstanding still gets a small response immediately: 64 KiB, shrinking to
 *   4 KiB as the reserve is used up. Any other fetch queues.
 * - While the pool is not full, one waiter is admitted every 5 ms and may read one step (or one larger batch). The
 *   kernel accepting that response does not prove that it was read, so it stays charged until the client fetches again,
 *   for at most 10 s.
 * - Clients that pipeline fetches are admitted only if no other client waits: once per 100 ms, and once per 10 s after
 *   they have been granted half the pool's size. That total resets when the queue is empty.
 *
 * Eviction is as in {@link MemoryPool}, except that reading a single byte counts as progress. The 1 MiB minimum applies
 * only after non-pipelining clients have waited for 10 s without any admission.
 */
export class ResponseMemoryPool extends MemoryPool {
  /** Responses to admitted waiters that the kernel has accepted. They stay charged, because they may be unread. */
  readonly #unconfirmed = new Map<PoolMember, { bytes: number; checks: number }>();
  /** Bytes charged in this event loop turn. */
  #turnBytes = 0;
  readonly #endTurn = () => {
    this.#turnBytes = 0;
  };
  #pause: TimerHandle | null = null;
  /** The waiters that do not pipeline fetches. */
  readonly #priorityWaiters = new Set<PoolMember>();
  #pipelinedPauses = 0;
  /** Bytes granted to pipelining clients since the queue was last empty. */
  #pipelinedBytes = 0;
  #hasAdmitted = false;
  #checksWithoutAdmission = 0;

  /** Whether the client must queue for a large response. */
  isShortFor(reader: Reader): boolean {
    if (reader.isProvenReader) return this.usedBytes >= this.bytesMax;
    return this.isFull || this.waiting.size > 0 || this.#turnBytes >= BYTES_PER_TURN;
  }

  /** The response size allowed without queuing under memory pressure. */
  get smallBytes(): number {
    const shareLeft = (this.bytesMax - this.usedBytes) / (this.bytesMax - this.fullBytes);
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

  override leave(member: PoolMember): void {
    super.leave(member);
    this.#priorityWaiters.delete(member);
    this.settle(member);
  }

  /** Keeps written bytes charged until {@link settle} confirms that the client has read them, for at most 10 s. */
  holdUntilRead(member: PoolMember, bytes: number): void {
    const unconfirmed = this.#unconfirmed.get(member);
    if (unconfirmed === undefined) this.#unconfirmed.set(member, { bytes, checks: 0 });
    else unconfirmed.bytes += bytes;
  }

  settle(member: PoolMember): void {
    const unconfirmed = this.#unconfirmed.get(member);
    if (unconfirmed === undefined) return;
    this.#unconfirmed.delete(member);
    this.release(unconfirmed.bytes);
  }

  /** Admits one waiter per interval. */
  protected override wake(): void {
    if (this.#pause !== null || this.isFull || this.waiting.size === 0) return;
    this.#pause = this.timers.set(PAUSE_MS, () => {
      this.#pause = null;
      this.wake();
    });
    const next = this.#next();
    if (next !== undefined) this.admit(next);
  }

  #next(): PoolMember | undefined {
    const [priorityWaiter] = this.#priorityWaiters;
    const pauses = this.#pipelinedBytes < this.bytesMax / 2 ? PIPELINED_PAUSES : PIPELINED_PAUSES_MAX;
    if (priorityWaiter !== undefined || ++this.#pipelinedPauses < pauses) return priorityWaiter;
    this.#pipelinedPauses = 0;
    this.#pipelinedBytes += this.stepBytes;
    const [first] = this.waiting;
    return first;
  }

  protected override admit(member: PoolMember): void {
    this.#priorityWaiters.delete(member);
    this.#hasAdmitted = true;
    super.admit(member);
  }

  /** A slow reader is not evicted unless other clients are starving. */
  protected override get movedBytesMin(): number {
    return this.#checksWithoutAdmission > STALLED_CHECKS_MAX ? super.movedBytesMin : 1;
  }

  protected override get isWatched(): boolean {
    return this.#unconfirmed.size > 0;
  }

  protected override onChecked(): void {
    if (this.waiting.size === 0) this.#pipelinedBytes = 0;
    this.#checksWithoutAdmission =
      this.#hasAdmitted || this.#priorityWaiters.size === 0 ? 0 : this.#checksWithoutAdmission + 1;
    this.#hasAdmitted = false;
    for (const [member, unconfirmed] of this.#unconfirmed)
      if (++unconfirmed.checks > STALLED_CHECKS_MAX) this.settle(member);
  }
}

import { MemoryPool, type PoolMember } from "./memory-pool.ts";

/** Connections between requests may keep sending in a full pool until in-flight requests hold this share of it. */
const SHARE_IN_FLIGHT = 1 / 2;
/**
 * If the unfinished requests of earlier grant holders reach this share of the pool, no other connection gets the grant.
 */
const SHARE_GRANTED_MAX = 1 / 2;

/** A connection that sends requests. */
export interface Sender extends PoolMember {
  /** Bytes received of an incomplete request. */
  readonly partialBytes: number;
}

/**
 * The pool for request bytes (`queued.max.request.bytes`). Bytes count from their arrival until the response is
 * written. When the pool is full, a connection is paused after each read, with two exceptions:
 *
 * - A connection without a partial request continues while complete, in-flight requests hold less than half of the
 *   pool. Small requests therefore keep flowing even if partial ones have filled it.
 * - If partial requests fill the pool, none could ever complete. So, unless in-flight requests are about to free at
 *   least the reserve, one waiter at a time gets a grant to finish its request, whatever its size. It loses the grant
 *   after two checks (about 1 s) without sending, but keeps its bytes. Once unfinished grant holders have half of the
 *   pool, only they can get the grant, until they finish or are evicted.
 *
 * See {@link MemoryPool} for queuing and eviction.
 */
export class RequestMemoryPool extends MemoryPool {
  /** Bytes of complete requests, which are released without any action by their clients. */
  inFlightBytes = 0;
  #grantHolder: Sender | null = null;
  /** Connections that have had the grant and not finished their request. */
  readonly #granted = new Set<Sender>();
  #movedBytes = 0;
  #checksWithoutProgress = 0;

  /** Called after a read. Returns true if the connection must pause until its `proceed` is called. */
  mustPause(sender: Sender): boolean {
    if (!this.isFull) return false;
    if (sender.partialBytes > 0 ? sender === this.#grantHolder : this.#acceptsCompleteRequests) return false;
    this.wait(sender);
    return true;
  }

  override leave(sender: Sender): void {
    super.leave(sender);
    this.#granted.delete(sender);
    if (sender === this.#grantHolder) this.#grantHolder = null;
  }

  /** Revokes the grant of a connection that has stopped sending. */
  protected override onChecked(): void {
    if (this.#grantHolder === null) return;
    const { movedBytes } = this.#grantHolder;
    this.#checksWithoutProgress = movedBytes === this.#movedBytes ? this.#checksWithoutProgress + 1 : 0;
    this.#movedBytes = movedBytes;
    if (this.#checksWithoutProgress === 2) this.#grantHolder = null;
  }

  protected override onWaitersRemain(): void {
    if (this.#acceptsCompleteRequests)
      for (const sender of this.waiting as Iterable<Sender>) if (sender.partialBytes === 0) this.admit(sender);
    // In-flight requests will free enough memory.
    if (this.inFlightBytes >= this.bytesMax - this.fullBytes) return;
    if (this.#grantHolder !== null && this.#grantHolder.partialBytes > 0) return;
    const next = this.#nextSender();
    if (next === undefined) return;
    this.#grantHolder = next;
    this.#granted.add(next);
    this.#movedBytes = next.movedBytes;
    this.#checksWithoutProgress = 0;
    this.admit(next);
  }

  /** Returns the next waiter with a partial request that may get the grant. */
  #nextSender(): Sender | undefined {
    const isAtGrantLimit = this.#grantedBytes() >= this.bytesMax * SHARE_GRANTED_MAX;
    for (const sender of this.waiting as Iterable<Sender>) {
      if (isAtGrantLimit ? this.#granted.has(sender) : sender.partialBytes > 0) return sender;
    }
    return undefined;
  }

  get #acceptsCompleteRequests(): boolean {
    return this.inFlightBytes < this.bytesMax * SHARE_IN_FLIGHT;
  }

  /** Returns the partial bytes of current and former grant holders. */
  #grantedBytes(): number {
    let bytes = 0;
    for (const sender of this.#granted) {
      if (sender.partialBytes === 0) this.#granted.delete(sender);
      bytes += sender.partialBytes;
    }
    return bytes;
  }
}

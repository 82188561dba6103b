import type { TimerHandle } from "@chronik/wal";
import type { ClientConnection, ResponseMemoryBudget } from "../../ports.ts";
import { type Reader, type ResponseMemoryPool, SMALL_BYTES_MIN, STALLED_MS } from "./memory-pool.ts";

/** More than the socket buffers at both ends can hold, so a client that has accepted this much is reading. */
const PROVEN_READER_BYTES = 8 * 1024 * 1024;

export interface ClientReaderOptions {
  readonly connection: ClientConnection;
  readonly pool: ResponseMemoryPool;
  /** Whether the next queued request is another fetch. */
  readonly hasNextFetch: () => boolean;
  /** Resumes dispatching queued requests. */
  readonly resume: () => void;
  readonly close: (reason: string) => void;
}

/**
 * The response side of one connection: accounts for its response bytes in the {@link ResponseMemoryPool}, tracks
 * whether the client reads them, and queues its fetches while memory is short.
 */
export class ClientReader implements Reader, ResponseMemoryBudget {
  #options: ClientReaderOptions;
  readonly #waiting: { readonly proceed: () => void; readonly onClosed: (() => void) | undefined }[] = [];
  /** Bytes of responses that are ready but not written. */
  #readyBytes = 0;
  /** Bytes written while the socket was congested. They are released when it drains. */
  #unsentBytes = 0;
  /**
   * Bytes of responses to admitted fetches that the kernel has accepted. That does not prove that they were read, so
   * they stay charged until the client fetches again, for at most 10 s.
   */
  #unconfirmedBytes = 0;
  /** The part of the unsent bytes that becomes unconfirmed when the socket drains. */
  #grantedUnsentBytes = 0;
  #unconfirmedTimer: TimerHandle | null = null;
  #isCongested = false;
  /** Whether the current fetch was sent with no other request outstanding. */
  #isIdleFetch = false;
  #hasCompletedFetch = false;
  #hasFetchedAgain = false;
  #hasGrant = false;
  #hasEnded = false;

  constructor(options: ClientReaderOptions) {
    this.#options = options;
    options.pool.enter(this);
  }

  get readyBytes(): number {
    return this.#readyBytes;
  }

  /** Whether dispatching must pause, because the socket is congested or a fetch is waiting for memory. */
  get isBusy(): boolean {
    return this.#isCongested || this.#waiting.length > 0;
  }

  get isCongested(): boolean {
    return this.#isCongested;
  }

  /**
   * A real consumer fetches again after it has read the previous response. A client that does not read can only
   * pipeline.
   */
  get isProvenReader(): boolean {
    return this.#hasFetchedAgain || this.movedBytes > PROVEN_READER_BYTES;
  }

  get isPipelining(): boolean {
    return this.#options.hasNextFetch();
  }

  get bytesMax(): number {
    const { pool } = this.#options;
    if (!pool.isShortFor(this)) return Number.POSITIVE_INFINITY;
    return this.#isIdleFetch && !this.isPipelining
      ? Math.max(0, pool.smallBytes - this.#readyBytes - this.#unsentBytes)
      : 0;
  }

  get turnBytesMax(): number {
    return this.#options.pool.stepBytes;
  }

  get idleBytes(): number {
    return this.#options.connection.takenBytes === undefined ? 0 : this.#unsentBytes;
  }

  /**
   * Responses are written in order. If a fetch waits for memory while later responses of its connection fill the pool,
   * only closing the connection releases them.
   */
  get isBlocked(): boolean {
    return this.#waiting.length > 0 && this.#readyBytes > SMALL_BYTES_MIN;
  }

  get movedBytes(): number {
    return this.#options.connection.takenBytes ?? 0;
  }

  /** Called when a fetch arrives while no other request is outstanding. */
  onIdleFetch(): void {
    this.#isIdleFetch = true;
    if (!this.#hasCompletedFetch) return;
    this.#hasFetchedAgain = true;
    this.#releaseUnconfirmed();
  }

  wait(proceed: () => void, onClosed?: () => void): void {
    if (this.#hasEnded) return onClosed?.();
    this.#waiting.push({ proceed, onClosed });
    if (!this.#isCongested) this.#options.pool.wait(this);
  }

  proceed(): void {
    // A congested connection rejoins the queue when its socket drains.
    if (this.#isCongested) return;
    this.#hasGrant = true;
    this.#waiting.shift()?.proceed();
    if (this.#waiting.length > 0) this.#options.pool.wait(this);
    this.#options.resume();
  }

  ready(bytes: number): void {
    this.#readyBytes += bytes;
    this.#options.pool.acquire(bytes);
  }

  /** @param isTaken Whether the kernel accepted all written bytes. */
  written(bytes: number, isTaken: boolean): void {
    const { pool } = this.#options;
    this.#readyBytes -= bytes;
    this.#hasCompletedFetch = this.#isIdleFetch;
    this.#isIdleFetch = false;
    if (!isTaken) {
      SIMULATION: globalThis.chronikSometimes?.("a client reads responses too slowly");
      this.#isCongested = true;
      this.#unsentBytes += bytes;
      if (this.#hasGrant) this.#grantedUnsentBytes += bytes;
    } else if (this.#hasGrant) this.#holdUnconfirmed(bytes);
    else pool.release(bytes);
    this.#hasGrant = false;
  }

  #holdUnconfirmed(bytes: number): void {
    this.#unconfirmedBytes += bytes;
    this.#unconfirmedTimer ??= this.#options.pool.timers.set(STALLED_MS, () => this.#releaseUnconfirmed());
  }

  #releaseUnconfirmed(): void {
    if (this.#unconfirmedTimer === null) return;
    this.#unconfirmedTimer.cancel();
    this.#unconfirmedTimer = null;
    this.#options.pool.release(this.#unconfirmedBytes);
    this.#unconfirmedBytes = 0;
  }

  /** @param wasTakenAtOnce See `FramedInput.accepted`. */
  drained(wasTakenAtOnce = false): void {
    const unconfirmedBytes = wasTakenAtOnce ? this.#grantedUnsentBytes : 0;
    if (unconfirmedBytes > 0) this.#holdUnconfirmed(unconfirmedBytes);
    this.#isCongested = false;
    this.#options.pool.release(this.#unsentBytes - unconfirmedBytes);
    this.#unsentBytes = 0;
    this.#grantedUnsentBytes = 0;
    if (this.#waiting.length > 0) this.#options.pool.wait(this);
  }

  /** Moves the connection and the bytes it holds to another pool. No fetch may be waiting. */
  moveTo(pool: ResponseMemoryPool): void {
    this.#leavePool();
    this.#options = { ...this.#options, pool };
    pool.enter(this);
    pool.acquire(this.#readyBytes + this.#unsentBytes);
  }

  /** Called when the connection closes. */
  end(): void {
    this.#hasEnded = true;
    this.#leavePool();
    for (const { onClosed } of this.#waiting.splice(0)) onClosed?.();
  }

  #leavePool(): void {
    const { pool } = this.#options;
    pool.leave(this);
    this.#releaseUnconfirmed();
    pool.release(this.#readyBytes + this.#unsentBytes);
  }

  evict(): void {
    const reason = this.isBlocked
      ? `it has pipelined requests behind a fetch, and their responses hold ${this.#readyBytes} bytes`
      : `it does not read its responses, which hold ${this.idleBytes} bytes`;
    this.#options.close(`${reason} that other clients wait for (queued.max.response.bytes)`);
  }
}

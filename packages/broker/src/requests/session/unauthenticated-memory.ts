import type { Timers } from "../../ports.ts";
import { RequestMemoryPool, ResponseMemoryPool } from "./memory-pool.ts";

/** Bytes per connection that are not charged: enough for an ordinary SASL exchange, including a JWT. */
const FREE_BYTES = 16 * 1024;
/** Bytes that all unauthenticated connections of a node may be charged together. */
export const UNAUTHENTICATED_BYTES_MAX = 16 * 1024 * 1024;
/** Approximate heap cost of keeping the result of one read, however short it is. */
const READ_OVERHEAD_BYTES = 256;
/** A client needs about five requests to authenticate. The limit bounds response memory and CPU time. */
export const UNAUTHENTICATED_REQUESTS_MAX = 32;

export interface UnauthenticatedSession {
  /** Closes the connection. */
  close(reason: string): void;
}

/**
 * Memory of connections that have not completed SASL authentication, separate from that of authenticated clients.
 *
 * These connections never wait for memory, because a new client would queue behind stalled ones. Instead, when the
 * budget is exceeded, the connection that is charged the most is closed.
 *
 * A connection is charged for everything it has sent so far, because a SASL mechanism keeps messages between steps.
 */
export class UnauthenticatedMemory {
  /** Pools without a limit, which a session uses until its client has authenticated. */
  readonly requests: RequestMemoryPool;
  readonly responses: ResponseMemoryPool;
  readonly #accounts = new Map<UnauthenticatedSession, { receivedBytes: number; chargedBytes: number }>();
  #chargedBytes = 0;

  constructor(timers: Timers) {
    const unlimited = { bytesMax: Number.POSITIVE_INFINITY, stepBytes: 0, timers };
    this.requests = new RequestMemoryPool(unlimited);
    this.responses = new ResponseMemoryPool(unlimited);
  }

  /**
   * Charges a session for its reads. This may close any unauthenticated session, including the caller.
   *
   * @param reservedBytes Allocated for the rest of an incomplete request.
   */
  charge(session: UnauthenticatedSession, readBytes: number, reservedBytes: number, readCount: number): void {
    const before = this.#accounts.get(session);
    const receivedBytes = (before?.receivedBytes ?? 0) + readBytes + readCount * READ_OVERHEAD_BYTES;
    const chargedBytes = Math.max(0, receivedBytes + reservedBytes - FREE_BYTES);
    this.#accounts.set(session, { receivedBytes, chargedBytes });
    this.#chargedBytes += chargedBytes - (before?.chargedBytes ?? 0);
    while (this.#chargedBytes > UNAUTHENTICATED_BYTES_MAX) this.#closeLargest();
  }

  /** Forgets a session that has authenticated or closed. */
  release(session: UnauthenticatedSession): void {
    this.#chargedBytes -= this.#accounts.get(session)?.chargedBytes ?? 0;
    this.#accounts.delete(session);
  }

  #closeLargest(): void {
    let largest: UnauthenticatedSession | undefined;
    let largestBytes = 0;
    for (const [session, { chargedBytes }] of this.#accounts) {
      if (chargedBytes <= largestBytes) continue;
      largest = session;
      largestBytes = chargedBytes;
    }
    this.release(largest!);
    largest!.close(
      `unauthenticated connections hold more than ${UNAUTHENTICATED_BYTES_MAX} bytes, and this one holds the most`,
    );
  }
}

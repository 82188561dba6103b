import { EvictionQueue } from "@chronik/transport-tcp/internal";
import {
  type Arrival,
  ConnectionLimiter,
  type ConnectionLimiterOptions,
  type WaitingClient,
} from "./connection-limiter.ts";

/** Bounds the memory for sockets and TLS state on nodes that may open many files. */
const COUNT_MAX = 10_000;

export interface UnauthenticatedConnection extends Arrival {
  /** Starts the TLS handshake or the SASL exchange. */
  start(): void;
  /** Closes the socket to free its file descriptor for a newer connection. */
  evict(): void;
}

export interface UnauthenticatedConnectionsOptions {
  /** Returns the number of file descriptors for client connections that no other connection is using. */
  readonly capacity: () => number;
  /** Enforces `max.connection.creation.rate`. Default: no limit. */
  readonly pace?: ConnectionLimiterOptions["pace"];
}

/**
 * The connections of all TLS and SASL listeners that have not completed authentication.
 *
 * They hold no `max.connections` slot, and a new one is never rejected because of them: if there are too many, the
 * oldest connection of the address that has the most is closed.
 */
export class UnauthenticatedConnections {
  readonly #capacity: () => number;
  readonly #queue = new EvictionQueue<UnauthenticatedConnection>();
  /** Has no slot limit, so connections wait here only for the creation rate. */
  readonly #rateLimiter: ConnectionLimiter;
  readonly #delayed = new Map<UnauthenticatedConnection, WaitingClient>();

  constructor({ capacity, pace }: UnauthenticatedConnectionsOptions) {
    this.#capacity = capacity;
    const unlimited = Number.POSITIVE_INFINITY;
    this.#rateLimiter = new ConnectionLimiter({ max: unlimited, waitingMax: unlimited, ...(pace && { pace }) });
  }

  get size(): number {
    return this.#queue.size;
  }

  countFrom(address: string): number {
    return this.#queue.countFrom(address);
  }

  /** Adds a connection, and starts it as soon as the creation rate allows. */
  add(connection: UnauthenticatedConnection, nowMs: number): void {
    const { listener, address } = connection;
    this.#queue.add(connection, address);
    if (this.#rateLimiter.take(connection)) return connection.start();
    const enter = () => {
      this.#delayed.delete(connection);
      connection.start();
    };
    const waiting = { listener, address, enter, dismiss: () => this.#evict(connection) };
    this.#delayed.set(connection, waiting);
    this.#rateLimiter.wait(waiting, nowMs);
  }

  /** Removes a connection that has authenticated or closed. Does nothing if it was removed before. */
  delete(connection: UnauthenticatedConnection): void {
    if (!this.#queue.delete(connection)) return;
    const waiting = this.#delayed.get(connection);
    this.#delayed.delete(connection);
    if (waiting === undefined) this.#rateLimiter.leave(connection);
    else this.#rateLimiter.cancelWait(waiting);
  }

  /** Closes connections until the rest fit. Call this after accepting a connection on any listener. */
  evictExcess(): void {
    const countMax = Math.max(0, Math.min(COUNT_MAX, this.#capacity()));
    while (this.#queue.size > countMax) this.#evict(this.#queue.next!);
  }

  /** Closes the oldest connection from an address, and returns whether there was one. */
  evictFrom(address: string): boolean {
    const oldest = this.#queue.oldestFrom(address);
    if (oldest !== undefined) this.#evict(oldest);
    return oldest !== undefined;
  }

  /** Closes connections that the creation rate has delayed for too long. */
  evictExpired(nowMs: number): void {
    this.#rateLimiter.expireWaiters(nowMs);
  }

  #evict(connection: UnauthenticatedConnection): void {
    this.delete(connection);
    connection.evict();
  }
}

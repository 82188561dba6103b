import { errorCodes } from "@chronik/kafka-protocol";
import type { Clock, ConnectionLifetime, Random, RequestContext } from "../../ports.ts";
import { type FetchResults, FetchSession } from "./fetch-session.ts";
import { type FetchRequest, type ReceivedFetch, usesTopicIds } from "./received-fetch.ts";

export const NO_SESSION = 0;
const INITIAL_EPOCH = 0;
const FINAL_EPOCH = -1;
const ID_BOUND = 2 ** 31 - 1;
/** As in Kafka, a session younger than this is not evicted, and one that is idle for this long always can be. */
const EVICTION_MS = 120_000;

/** Whether the request is a full fetch rather than an incremental one. */
export function isFull({ sessionEpoch }: FetchRequest): boolean {
  return sessionEpoch === INITIAL_EPOCH || sessionEpoch === FINAL_EPOCH;
}

/**
 * A node's fetch session cache. A client that has no session is still served, using full fetches.
 *
 * Invariants:
 * - A connection has at most one session, which is private to it and ends with it.
 * - There are at most `max.incremental.fetch.session.cache.slots` sessions, with at most `partitionsMax`
 *   partitions in total. As in Kafka, a new session evicts an idle one, or else one with fewer partitions.
 */
export class FetchSessions {
  readonly #ports: { readonly clock: Clock; readonly random: Random };
  readonly #sessionsMax: number;
  readonly #partitionsMax: number;
  /** Ordered from least to most recently used. */
  readonly #sessions = new Map<ConnectionLifetime, FetchSession>();
  #cost = 0;

  constructor(
    ports: { readonly clock: Clock; readonly random: Random },
    limits: { readonly sessionsMax: number; readonly partitionsMax: number },
  ) {
    this.#ports = ports;
    this.#sessionsMax = limits.sessionsMax;
    this.#partitionsMax = limits.partitionsMax;
  }

  get size(): number {
    return this.#sessions.size;
  }

  /** Total number of partitions in all sessions. */
  get partitionCount(): number {
    let count = 0;
    for (const { size } of this.#sessions.values()) count += size;
    return count;
  }

  /** Applies an incremental request to its session. Returns the session or an error code. */
  resume({ request, context }: ReceivedFetch): FetchSession | number {
    const { connection } = context;
    const session = connection && this.#sessions.get(connection);
    if (session === undefined || session.id !== request.sessionId) return errorCodes.FETCH_SESSION_ID_NOT_FOUND;
    if (session.epoch !== request.sessionEpoch) return errorCodes.INVALID_FETCH_SESSION_EPOCH;
    if (session.usesTopicIds !== usesTopicIds(context)) return errorCodes.FETCH_SESSION_TOPIC_ID_ERROR;
    const { cost } = session;
    session.update(request);
    this.#cost += session.cost - cost;
    if (this.#cost > this.#partitionsMax && session.cost > cost) {
      this.#end(connection!, errorCodes.FETCH_SESSION_ID_NOT_FOUND);
      return errorCodes.FETCH_SESSION_ID_NOT_FOUND;
    }
    session.lastUsedMs = this.#ports.clock.monotonicMs();
    this.#sessions.delete(connection!);
    this.#sessions.set(connection!, session);
    return session;
  }

  /** Creates a session from a full fetch that is about to respond. Returns its id, or 0 if none was created. */
  open(fetch: FetchResults, { request, context }: ReceivedFetch): number {
    const { connection } = context;
    if (request.sessionEpoch !== INITIAL_EPOCH || connection === undefined || connection.isOver) return NO_SESSION;
    this.close(context);
    const nowMs = this.#ports.clock.monotonicMs();
    if (!this.#evictFor(fetch.parts.length, nowMs)) return NO_SESSION;
    const id = 1 + this.#ports.random.below(ID_BOUND);
    const session = new FetchSession({ id, usesTopicIds: usesTopicIds(context), nowMs, request });
    session.begin(fetch);
    if (this.#cost + session.cost > this.#partitionsMax) {
      session.end(null);
      return NO_SESSION;
    }
    this.#sessions.set(connection, session);
    this.#cost += session.cost;
    connection.atEnd.add(this.#connectionEnded);
    return id;
  }

  /** Closes the connection's session, if any. */
  close({ connection }: RequestContext): void {
    if (connection !== undefined) this.#end(connection, errorCodes.FETCH_SESSION_ID_NOT_FOUND);
  }

  readonly #connectionEnded = (connection: ConnectionLifetime): void => this.#end(connection, null);

  #end(connection: ConnectionLifetime, errorCode: number | null): void {
    const session = this.#sessions.get(connection);
    if (session === undefined) return;
    this.#sessions.delete(connection);
    this.#cost -= session.cost;
    session.end(errorCode);
  }

  /** Evicts sessions to fit a new one. Returns false if not enough can be evicted. */
  #evictFor(size: number, nowMs: number): boolean {
    if (size > this.#partitionsMax) return false;
    while (this.#sessions.size >= this.#sessionsMax || this.#cost + size > this.#partitionsMax) {
      const connection = this.#evictionCandidate(size, nowMs);
      if (connection === null) return false;
      this.#end(connection, errorCodes.FETCH_SESSION_ID_NOT_FOUND);
    }
    return true;
  }

  /** Returns the connection whose session a new one of this size may evict. */
  #evictionCandidate(size: number, nowMs: number): ConnectionLifetime | null {
    let least: ConnectionLifetime | null = null;
    let leastSize = size;
    for (const [connection, session] of this.#sessions) {
      // The least recently used session comes first.
      if (nowMs - session.lastUsedMs > EVICTION_MS) return connection;
      if (session.lastUsedMs - session.createdMs <= EVICTION_MS || session.size >= leastSize) continue;
      least = connection;
      leastSize = session.size;
    }
    return least;
  }
}

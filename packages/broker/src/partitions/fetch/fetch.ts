import { errorCodes, fetch } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { PartitionServices } from "../services.ts";
import { DiskFetches } from "./disk-fetches.ts";
import { FetchSessions, isFull, NO_SESSION } from "./fetch-sessions.ts";
import { FullFetch } from "./full-fetch.ts";
import type { FetchNode } from "./pending-fetch.ts";
import type { FetchRequest } from "./received-fetch.ts";
import { SessionFetch } from "./session-fetch.ts";

/** Kafka's default. */
const SESSIONS_MAX = 1000;
const SESSION_PARTITIONS_MAX = 400_000;

/**
 * Fetch (key 1), for consumers.
 *
 * Behavior:
 * - Reads up to the high watermark, or the last stable offset for read_committed, and at most 8 MiB.
 * - Waits up to `maxWaitMs` until `minBytes` are available, or as much as the response and partition limits allow.
 *   Errors and fetches of older records do not wait.
 * - Returns at least one batch if there is one, even above the limits, and always the whole batch that contains the
 *   offset.
 * - Omits the placeholders of a log, unless the consumer needs one to advance (`consumer-batches.ts`).
 * - An offset is out of range only beyond the log end. One between the high watermark and the log end has not been
 *   confirmed by a new leader yet, and the consumer must wait rather than reset.
 * - Every offset is out of range for a consumer whose last fetched epoch precedes all epochs of the log: it read from a
 *   log that was lost.
 * - A follower serves up to the high watermark that it knows. If it is not in sync, or the offset is out of range or
 *   diverges, it returns NOT_LEADER_OR_FOLLOWER, so that the consumer asks the leader. The replica id -2 is exempt.
 *
 * Version notes: v7 adds sessions (KIP-227, `fetch-sessions.ts`). v9 validates the client's leader epoch (KIP-320), v12
 * its last fetched epoch. From v11 on, followers also serve fetches, and `replica.selector.class` redirects clients
 * that name a rack (KIP-392). v13 uses topic ids. v16 returns the new leader's endpoint (KIP-951).
 */
export function fetchHandler(
  services: PartitionServices,
  disk: DiskFetches = new DiskFetches(services.ports.timers),
): Handler<typeof fetch> {
  const { ports, options } = services;
  const sessions = new FetchSessions(ports, {
    sessionsMax: options.fetchSessionsMax ?? SESSIONS_MAX,
    partitionsMax: options.fetchSessionPartitionsMax ?? SESSION_PARTITIONS_MAX,
  });
  const node: FetchNode = { services, disk, sessions };
  return handler(fetch, (request, context, respond) => {
    services.stats.fetchRequests++;
    const received = { request, context, respond };
    const respondEmpty = (errorCode: number) => respond({ errorCode, sessionId: NO_SESSION, responses: [] });
    if (isFromFollower(request)) return respondEmpty(errorCodes.INVALID_REQUEST);
    if (isFull(request)) {
      if (request.sessionId !== NO_SESSION) sessions.close(context);
      return new FullFetch(node, received).begin();
    }
    const session = sessions.resume(received);
    if (typeof session === "number") return respondEmpty(session);
    if (session.size > 0) return new SessionFetch(node, received, session).begin();
    // As in Kafka, a session without partitions is closed.
    sessions.close(context);
    respondEmpty(errorCodes.NONE);
  });
}

/** Followers never fetch: the leader pushes records to them. */
function isFromFollower({ replicaId, replicaState }: FetchRequest): boolean {
  return replicaId >= 0 || replicaState.replicaId >= 0;
}

/** Maximum number of uncommitted appends per partition. Further appends are rejected. */
export const APPENDS_IN_FLIGHT_MAX = 10_000;

/**
 * Timeout for committing an append, like Kafka's `offsets.commit.timeout.ms`. A client's heartbeats may be queued after
 * its commit, so the commit must not wait indefinitely.
 */
export const APPEND_TIMEOUT_MS = 5000;

/** Delay before a loader retries records that are not readable yet. */
export const LOAD_RETRY_MS = 20;

/** Delay before a loader retries a corrupt batch, which the node repairs meanwhile. */
export const REPAIR_WAIT_MS = 250;

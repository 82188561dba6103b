import type { Logger } from "@chronik/broker";
import { ADMIN_CONNECTIONS_MIN } from "../admin/admin-connections.ts";

/** Descriptors reserved for everything but partition files and clients: journals, peers, threads and deleted files. */
const OWN_FILES = 128;
/** With a small limit, the reserve is this share of it instead. */
const OWN_SHARE = 0.45;
/**
 * Added to {@link ADMIN_CONNECTIONS_MIN}, which is part of {@link OWN_FILES}, if the limit is high. The more
 * connections fit, the longer a probe survives a flood from its own address.
 */
const ADMIN_CONNECTIONS_EXTRA = 960;
const LIMIT_PER_NETWORK_THREAD = 256;
const HIGH_LIMIT = 16_384;
const PARTITION_FILES_MAX = 10_000;
const PARTITION_FILES_MIN = 8;
/** The minimum share of the remainder that goes to partition files. */
const PARTITION_SHARE = 1 / 3;
/** The number of clients to plan for if `max.connections` is not set. */
const CONNECTIONS_EXPECTED = 1000;

/** The file descriptor budget of the process, divided so that clients cannot starve storage. */
export interface OpenFiles {
  /** `ulimit -n`; null for none. */
  readonly limit: number | null;
  readonly partitionFiles: number;
  readonly connections: number;
  readonly adminConnections: number;
}

/** @param hasRegistry Whether the schema registry is on. It may have as many connections as the admin listener. */
export function shareOpenFiles(limit: number | null, connectionsMax: number, hasRegistry = false): OpenFiles {
  const extra = limit === null || limit >= HIGH_LIMIT ? ADMIN_CONNECTIONS_EXTRA : 0;
  const adminConnections = ADMIN_CONNECTIONS_MIN + extra;
  if (limit === null) {
    return { limit, partitionFiles: PARTITION_FILES_MAX, connections: Number.POSITIVE_INFINITY, adminConnections };
  }
  const rest =
    limit - extra - (hasRegistry ? adminConnections : 0) - Math.min(OWN_FILES, Math.floor(limit * OWN_SHARE));
  const wanted = Math.max(PARTITION_FILES_MIN, Math.floor(rest * PARTITION_SHARE), rest - connectionsMax);
  const partitionFiles = Math.min(PARTITION_FILES_MAX, wanted);
  return { limit, partitionFiles, connections: Math.max(1, rest - partitionFiles), adminConnections };
}

/** Returns how many network threads fit into the reserve. Each has about five descriptors of its own. */
export function networkThreadsWithin({ limit }: OpenFiles): number {
  return Math.floor((limit ?? Number.POSITIVE_INFINITY) / LIMIT_PER_NETWORK_THREAD);
}

/** The node's demand for descriptors. */
export interface FilesNeeded {
  readonly partitions: number;
  /** `max.connections`, or null if it is not set. */
  readonly connectionsMax: number | null;
}

/** Warns if the file limit is too low for the demand, and suggests a value. */
export function warnOfLowFileLimit(files: OpenFiles, needed: FilesNeeded, logger: Pick<Logger, "warn">): void {
  const { limit, partitionFiles, connections } = files;
  const partitions = Math.min(needed.partitions, PARTITION_FILES_MAX);
  const clients = needed.connectionsMax ?? CONNECTIONS_EXPECTED;
  const effects: string[] = [];
  if (partitions > partitionFiles) {
    const why = `only ${partitionFiles} of ${needed.partitions} partitions can have a file open at a time`;
    effects.push(why);
  }
  if (clients > connections) effects.push(`no more than ${connections} clients can be connected`);
  if (limit === null || effects.length === 0) return;
  const share = Math.max(partitions / PARTITION_SHARE, clients / (1 - PARTITION_SHARE));
  const roundUp = (count: number) => Math.ceil(count / 1000) * 1000;
  const base = OWN_FILES + share;
  const enough = roundUp(roundUp(base) < HIGH_LIMIT ? base : base + ADMIN_CONNECTIONS_EXTRA);
  logger.warn(`the open file limit is too low: ${effects.join("; ")}. Set ulimit -n to ${enough} or more`, {
    limit,
  });
}

import type { Logger } from "@chronik/broker";

/** What the process opens besides the files of partitions and client connections: journals, other nodes, threads, removed files. */
const OWN_FILES = 128;
/** Of a small limit, the part that these get. */
const OWN_SHARE = 0.45;
/** Connections of the admin port. They are part of {@link OWN_FILES}. */
export const ADMIN_CONNECTIONS_MIN = 64;
/** Added if the limit is high: the more connections fit, the longer a probe survives a flood from its own address. */
const ADMIN_CONNECTIONS_EXTRA = 960;
const HIGH_LIMIT = 16_384;
const PARTITION_FILES_MAX = 10_000;
const PARTITION_FILES_MIN = 8;
/** Of the rest, the part that partitions get at least. */
const PARTITION_SHARE = 1 / 3;
/** So many clients are expected where `max.connections` is not set. */
const CONNECTIONS_EXPECTED = 1000;

/** How a process shares out what it may open, so that clients never take what storage needs. */
export interface OpenFiles {
  /** `ulimit -n`; null for none. */
  readonly limit: number | null;
  readonly partitionFiles: number;
  readonly connections: number;
  readonly adminConnections: number;
}

export function shareOpenFiles(limit: number | null, connectionsMax: number): OpenFiles {
  const extra = limit === null || limit >= HIGH_LIMIT ? ADMIN_CONNECTIONS_EXTRA : 0;
  const adminConnections = ADMIN_CONNECTIONS_MIN + extra;
  if (limit === null) {
    return { limit, partitionFiles: PARTITION_FILES_MAX, connections: Number.POSITIVE_INFINITY, adminConnections };
  }
  const rest = limit - extra - Math.min(OWN_FILES, Math.floor(limit * OWN_SHARE));
  const wanted = Math.max(PARTITION_FILES_MIN, Math.floor(rest * PARTITION_SHARE), rest - connectionsMax);
  const partitionFiles = Math.min(PARTITION_FILES_MAX, wanted);
  return { limit, partitionFiles, connections: Math.max(1, rest - partitionFiles), adminConnections };
}

/** What there is to open. */
export interface FilesNeeded {
  readonly partitions: number;
  /** `max.connections`; null where it was not set. */
  readonly connectionsMax: number | null;
}

/** Says where the limit is too low for what there is, and what to set it to. */
export function sayLowLimit(files: OpenFiles, needed: FilesNeeded, logger: Pick<Logger, "warn">): void {
  const { limit, partitionFiles, connections } = files;
  const partitions = Math.min(needed.partitions, PARTITION_FILES_MAX);
  const clients = needed.connectionsMax ?? CONNECTIONS_EXPECTED;
  const effects: string[] = [];
  if (partitions > partitionFiles) {
    const why = `of ${needed.partitions} partitions ${partitionFiles} can have a file open, and the others take turns`;
    effects.push(why);
  }
  if (clients > connections) effects.push(`no more than ${connections} clients can be connected`);
  if (limit === null || effects.length === 0) return;
  const share = Math.max(partitions / PARTITION_SHARE, clients / (1 - PARTITION_SHARE));
  const roundUp = (count: number) => Math.ceil(count / 1000) * 1000;
  const base = OWN_FILES + share;
  const enough = roundUp(roundUp(base) < HIGH_LIMIT ? base : base + ADMIN_CONNECTIONS_EXTRA);
  logger.warn(`this process may open too few files: ${effects.join("; ")}. Set ulimit -n to ${enough} or more`, {
    limit,
  });
}

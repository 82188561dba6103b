import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { kafkaBatchFraming } from "@chronik/broker";
import { META_FILE } from "@chronik/broker/internal";
import { existingDirectory, UsageError } from "@chronik/common";
import { inspectWal, type StoredLog, type StoredWal } from "@chronik/wal/inspect";
import { hasJournalFile, isLogFileName } from "@chronik/wal/internal";
import { nodeDisk } from "@chronik/wal/node";
import { journalError } from "../../data-dir/journal-dir.ts";

/** Which of a node's two journals this is. */
export type JournalRole = "partitions" | "raft";

export interface JournalLocation {
  readonly role: JournalRole;
  readonly directory: string;
  /** Null if the journal is not inside a data directory. */
  readonly dataDir: string | null;
}

/** A log to inspect, with its checkpointed state if there is any. */
export interface LogLocation {
  /** `<topic>-<partition>`. */
  readonly name: string;
  readonly directory: string;
  readonly stored: StoredLog | null;
}

export interface LogLocations {
  readonly logs: readonly LogLocation[];
  /** Null if the partition directory is not inside a data directory. */
  readonly wal: StoredWal | null;
}

const PARTITION_DIRECTORY = /^(.+)-(\d+)$/;

/** Whether this is a data directory, as set in `log.dirs`. */
export function isDataDir(directory: string): boolean {
  return [META_FILE, "journal", "checkpoint"].some((name) => existsSync(join(directory, name)));
}

/**
 * Finds the journals in a data directory or a journal directory.
 *
 * @throws UsageError if the path is neither.
 */
export function findJournals(argument: string, role: JournalRole | null): JournalLocation[] {
  const directory = existingDirectory(argument);
  if (hasJournalFile(readdirSync(directory))) {
    const own: JournalRole = role ?? (basename(directory) === "raft" ? "raft" : "partitions");
    const parent = dirname(directory);
    return [{ role: own, directory, dataDir: isDataDir(parent) ? parent : null }];
  }
  if (!isDataDir(directory)) throw new UsageError(`${directory} is neither a data directory nor a journal directory`);
  const error = role === "raft" ? null : journalError(directory);
  if (error !== null) throw error;
  const all: JournalLocation[] = [
    { role: "partitions", directory: join(directory, "journal"), dataDir: directory },
    { role: "raft", directory: join(directory, "raft"), dataDir: directory },
  ];
  return all.filter((journal) => (role === null || journal.role === role) && existsSync(journal.directory));
}

/**
 * Finds the logs in a data directory or a partition directory, optionally only that of one partition.
 *
 * @throws UsageError if there is no match.
 */
export function findLogs(argument: string, partition: string | null): LogLocations {
  const directory = existingDirectory(argument);
  const names = readdirSync(directory);
  if (names.some(isLogFileName)) {
    const standalone: LogLocations = { logs: [{ name: basename(directory), directory, stored: null }], wal: null };
    const parent = dirname(directory);
    const found = isDataDir(parent) && journalError(parent) === null ? findLogs(parent, null) : standalone;
    const own = found.logs.filter((log) => resolve(log.directory) === directory);
    // A log that startup recovery set aside does not belong to the enclosing data directory.
    const locations = own.length > 0 ? { ...found, logs: own } : standalone;
    const { name } = locations.logs[0]!;
    if (partition !== null && partition !== name) throw new UsageError(`${directory} is the directory of ${name}`);
    return locations;
  }
  if (!isDataDir(directory)) throw new UsageError(`${directory} is neither a data directory nor a partition directory`);
  const error = journalError(directory);
  if (error !== null) throw error;
  const wal = inspectWal(nodeDisk, directory, kafkaBatchFraming);
  const logs = wal.logs.map((stored) => {
    return { name: `${stored.topic}-${stored.partition}`, directory: stored.folder, stored };
  });
  const known = new Set(logs.map((log) => basename(log.directory)));
  const strays = names
    .filter((name) => PARTITION_DIRECTORY.test(name) && !known.has(name) && hasSegments(join(directory, name)))
    .map((name) => ({ name, directory: join(directory, name), stored: null }));
  const all = [...logs, ...strays];
  if (partition === null) return { logs: all, wal };
  const selected = all.filter((log) => log.name === partition || qualifiedName(log) === partition);
  if (selected.length === 0) throw new UsageError(`${directory} has no partition ${partition}${hint(all)}`);
  return { logs: selected, wal };
}

/** Tells a log apart from that of a deleted topic of the same name. */
export function qualifiedName({ name, stored }: LogLocation): string {
  return stored === null ? name : `${name}@${stored.topicId}`;
}

function hasSegments(directory: string): boolean {
  return statSync(directory).isDirectory() && readdirSync(directory).some(isLogFileName);
}

const NAMED_MAX = 20;

function hint(logs: readonly LogLocation[]): string {
  if (logs.length === 0) return "; it has no partitions";
  const names = logs.slice(0, NAMED_MAX).map(({ name }) => name);
  return `; it has ${names.join(", ")}${logs.length > NAMED_MAX ? ", …" : ""}`;
}

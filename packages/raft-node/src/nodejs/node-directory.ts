/**
 * A node's directory:
 *
 *     node.json    the format, the node's id, storage id, group and last session, and notes on its state
 *     raft/        the Raft log
 *     raft-end     how far that log was durable
 *     snapshots/   the snapshot files
 *
 * The log is created before `node.json`, so a directory with that file and without a log has lost data.
 */
import { randomInt } from "node:crypto";
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeStoredSnapshot, LogMirror } from "@chronik/raft-core";
import type { Disk } from "@chronik/wal";
import { createDurableDirectory, nodePorts, SocketLock } from "@chronik/wal/node";
import { DurableRaftLog } from "@chronik/wal/raft";
import { messageOf, RaftNodeError } from "../errors.ts";
import { replacementAdvice, storageFailure } from "../failures.ts";
import type { NodeId } from "../members.ts";
import type { Group, StateNotes, Storage } from "../ports.ts";
import { waitAtMost } from "../timing.ts";
import { type LogDisk, logDiskOf } from "./log-disk.ts";
import { SnapshotDirectory } from "./snapshot-directory.ts";

const FORMAT = 1;
/** Interval between checks whether a closing log waits for free space. */
const CLOSE_CHECK_MS = 50;

interface Identity {
  readonly format: number;
  readonly id: NodeId;
  readonly storageId: number;
  readonly group: Group;
  readonly session: number;
  readonly notes?: StateNotes;
}

/**
 * Locks and opens a directory, and creates it if necessary.
 *
 * @throws {RaftNodeError} `directoryInvalid` or `storageFailed`
 */
export async function openDirectory(path: string, id: NodeId, baseDisk: Disk = nodePorts.disk): Promise<Storage> {
  const disk = logDiskOf(baseDisk);
  const lock = await lockDirectory(path);
  let log: DurableRaftLog | undefined;
  try {
    const stored = readIdentity(path, id);
    const files = { directory: join(path, "raft"), endFile: join(path, "raft-end") };
    // The message loop receives a failure through its write.
    log = DurableRaftLog.open({ ...nodePorts, ...files, disk, mirror: new LogMirror(), onFailure() {} });
    if (stored === null && log.hardState().term > 0) throw incomplete(path, "node.json", id);
    return storageOf({ path, lock, log, disk, identity: nextIdentity(stored, id) });
  } catch (error) {
    log?.abandon();
    await lock.release();
    throw error instanceof RaftNodeError ? error : storageFailure(error, id, path);
  }
}

async function lockDirectory(path: string): Promise<SocketLock> {
  try {
    createDurableDirectory(path, { isPrivate: true });
    const lock = await SocketLock.acquire(path, (owner = "another process") => {
      const advice = "wait until the node that uses it has closed, or give a different node its own directory";
      return invalid(`${path} is in use by ${owner}; ${advice}`);
    });
    if (lock === null) throw new Error("it cannot be locked");
    return lock;
  } catch (error) {
    if (error instanceof RaftNodeError) throw error;
    throw invalid(`cannot use ${path}: ${messageOf(error)}; choose a writable directory on a local disk`);
  }
}

interface OpenedDirectory {
  readonly path: string;
  readonly lock: SocketLock;
  readonly log: DurableRaftLog;
  readonly disk: LogDisk;
  readonly identity: Identity;
}

function storageOf(opened: OpenedDirectory): Storage {
  const { path, lock, log, disk } = opened;
  let { identity } = opened;
  const snapshots = join(path, "snapshots");
  createDurableDirectory(snapshots);
  const snapshot = log.snapshot();
  const current = snapshot && decodeStoredSnapshot(snapshot).name;
  if (current !== undefined && !existsSync(join(snapshots, current))) {
    throw incomplete(path, `snapshots/${current}`, identity.id);
  }
  for (const name of readdirSync(snapshots)) {
    if (name !== current && /^\d+-\d+\.snapshot$/.test(name)) rmSync(join(snapshots, name));
  }
  writeIdentity(path, identity);
  return {
    location: path,
    storageId: identity.storageId,
    session: identity.session,
    get group(): Group {
      return identity.group;
    },
    join(group) {
      writeIdentity(path, { ...identity, group });
      identity = { ...identity, group };
    },
    get notes(): StateNotes {
      return identity.notes ?? {};
    },
    setNotes(notes) {
      writeIdentity(path, { ...identity, notes });
      identity = { ...identity, notes };
    },
    log,
    files: new SnapshotDirectory(snapshots),
    exists: () => isNodeDirectory(path) && existsSync(join(path, "raft")) && existsSync(snapshots),
    lacksSpace: () => log.pendingWrite === null,
    close: () => closeLog(log, disk).finally(() => lock.release()),
  };
}

/**
 * On a full disk, the last writes would wait for free space indefinitely. None of them has been acknowledged, so they
 * are dropped, as in a crash. That is safe only between two attempts, when no write is in flight.
 */
async function closeLog(log: DurableRaftLog, disk: LogDisk): Promise<void> {
  const closed = new Promise<void>((resolve, reject) => log.close((error) => (error ? reject(error) : resolve())));
  // The log starts writing in the next event loop turn.
  await Promise.race([closed, new Promise((resolve) => setImmediate(resolve))]);
  while (!(await waitAtMost(closed, CLOSE_CHECK_MS))) {
    if (log.pendingWrite !== null || disk.isWriting()) continue;
    log.halt(new Error("the disk is full"));
    log.abandon();
    return;
  }
}

/** Whether a node has ever been opened in the directory. */
export function isNodeDirectory(path: string): boolean {
  return existsSync(join(path, "node.json"));
}

function nextIdentity(stored: Identity | null, id: NodeId): Identity {
  // With the clock, a restored copy of the directory does not repeat a session that the original has used since.
  const session = Math.max((stored?.session ?? 0) + 1, Date.now());
  if (stored !== null) return { ...stored, session };
  const storageId = randomInt(1, 2 ** 31);
  return { format: FORMAT, id, storageId, group: { id: storageId, joinedAtIndex: 1 }, session };
}

function readIdentity(path: string, id: NodeId): Identity | null {
  if (existsSync(join(path, "meta.properties"))) throw invalid(`${path} is the data directory of a broker`);
  if (!isNodeDirectory(path)) return null;
  const identity = JSON.parse(readFileSync(join(path, "node.json"), "utf8")) as Identity;
  const numbers = [identity.storageId, identity.group?.id, identity.group?.joinedAtIndex, identity.session];
  if (identity.format !== FORMAT || !numbers.every(Number.isSafeInteger)) {
    throw invalid(`${join(path, "node.json")} was written by a later version or by another program`);
  }
  if (identity.id !== id) {
    throw invalid(`${path} belongs to node ${identity.id}, not node ${id}; start a new node with an empty directory`);
  }
  if (!nodePorts.disk.list(join(path, "raft")).some((name) => name.endsWith(".journal")))
    throw incomplete(path, "raft", id);
  return identity;
}

function writeIdentity(path: string, identity: Identity): void {
  writeFileSync(join(path, "node.json.new"), `${JSON.stringify(identity, null, 2)}\n`, { flush: true });
  renameSync(join(path, "node.json.new"), join(path, "node.json"));
  nodePorts.disk.syncFolderNow(path);
}

function incomplete(path: string, missing: string, id: NodeId): RaftNodeError {
  return invalid(`${path} is incomplete: ${missing} is missing. If it is lost, ${replacementAdvice(id)}`);
}

function invalid(message: string): RaftNodeError {
  return new RaftNodeError("directoryInvalid", message);
}

import { createReadStream } from "node:fs";
import { resolve } from "node:path";
import { types } from "node:util";
import { BackupReader, invalid } from "../backup.ts";
import { writeFirstSnapshot } from "../bootstrap.ts";
import { checkDirectory, checkKeys, show } from "../checks.ts";
import { messageOf, RaftNodeError } from "../errors.ts";
import { checkHeader, type SnapshotHeader } from "../group-state.ts";
import { checkReachable, type NodeId, nodeIdOf, type Peer } from "../members.ts";
import type { Storage } from "../ports.ts";
import { SnapshotWriter } from "../snapshots/snapshot-file.ts";
import { decodeValue, encodeValue, framedEnd, PREFIX_BYTES, readFramed } from "../values.ts";
import { openDirectory } from "./node-directory.ts";

/** The distance between the backup's last index and the new group's first one, if the clock is behind the former. */
const INDEX_GAP = 1e9;

/** The options of {@link restoreRaftNode}. */
export interface RestoreOptions {
  /** The name of the new group's first node. */
  readonly id: NodeId;
  /** A directory that no group has used. */
  readonly directory: string;
  /** The `host:port` at which that node will be opened. */
  readonly address: string;
  /** What `backup` has streamed: the path of a file, a stream or the bytes. */
  readonly backup: string | AsyncIterable<Uint8Array> | Uint8Array;
}

/**
 * Creates a new group of one node from a backup. Open that node with `openRaftNode`, and add the others. The group has
 * the backup's state, version and request ids, and never mixes with the original, even while that runs.
 *
 * The original may have issued higher indexes after the backup. The new group's `index` therefore continues from the
 * current time in microseconds, so that fencing tokens keep rising.
 *
 * @throws RaftNodeError `backupInvalid` or `directoryInvalid`. The call can be repeated with the same directory.
 */
export async function restoreRaftNode(options: RestoreOptions): Promise<void> {
  checkKeys(options, "the options of restoreRaftNode", ["id", "directory", "address", "backup"]);
  const { directory, address } = options;
  const id = nodeIdOf(options.id);
  checkReachable(address, "address");
  checkDirectory(directory);
  await using reader = new BackupReader(chunksOf(options.backup));
  await reader.begin();
  const header = await readHeader(reader);
  const storage = await openDirectory(resolve(directory), id);
  try {
    if (storage.log.lastIndex() > 0 || storage.group.id !== storage.storageId) {
      throw new RaftNodeError("directoryInvalid", `${storage.location} belongs to a group; restore to an empty one`);
    }
    const nowUs = Date.now() * 1000;
    const commands = nowUs > header.commands ? nowUs : header.commands + INDEX_GAP;
    const first = { ...header, commands, sessions: [], metadata: [] };
    await createGroup(storage, { id, storage: storage.storageId, address }, first, reader);
  } finally {
    await storage.close();
  }
}

function chunksOf(backup: RestoreOptions["backup"]): AsyncIterable<Uint8Array> | Uint8Array[] {
  if (typeof backup === "string") return createReadStream(backup);
  if (types.isUint8Array(backup)) return [backup];
  if (Symbol.asyncIterator in Object(backup)) return backup;
  throw new TypeError(`backup must be a path, a stream or bytes, not ${show(backup)}`);
}

async function readHeader(reader: BackupReader): Promise<SnapshotHeader> {
  const prefix = await reader.read(PREFIX_BYTES);
  const framed = Buffer.concat([prefix, await reader.read(framedEnd(prefix, 0) - PREFIX_BYTES)]);
  try {
    return checkHeader(decodeValue(readFramed(framed, 0)));
  } catch (cause) {
    throw invalid(`is corrupt or from a later release: ${messageOf(cause)}`, cause);
  }
}

/** The log refers to the snapshot only once all of it is verified and durable. */
async function createGroup(storage: Storage, self: Peer, header: SnapshotHeader, rest: BackupReader): Promise<void> {
  const writer = await SnapshotWriter.create(storage.files, `${storage.session}-0.snapshot`);
  try {
    await writer.addRecord(encodeValue(header, "the header"));
    while (rest.remaining > 0) await writer.addBytes(await rest.read());
    await rest.finish();
  } catch (error) {
    await writer.discard();
    throw error;
  }
  await writeFirstSnapshot(storage, [self], await writer.finish());
}

import {
  DamageError,
  type Disk,
  type JournalOptions,
  type PartitionLog,
  type SourceLimits,
  Wal,
  type WalError,
  type WalOptions,
} from "@chronik/wal";
import { type DurableRaftLog, RaftLogError } from "@chronik/wal/raft";
import { hasForgotten, NodeMemory } from "../cluster/raft/node-memory.ts";
import { openRaftLog } from "../cluster/raft/raft-log.ts";
import type { BrokerOptions } from "../config/broker-options.ts";
import { ForgottenError } from "../errors.ts";
import { kafkaBatchFraming } from "../partition/batch-framing.ts";
import type { BrokerPorts } from "../ports.ts";
import { FolderFormat } from "./folder-format.ts";

/** How the storage is laid out, where the defaults are not wanted: on a small device, or a simulated one. */
export interface StorageTuning {
  readonly journal?: Partial<JournalOptions>;
  readonly raftJournal?: Partial<JournalOptions>;
  /** The most payload in one frame of the Raft log; must fit a file of its journal. */
  readonly raftFrameBytesMax?: number;
  /** Number of entries between two snapshots of the metadata log. A tenth as many are kept before a snapshot. */
  readonly raftSnapshotEntries?: number;
  /** When the write-ahead log does what it does on its own. */
  readonly wal?: Partial<Omit<WalOptions, "journal" | "log">>;
  /** What followers are sent: a message must fit a file of their journals. */
  readonly replication?: Partial<SourceLimits>;
}

/** What is opened, and who hears of it when it fails. */
export interface StorageInit {
  readonly ports: Pick<BrokerPorts, "disk" | "timers" | "clock" | "logger" | "allocate">;
  readonly options: BrokerOptions;
  readonly storage: StorageTuning;
  /** Nothing can be written any more: the node has to end. */
  readonly onFailure: (code: "storageFailed", error: Error) => void;
}

/** See `WalInit`. */
export interface StorageListeners {
  readonly onPartitionFault: (log: PartitionLog, error: WalError) => void;
  readonly onDiskFull: (diskFull: boolean) => void;
}

/** What a node has on its disk. */
export interface Storage {
  readonly memory: NodeMemory;
  readonly raftLog: DurableRaftLog;
  readonly wal: Wal;
  /** To be called on the turn on which the storage is opened: what there is to hear comes later. */
  readonly listen: (listeners: StorageListeners) => void;
}

/**
 * Opens and recovers both journals and all logs. Throws where that cannot be done, and leaves nothing open then.
 *
 * @throws ForgottenError where the metadata log has lost something, and other nodes have it.
 */
export function openStorage(init: StorageInit): Storage {
  const { ports, options } = init;
  const { disk, logger } = ports;
  disk.makeFolder(options.dataFolder);
  const memory = new NodeMemory({ ...options, disk, logger });
  let told: StorageListeners | undefined;
  const listen = (listeners: StorageListeners) => {
    told = listeners;
  };
  try {
    const raftLog = openMetadataLog(init, memory);
    const wal = openWal(init, {
      ...{ memory, raftLog },
      onPartitionFault: (log, error) => told!.onPartitionFault(log, error),
      onDiskFull: (diskFull) => told!.onDiskFull(diskFull),
    });
    return { memory, raftLog, wal, listen };
  } catch (error) {
    memory.close();
    throw error;
  }
}

/**
 * Others count on this node's metadata log also while its disk is full: so much is there for it beforehand, and holds all that is written until a checkpoint
 * frees its files.
 */
const RAFT_RESERVE_BYTES = 16 * 1024 * 1024;

function openMetadataLog({ ports, options, storage, onFailure }: StorageInit, memory: NodeMemory): DurableRaftLog {
  const { disk, timers } = ports;
  const folder = `${options.dataFolder}/raft`;
  let raftLog: DurableRaftLog;
  try {
    raftLog = openRaftLog({
      disk,
      folder,
      timers,
      defer: (callback) => timers.defer(callback),
      onFailure: (error) => onFailure("storageFailed", error),
      onDurable: (end) => memory.note(end),
      journal: { ...(hasOthers(options) && { nextFileBytesMin: RAFT_RESERVE_BYTES }), ...storage.raftJournal },
      ...(storage.raftFrameBytesMax !== undefined && { frameBytesMax: storage.raftFrameBytesMax }),
    });
  } catch (error) {
    const isDamaged = error instanceof DamageError || error instanceof RaftLogError;
    if (!isDamaged || !hasOthers(options)) throw error;
    const aside = putAside(disk, {
      dataFolder: options.dataFolder,
      names: ["raft"],
      suffix: `damaged-${memory.starts}`,
    });
    const message = `the metadata log of this node is damaged (${error.message}); it was renamed to ${aside}`;
    throw new ForgottenError(message, { keepsLogs: true, cause: error });
  }
  if (memory.raft === null || !hasForgotten(raftLog, memory.raft)) return raftLog;
  raftLog.abandon();
  SIMULATION: globalThis.chronikSometimes?.("the metadata log has lost its end");
  const lost = `the metadata log in ${folder} has lost its end: it was written up to entry ${memory.raft.lastIndex}`;
  if (hasOthers(options)) throw new ForgottenError(lost, { keepsLogs: true });
  throw new RaftLogError(
    `${lost}, and ends at ${raftLog.lastIndex()} now. Put the missing files back, or name other nodes of the cluster with --join; ` +
      `to start with the remaining entries, remove ${options.dataFolder}/memory: later changes, such as new topics, are lost then`,
  );
}

/** A folder that was used under this id has a journal. Without one all logs would begin anew, and their node would not know that it had any. */
function requireJournal(disk: Disk, dataFolder: string, memory: NodeMemory): void {
  const file = `${dataFolder}/journal`;
  if (memory.raft === null || disk.list(file).length > 0) return;
  throw new DamageError("journalDamaged", { file, position: 0 }, "all of its files are missing; put them back");
}

/** What cannot be used stays under another name: somebody may want to look at it. Returns the new names. */
function putAside(
  disk: Disk,
  {
    dataFolder,
    names,
    suffix,
  }: { readonly dataFolder: string; readonly names: readonly string[]; readonly suffix: string },
): string {
  const found = names.filter((name) => disk.exists(`${dataFolder}/${name}`));
  for (const name of found) disk.rename(`${dataFolder}/${name}`, `${dataFolder}/${name}.${suffix}`);
  disk.syncFolderNow(dataFolder);
  return found.map((name) => `${dataFolder}/${name}.${suffix}`).join(", ");
}

const MIB = 1024 * 1024;
/** Of a batch in the journal, with what stands around it. */
const BATCH_BYTES_MAX = 256 * MIB;
const JOURNAL_FILE_BYTES_MIN = 64 * MIB;
/** Of all files that are kept ready. */
const JOURNAL_READY_BYTES = 512 * MIB;

/**
 * A batch lies in one journal file, and may be as large as a request: up to 256 MiB, so that who sets no limit to requests does not get journal files of
 * gigabytes. Larger files are fewer.
 */
export function journalSizes(
  requestBytesMax: number,
): Pick<JournalOptions, "fileBytes" | "readyFilesMax" | "pendingBytesMax"> {
  const batchBytes = Math.min(BATCH_BYTES_MAX, (Math.floor(requestBytesMax / MIB) + 1) * MIB);
  const fileBytes = Math.max(JOURNAL_FILE_BYTES_MIN, batchBytes);
  return {
    fileBytes,
    readyFilesMax: Math.floor(JOURNAL_READY_BYTES / fileBytes),
    pendingBytesMax: Math.max(128 * MIB, 2 * fileBytes),
  };
}

/** Whether somebody else may have the metadata log. */
function hasOthers({ nodeId, peering }: BrokerOptions): boolean {
  return peering.bootstrapServers.length > 0 || [...peering.voters.keys()].some((voter) => voter !== nodeId);
}

function openWal(
  { ports, options, storage, onFailure }: StorageInit,
  { memory, raftLog, ...heard }: Pick<Storage, "memory" | "raftLog"> & StorageListeners,
): Wal {
  const { disk, timers, clock, logger, allocate } = ports;
  try {
    requireJournal(disk, options.dataFolder, memory);
    return Wal.open({
      disk,
      folder: options.dataFolder,
      framing: kafkaBatchFraming,
      timers,
      wallClock: clock,
      defer: (callback) => timers.defer(callback),
      ...(allocate && { allocate }),
      options: {
        ...storage.wal,
        journal: {
          commitDelayMsMax: options.journalCommitDelayMsMax,
          ...journalSizes(options.requestBytesMax),
          ...storage.journal,
        },
        log: {
          segmentBytesMax: options.topicDefaults.segmentBytes,
          segmentAgeMsMax: options.topicDefaults.segmentMs,
        },
      },
      onFailure: (error) => onFailure("storageFailed", error),
      ...heard,
      beforeInPlace: (done) => new FolderFormat(disk, options.dataFolder).raise(done),
      log: (level, message, fields) => logger[level](message, fields),
    });
  } catch (error) {
    raftLog.abandon();
    if (!(error instanceof DamageError) || !hasOthers(options)) throw error;
    SIMULATION: globalThis.chronikSometimes?.("a damaged journal is put aside, and the others fill the logs again");
    const names = ["journal", "checkpoint", "checkpoint.next", "recovered"];
    const aside = putAside(disk, { dataFolder: options.dataFolder, names, suffix: `damaged-${memory.starts}` });
    const message = `the journal of this node is damaged (${error.message})${aside === "" ? "" : `; its remaining files were renamed to ${aside}`}`;
    throw new ForgottenError(message, { keepsLogs: false, cause: error });
  }
}

import {
  CorruptionError,
  type Disk,
  type JournalOptions,
  type PartitionLog,
  type SourceLimits,
  Wal,
  type WalError,
  type WalOptions,
} from "@chronik/wal";
import { hasJournalFile, JOURNAL_END_FILE, listLogDirectories, listLogs, setAside } from "@chronik/wal/internal";
import { type DurableRaftLog, RaftLogError } from "@chronik/wal/raft";
import type { BrokerOptions } from "../config/index.ts";
import { BATCH_BYTES_MAX } from "../config/index.ts";
import { hasForgotten, NodeMemory, openRaftLog } from "../controller/index.ts";
import { ForgottenError } from "../errors.ts";
import { lastStoredImage } from "../metadata/index.ts";
import { kafkaBatchFraming } from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { DirectoryFormat } from "./directory-format.ts";
import { expectedLogs, rebuildLogs } from "./rebuild-logs.ts";
import { metadataLogSizes, warnOfSmallVolume } from "./volume-sizes.ts";

/** Overrides of the storage defaults, for small or simulated devices. */
export interface StorageTuning {
  readonly journal?: Partial<JournalOptions>;
  readonly raftJournal?: Partial<JournalOptions>;
  /** Maximum payload of a Raft log frame; must fit in one file of its journal. */
  readonly raftFrameBytesMax?: number;
  /** Number of entries between two snapshots of the metadata log. A tenth as many are kept before a snapshot. */
  readonly raftSnapshotEntries?: number;
  /** Thresholds for the write-ahead log's background work. */
  readonly wal?: Partial<Omit<WalOptions, "journal" | "log">>;
  /** Limits on what is sent to followers. A message must fit in one file of their journals. */
  readonly replication?: Partial<SourceLimits>;
}

/** The inputs of {@link openStorage}. */
export interface StorageInit {
  readonly ports: Pick<
    BrokerPorts,
    "disk" | "timers" | "clock" | "logger" | "allocate" | "buffers" | "verifyingReader"
  >;
  readonly options: BrokerOptions;
  readonly storage: StorageTuning;
  /** Called when nothing can be written anymore; the node must stop. */
  readonly onFailure: (code: "storageFailed", error: Error) => void;
}

/** See `OpenWalOptions`. */
export interface StorageListeners {
  readonly onPartitionFault: (log: PartitionLog, error: WalError) => void;
  readonly onCorruptRead: (log: PartitionLog, location: { offset: number; position: number }) => void;
  readonly onDiskFull: (diskFull: boolean) => void;
}

/** A node's open storage. */
export interface Storage {
  readonly memory: NodeMemory;
  readonly raftLog: DurableRaftLog;
  readonly wal: Wal;
  readonly format: DirectoryFormat;
  /** Must be called in the event loop turn in which the storage is opened, before any event can fire. */
  readonly listen: (listeners: StorageListeners) => void;
}

/**
 * Opens and recovers both journals and all logs. On failure it throws and leaves nothing open.
 *
 * @throws ForgottenError if the storage has lost data that other nodes may still have.
 */
export function openStorage(init: StorageInit): Storage {
  const { ports, options } = init;
  const { disk, logger } = ports;
  disk.makeFolder(options.dataDir);
  warnOfSmallVolume(ports, options.dataDir);
  if (options.hasJournalDevice) warnOfSmallVolume(ports, `${options.dataDir}/journal`);
  const memory = new NodeMemory({ dataDir: options.dataDir, directoryId: options.directoryId, disk, logger });
  let registered: StorageListeners | undefined;
  const listen = (listeners: StorageListeners) => {
    registered = listeners;
  };
  try {
    const format = new DirectoryFormat(disk, options.dataDir);
    const raftLog = openMetadataLog(init, memory);
    requireMetadata(init, raftLog);
    const wal = openWal(init, {
      memory,
      raftLog,
      format,
      onPartitionFault: (log, error) => registered!.onPartitionFault(log, error),
      onCorruptRead: (log, location) => registered!.onCorruptRead(log, location),
      onDiskFull: (diskFull) => registered!.onDiskFull(diskFull),
    });
    return { memory, raftLog, wal, format, listen };
  } catch (error) {
    memory.close();
    throw error;
  }
}

function openMetadataLog({ ports, options, storage, onFailure }: StorageInit, memory: NodeMemory): DurableRaftLog {
  const { disk, timers } = ports;
  const directory = `${options.dataDir}/raft`;
  const { reserveBytes } = metadataLogSizes(ports, options.dataDir);
  let raftLog: DurableRaftLog;
  try {
    raftLog = openRaftLog({
      disk,
      directory,
      timers,
      defer: (callback) => timers.defer(callback),
      onFailure: (error) => onFailure("storageFailed", error),
      onDurable: (end) => memory.note(end),
      journal: { ...(hasOthers(options) && { nextFileBytesMin: reserveBytes }), ...storage.raftJournal },
      ...(storage.raftFrameBytesMax !== undefined && { frameBytesMax: storage.raftFrameBytesMax }),
    });
  } catch (error) {
    const isCorrupt = error instanceof CorruptionError || error instanceof RaftLogError;
    if (!isCorrupt) throw error;
    if (!hasOthers(options)) {
      error.message += `. ${metadataRemedy(options)}`;
      throw error;
    }
    SIMULATION: globalThis.chronikSometimes?.("a corrupt metadata log is set aside");
    const [aside] = setAside(disk, {
      directory: options.dataDir,
      names: ["raft"],
      suffix: `damaged-${memory.starts}`,
    });
    const message = `the metadata log of this node is corrupt (${error.message}); it was renamed to ${aside}`;
    throw new ForgottenError(message, { keepsLogs: true, cause: error });
  }
  if (memory.raft === null || !hasForgotten(raftLog, memory.raft)) return raftLog;
  raftLog.abandon();
  SIMULATION: globalThis.chronikSometimes?.("the metadata log has lost its tail");
  const lost = `the metadata log in ${directory} is truncated: it was written up to entry ${memory.raft.lastIndex}`;
  if (hasOthers(options)) throw new ForgottenError(lost, { keepsLogs: true });
  throw new RaftLogError(`${lost}, but ends at entry ${raftLog.lastIndex()}. ${metadataRemedy(options)}`);
}

function metadataRemedy({ dataDir }: BrokerOptions): string {
  return (
    "Restore the files, or specify other nodes of the cluster with --join. If this is the only node, run " +
    `chronik journal reset ${dataDir} --raft, which rebuilds the metadata and keeps the records`
  );
}

/** Without other nodes to supply the metadata, the node would bootstrap a new cluster and set all logs aside. */
function requireMetadata({ ports: { disk }, options }: StorageInit, raftLog: DurableRaftLog): void {
  if (hasOthers(options) || raftLog.lastIndex() > 0 || listLogs(disk, options.dataDir).length === 0) return;
  raftLog.abandon();
  const problem = `${options.dataDir} has partition logs, but its metadata log is missing or empty`;
  throw new RaftLogError(`${problem}. ${metadataRemedy(options)}`);
}

/**
 * A directory must have a journal if it was used under this id, or if it has logs that no checkpoint lists. Otherwise
 * all logs would silently start empty.
 */
function requireJournal(disk: Disk, dataDir: string, { memory, raftLog }: Pick<Storage, "memory" | "raftLog">): void {
  const file = `${dataDir}/journal`;
  if (hasJournalFile(disk.list(file))) return;
  // The metadata can identify a directory that has lost its topic id.
  const hasAnyLog = listLogDirectories(disk, dataDir).some(({ topicId }) => topicId !== "" || raftLog.lastIndex() > 0);
  if (memory.raft === null && (disk.exists(`${dataDir}/checkpoint`) || !hasAnyLog)) return;
  throw new CorruptionError("journalDamaged", { file, position: 0 }, "all of its files are missing");
}

const MIB = 1024 * 1024;
const JOURNAL_FILE_BYTES_MIN = 64 * MIB;
/** Total size of the preallocated files. */
const JOURNAL_READY_BYTES = 512 * MIB;

/**
 * Sizes the journal. A batch must fit in one file and may be as large as a request. The size is capped at 256 MiB, so
 * that an unlimited request size does not cause gigabyte files. Larger files mean fewer of them.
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

/** Whether another node may have the metadata log. */
function hasOthers({ nodeId, peering }: BrokerOptions): boolean {
  return peering.bootstrapServers.length > 0 || [...peering.voters.keys()].some((voter) => voter !== nodeId);
}

function openWal(
  init: StorageInit,
  { memory, raftLog, ...callbacks }: Pick<Storage, "memory" | "raftLog" | "format"> & StorageListeners,
): Wal {
  try {
    try {
      requireJournal(init.ports.disk, init.options.dataDir, { memory, raftLog });
      return recoverWal(init, callbacks);
    } catch (error) {
      if (!(error instanceof CorruptionError)) throw error;
      rebuildAfter(error, init, { memory, raftLog });
      return recoverWal(init, callbacks);
    }
  } catch (error) {
    raftLog.abandon();
    throw error;
  }
}

/**
 * Rebuilds the logs from their segments. They may lack the last records, so a node that has peers gets a new directory
 * id: it then leads only after it has caught up, or by an unclean election. A single node has nothing to wait for.
 */
function rebuildAfter(
  error: CorruptionError,
  { ports: { disk, clock, logger }, options }: StorageInit,
  { memory, raftLog }: Pick<Storage, "memory" | "raftLog">,
): void {
  const { dataDir, nodeId } = options;
  // A journal on its own device may only be the wrong copy, and the right one would lose nothing.
  if (disk.exists(`${dataDir}/${JOURNAL_END_FILE}`)) {
    error.message +=
      "; if the current journal and data directory are intact elsewhere, use them together; otherwise run " +
      `chronik journal reset ${dataDir} to see how to continue`;
    throw error;
  }
  SIMULATION: globalThis.chronikSometimes?.("a corrupt journal is set aside and the logs are rebuilt");
  const problem = `the ${error.code === "checkpointDamaged" ? "checkpoint" : "journal"} of this node is corrupt`;
  logger.warn(`${problem}; rebuilding the logs from their segments`, { error: error.message });
  const image = lastStoredImage(raftLog);
  const expected = expectedLogs(image, nodeId);
  // The first node of a cluster that has grown names no other in its configuration.
  const keepsDirectoryId = !hasOthers(options) && image.nodes.size <= 1;
  const { aside } = rebuildLogs({ disk, clock, dataDir, expected, attempt: memory.starts, keepsDirectoryId });
  const renamed = aside.length === 0 ? "" : `; its remaining files were renamed to ${aside.join(", ")}`;
  const message = `${problem} (${error.message}), so the rebuilt logs may lack their last records${renamed}`;
  if (!keepsDirectoryId) throw new ForgottenError(message, { keepsLogs: false, cause: error });
  logger.error(message);
}

function recoverWal(
  { ports, options, storage, onFailure }: StorageInit,
  { format, ...listeners }: Pick<Storage, "format"> & StorageListeners,
): Wal {
  const { disk, timers, clock, logger, allocate, buffers, verifyingReader } = ports;
  return Wal.open({
    disk,
    directory: options.dataDir,
    framing: kafkaBatchFraming,
    timers,
    wallClock: clock,
    defer: (callback) => timers.defer(callback),
    ...(allocate && { allocate }),
    buffers,
    verifyingReader,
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
    ...listeners,
    beforeInPlace: (done) => format.raise(done),
    log: (level, message, fields) => logger[level](message, fields),
  });
}

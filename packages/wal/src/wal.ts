import { NEXT_CHECKPOINT_FILE } from "./checkpoint/checkpoint.ts";
import { Checkpointer, type LogRecord, makeNextCheckpointFile } from "./checkpoint/checkpointer.ts";
import { startFailure, WalError } from "./errors.ts";
import type { LogIdentity } from "./frames.ts";
import type { Journal } from "./journal/journal.ts";
import { BatchWalk } from "./log/batch-walk.ts";
import { BlockedLogs } from "./log/blocked-logs.ts";
import { FilePool } from "./log/file-pool.ts";
import { FolderNames } from "./log/folder-names.ts";
import { InPlace } from "./log/in-place.ts";
import { JournaledLog } from "./log/journaled-log.ts";
import { isDeletedFolderName, logFolderName } from "./log/kafka-files.ts";
import { LogFolders } from "./log/log-folders.ts";
import type { LogHome, LogOwner, OwnedLog } from "./log/log-owner.ts";
import { LogsAwaitingFiles } from "./log/logs-awaiting-files.ts";
import { Pacer } from "./log/pacer.ts";
import type { PartitionLog } from "./log/partition-log.ts";
import type { SegmentContext } from "./log/segment-context.ts";
import { DEFAULT_LOG_SETTINGS, type Done } from "./log/types.ts";
import type { BatchFraming, Defer, Disk, EventLog, TimerHandle, Timers, WallClock } from "./ports.ts";
import { removeKept } from "./recovery/kept-batches.ts";
import { recover } from "./recovery/recover.ts";
import type { PartitionKey } from "./replication/message.ts";
import { RetainedLogs } from "./retained/retained-logs.ts";
import { syncFolder } from "./sync-folder.ts";
import { asciiBytes, asciiText } from "./text.ts";
import { Trash } from "./trash.ts";
import { type WalOptions, walOptions } from "./wal-options.ts";

export interface WalInit {
  readonly disk: Disk;
  /** Absolute; made where it does not exist. The folder it is in must be there, and durable. */
  readonly folder: string;
  readonly framing: BatchFraming;
  readonly timers: Timers;
  readonly wallClock: WallClock;
  readonly defer: Defer;
  readonly options?: Partial<WalOptions>;
  /** A buffer of so many bytes, for reads; its contents may be anything. Default: a new `Uint8Array`. */
  readonly allocate?: (sizeBytes: number) => Uint8Array;
  /** The journal failed: nothing more becomes durable, and every `done` gets the error. Called once. The node must stop. */
  readonly onFailure: (error: WalError) => void;
  /** A log went offline or into quarantine. Those that are so after the start are found by their `state`; once the WAL is being closed `log` alone hears of it. */
  readonly onPartitionFault?: (log: PartitionLog, error: WalError) => void;
  /** {@link Wal.diskFull} has changed. Never called from inside a call of the WAL. */
  readonly onDiskFull?: (diskFull: boolean) => void;
  /**
   * Called once, before large appends go to their segments alone (see `WalOptions.inPlaceBytesMin`), and `done` when the folder says durably that it needs this
   * version: earlier ones would cut these off. After an error, or without this, the journal has everything. Once the WAL is
   * closed and {@link Wal.namesPlaces} is false, earlier versions can open the folder again.
   */
  readonly beforeInPlace?: (done: Done) => void;
  readonly log?: EventLog;
}

export interface NewPartition extends PartitionKey {
  readonly topic: string;
  /** Default 0. */
  readonly logStartOffset?: number;
}

export interface WalStats {
  /** On disk, files kept ready included. */
  readonly journalBytes: number;
  readonly journalPendingBytes: number;
  readonly journalAppendedBytes: number;
  readonly partitions: number;
  readonly filesOpen: number;
  /** Logs that wait for room on the disk. */
  readonly blockedPartitions: number;
}

/**
 * The write-ahead log of one node: one journal for all partitions, a log for each, recovery, and the checkpoints that move
 * what the journal holds into the logs for good.
 */
export class Wal {
  readonly #init: WalInit;
  readonly #options: WalOptions;
  readonly #context: SegmentContext;
  readonly #journal: Journal;
  readonly #checkpointer: Checkpointer;
  readonly #owner: LogOwner;
  readonly #trash: Trash;
  readonly #retained: RetainedLogs;
  readonly #pacer: Pacer;
  /** Removes segments that logs have dropped. */
  readonly #sweeper: Pacer;
  readonly #log: EventLog;
  readonly #records = new Map<string, LogRecord>();
  /** Of the logs above. */
  readonly #names: FolderNames;
  readonly #folders: LogFolders;
  readonly #blocked: BlockedLogs;
  readonly #awaitingFiles: LogsAwaitingFiles;
  #nextStream: number;
  readonly #inPlace: InPlace;
  /** See `Recovered`. */
  readonly #lastStored: number;
  #bytesAtCheckpoint = 0;
  #deletions = 0;
  #deletionsCovered = 0;
  #closing = false;
  #checkpointTimer: TimerHandle | null = null;

  /**
   * Recovers what the folder holds. Synchronous: for start-up.
   *
   * @throws DamageError `journalDamaged` or `checkpointDamaged`: nothing was changed. Damage in a single log puts only that log
   *   into quarantine.
   * @throws WalError `diskFull` if there is no space for a journal file, or for a copy that a damaged log needs. Batches
   *   that do not fit in their segments wait in memory instead. Nothing is lost; the same call succeeds once there is room. All files are closed then.
   */
  static open(init: WalInit): Wal {
    try {
      return new Wal(init);
    } catch (error) {
      throw startFailure(init.folder, error);
    }
  }

  private constructor(init: WalInit) {
    this.#init = init;
    this.#options = walOptions(init.options);
    this.#log = init.log ?? (() => {});
    const { disk, folder, framing, wallClock, defer, timers } = init;
    const allocate = init.allocate ?? ((sizeBytes) => new Uint8Array(sizeBytes));
    const pool = new FilePool(disk, this.#options.filesOpenMax, this.#options.writebackBytes, { syncsNow: true });
    const pageCache = { passedBytes: 0, keptBytes: this.#options.recentBytes };
    const { sliceBytes } = this.#options;
    const walk = new BatchWalk(framing);
    this.#context = { disk, framing, pool, pageCache, walk, wallClock, sliceBytes, defer, allocate };
    this.#pacer = new Pacer(defer);
    this.#sweeper = new Pacer(defer, 1);
    this.#trash = new Trash({ disk, timers, log: this.#log });
    this.#retained = new RetainedLogs({ disk, folder, framing, trash: this.#trash, log: this.#log });
    this.#blocked = new BlockedLogs({
      timers,
      retryMs: this.#options.diskFullRetryMs,
      log: this.#log,
      journalFull: () => this.#journal.diskFull,
      onChange: (diskFull) => defer(() => init.onDiskFull?.(diskFull)),
    });
    this.#awaitingFiles = new LogsAwaitingFiles({ timers, log: this.#log });
    this.#inPlace = new InPlace(framing, this.#options.inPlaceBytesMin, init.beforeInPlace);
    disk.makeFolder(folder);
    disk.syncFolderNow(folder.slice(0, folder.lastIndexOf("/")) || "/");
    const recovered = recover({
      disk,
      folder,
      framing,
      pool,
      journal: {
        defer,
        timers,
        options: this.#options.journal,
        onFailure: (error) => init.onFailure(error),
        onDiskFull: () => this.#onJournalFull(),
        onRefused: () => this.#blocked.refused(),
        onGroup: () => this.#onGroup(),
        places: this.#inPlace,
      },
      home: (logFolder) => this.#home(logFolder),
      owner: (journal) => this.#ownerOf(journal),
      log: this.#log,
    });
    this.#journal = recovered.journal;
    this.#owner = recovered.owner;
    this.#nextStream = recovered.nextStream;
    this.#lastStored = recovered.lastStored;
    this.#names = new FolderNames(recovered.ignoresCase);
    this.#folders = new LogFolders({ disk, folder, names: this.#names, trash: this.#trash, log: this.#log });
    for (const record of recovered.records) this.#add(record);
    this.#checkpointer = new Checkpointer({
      disk,
      folder,
      defer,
      timers,
      afterPaced: (work) => this.#pacer.run(() => this.#sweeper.run(work)),
      journal: this.#journal,
      records: () => this.#records.values(),
      nextStream: () => this.#nextStream,
      stateSnapshotBytes: this.#options.stateSnapshotBytes,
      log: this.#log,
    });
    this.#tidy();
    this.#retained.load((key) => this.#records.has(keyOf(key)));
    pool.syncsNow = false;
    // Logs with batches that recovery had no space for report the full disk, and are retried from now on.
    for (const { log } of recovered.records) if (log.hasBacklog) log.retry();
    if (recovered.replayed) this.#startCheckpoint();
    this.#planCheckpoint();
  }

  /** More waits for the disk than is good: take in less. Beyond twice as much, appends are refused. */
  get overloaded(): boolean {
    return this.#journal.overloaded;
  }

  /** Appends are refused, or wait, since the disk has no room for them. It is tried again from time to time. */
  get diskFull(): boolean {
    return this.#blocked.diskFull;
  }

  /** Why the journal failed; null while it has not. */
  get failure(): WalError | null {
    return this.#journal.failure;
  }

  /**
   * Whether the next start needs frames of the journal that only say where batches lie: earlier versions would cut these off. Exact once the WAL is closed. See
   * `WalInit.beforeInPlace`.
   */
  get namesPlaces(): boolean {
    const last = Math.max(this.#inPlace.lastSequence, this.#lastStored);
    for (const { neededFrom } of this.#records.values()) if (neededFrom <= last) return true;
    return false;
  }

  /** What the life before this one said when it closed the WAL; null where it did not: it was killed, or the power failed. */
  get farewell(): string | null {
    const { farewell } = this.#journal;
    return farewell === null ? null : asciiText(farewell);
  }

  /** The logs of all partitions, in no particular order. */
  *partitions(): IterableIterator<PartitionLog> {
    for (const { log } of this.#records.values()) yield log;
  }

  partition(key: PartitionKey): PartitionLog | undefined {
    return this.#records.get(keyOf(key))?.log;
  }

  /**
   * Makes a log. It can be used at once; what is appended becomes durable after the creation.
   *
   * @param done When the creation is durable.
   * @throws WalError `partitionExists` where there is one with this id, or with this topic name and number; `closed`.
   * @throws RangeError where the topic's name or id is not well-formed.
   */
  createPartition(partition: NewPartition, done: Done = () => {}): PartitionLog {
    this.#requireOpen();
    const { topicId, topic, partition: number, logStartOffset = 0 } = partition;
    if (!/^[0-9a-f]{32}$/.test(topicId)) throw new RangeError(`illegal topic id: ${topicId}`);
    const isThere = this.#names.has(partition);
    if (isThere || this.#records.has(keyOf(partition))) {
      throw new WalError(
        "partitionExists",
        `${topic}-${number}, or a partition with topic id ${topicId}, exists already`,
      );
    }
    const contents = { logStartOffset, logEndOffset: logStartOffset, epochs: [], coveredEndOffset: logStartOffset };
    const stream = this.#nextStream++;
    const folderName = this.#names.choose(partition, stream);
    const identity: LogIdentity = { topicId, topic, partition: number, folderName };
    const home = this.#home(`${this.#init.folder}/${logFolderName(identity)}`);
    const log = new JournaledLog(this.#owner, { ...identity, stream, home }, contents, null);
    const neededFrom = log.create(done);
    this.#add({ log, entry: null, neededFrom, changesCovered: -1, epochsWritten: "" });
    return log;
  }

  /**
   * Deletes a log and everything in it. Its appends that are not durable yet still end with their `done`. No-op where there is
   * no such log.
   *
   * @param done When the deletion is durable. The files are removed after that, in the background.
   * @throws WalError `closed`.
   */
  deletePartition(key: PartitionKey, done: Done = () => {}): void {
    this.#requireOpen();
    const record = this.#records.get(keyOf(key));
    if (!record) return this.#journal.flushed(done);
    this.#forget(record.log);
    this.#names.release(logFolderName(record.log));
    for (const place of [this.#blocked, this.#awaitingFiles, this.#folders]) place.forget(record.log);
    const { log } = record;
    log.delete((error) => {
      if (error === null) this.#retained.discard(log);
      done(error);
    });
  }

  /**
   * Gives up a log, and keeps everything in it: its folder gets another name (`<topic>-<partition>.<number>-stray`), which no start
   * opens, and which is not in the way of a new log of the same name. An event in the log says where it is. No-op where there is no
   * such log. For start-up: files that are not on disk yet are synced on the caller's turn.
   *
   * @param reason For the operator: why this node does not use the log any more.
   * @param done When it is durable that the log is given up. The folder gets its other name right after that.
   * @throws WalError `closed`.
   */
  setAside(key: PartitionKey, reason: string, done: Done = () => {}): void {
    this.#requireOpen();
    const record = this.#records.get(keyOf(key));
    if (!record) return this.#journal.flushed(done);
    this.#forget(record.log);
    record.log.setAside(reason, done);
  }

  /** Starts a checkpoint now; `done` when it is durable, or with the reason why it is not. Nothing is lost then. */
  checkpoint(done: Done): void {
    this.#bytesAtCheckpoint = this.#journal.appendedBytes;
    const deletions = this.#deletions;
    this.#checkpointer.run((error) => {
      if (error === null) {
        this.#deletionsCovered = deletions;
        this.#removeKept();
      }
      done(error);
    });
  }

  /**
   * Refuses everything from now on, makes durable what was accepted, writes a checkpoint, so that the next start has nothing to
   * replay, and closes all files. Where the checkpoint takes too long (`closingCheckpointMsMax`), the next start replays the journal.
   *
   * @param farewell ASCII. What {@link farewell} is in the next life.
   * @throws WalError `closed` where it was called before.
   */
  close(done: Done, farewell = ""): void {
    this.#requireOpen();
    this.#closing = true;
    this.#checkpointTimer?.cancel();
    this.#blocked.close();
    for (const { log } of this.#records.values()) log.refuse();
    this.#checkpointer.stateSnapshotBytes = 0;
    const { closingCheckpointMsMax } = this.#options;
    const patience = this.#init.timers.set(closingCheckpointMsMax, () => this.#checkpointer.giveUp());
    this.checkpoint((error) => {
      patience.cancel();
      if (error)
        this.#log("warn", "the last checkpoint failed; the next start replays the journal", { error: error.message });
      this.#journal.close((closeError) => {
        this.#pacer.close();
        this.#sweeper.close();
        this.#trash.close();
        this.#awaitingFiles.close();
        for (const { log } of this.#records.values()) log.close();
        done(closeError);
      }, asciiBytes(farewell));
    });
  }

  stats(): WalStats {
    return {
      journalBytes: this.#journal.sizeBytes,
      journalPendingBytes: this.#journal.pendingBytes,
      journalAppendedBytes: this.#journal.appendedBytes,
      partitions: this.#records.size,
      filesOpen: this.#context.pool.filesOpen,
      blockedPartitions: this.#blocked.count,
    };
  }

  #add(record: LogRecord): void {
    this.#records.set(keyOf(record.log), record);
    this.#names.add(record.log);
  }

  #forget(log: JournaledLog): void {
    this.#records.delete(keyOf(log));
    this.#names.forget(log);
    this.#deletions++;
  }

  #requireOpen(): void {
    if (this.#closing) throw new WalError("closed", "the write-ahead log is closed");
  }

  #home(folder: string): LogHome {
    return { context: this.#context, folder, settings: { ...DEFAULT_LOG_SETTINGS, ...this.#options.log } };
  }

  #ownerOf(journal: Journal): LogOwner {
    return {
      journal,
      retained: this.#retained,
      syncFolder: (folder, done) => syncFolder(this.#init, folder, done),
      faulted: (log, error) => this.#onFault(log, error),
      blocked: (log) => (log.awaitsFile ? this.#awaitingFiles : this.#blocked).add(log),
      admitBlocked: (log, sizeBytes) => this.#awaitingFiles.admit(log, sizeBytes),
      snapshotRefused: (_log, file) =>
        this.#log("warn", "a producer state snapshot is damaged; it is rebuilt from the log", { file }),
      paced: (work) => this.#pacer.run(work),
      swept: (work) => this.#sweeper.run(work),
      makeStore: (log, startOffset) => this.#folders.make(log, startOffset),
      removeFolder: (log) => this.#folders.discard(log),
      setFolderAside: (log, store, reason) => this.#folders.setAside(log, store, reason),
    };
  }

  #onFault(log: OwnedLog, error: WalError): void {
    const partition = `${log.topic}-${log.partition}`;
    this.#log("error", `partition ${log.state}: ${error.message}`, { partition, code: error.code });
    if (!this.#closing) this.#init.onPartitionFault?.(log, error);
  }

  /** What a checkpoint covers the journal can use again. */
  #onJournalFull(): void {
    if (!this.#closing && !this.#checkpointer.running) this.#startCheckpoint();
  }

  #onGroup(): void {
    const bytes = this.#journal.appendedBytes - this.#bytesAtCheckpoint;
    if (bytes >= this.#options.checkpointBytes && !this.#closing && !this.#checkpointer.running)
      this.#startCheckpoint();
  }

  /** What recovery kept is in the segments for good. */
  #removeKept(): void {
    if (this.#lastStored === 0) return;
    const behind = [...this.#records.values()].filter(({ neededFrom }) => neededFrom <= this.#lastStored);
    const needed = new Set(behind.map(({ log }) => log.stream));
    try {
      removeKept(this.#init, (stream) => needed.has(stream));
    } catch (error) {
      const { message } = error as Error;
      this.#log("warn", "cannot remove what the last recovery kept; the next start retries", { error: message });
    }
  }

  #startCheckpoint(): void {
    this.checkpoint((error) => {
      // A full disk was said to be one, and will be tried again and again.
      if (!error || this.failure || this.diskFull) return;
      this.#log("warn", "a checkpoint failed; the journal grows", { error: error.message });
    });
  }

  #planCheckpoint(): void {
    this.#checkpointTimer = this.#init.timers.set(this.#options.checkpointIntervalMs, () => {
      if (this.#closing) return;
      if (this.#changed() && !this.#checkpointer.running) this.#startCheckpoint();
      this.#planCheckpoint();
    });
  }

  #changed(): boolean {
    if (this.#deletions !== this.#deletionsCovered) return true;
    for (const { log, changesCovered } of this.#records.values()) if (log.changes !== changesCovered) return true;
    return false;
  }

  /** Looks through the folder for what does not belong there. */
  #tidy(): void {
    const { disk, folder } = this.#init;
    for (const name of disk.list(folder)) if (isDeletedFolderName(name)) this.#trash.add(`${folder}/${name}`);
    if (disk.exists(`${folder}/${NEXT_CHECKPOINT_FILE}`)) return;
    try {
      makeNextCheckpointFile(disk, folder, 0);
    } catch (error) {
      this.#log("warn", "cannot prepare the file of the next checkpoint", { error: (error as Error).message });
    }
  }
}

function keyOf({ topicId, partition }: PartitionKey): string {
  return `${topicId}/${partition}`;
}

import { NEXT_CHECKPOINT_FILE } from "./checkpoint/checkpoint.ts";
import { Checkpointer, type LogRecord, makeNextCheckpointFile } from "./checkpoint/checkpointer.ts";
import { MANY_LOGS, PauseTrigger } from "./checkpoint/pause-trigger.ts";
import { CheckpointTrigger } from "./checkpoint/trigger.ts";
import { directoryOf } from "./directory-option.ts";
import { rethrowViolation, startFailure, WalError } from "./errors.ts";
import { type LogIdentity, reasonPayload } from "./frames.ts";
import { reportFailure } from "./input/callbacks.ts";
import { requireFunction, requireKey, requireString } from "./input/values.ts";
import type { Journal } from "./journal/journal.ts";
import { JOURNAL_END_FILE, JournalEnd } from "./journal/journal-end.ts";
import { BatchWalk } from "./log/batch-walk.ts";
import { BlockedLogs } from "./log/blocked-logs.ts";
import { TailMemory } from "./log/cached-tail.ts";
import { DirectoryNames } from "./log/directory-names.ts";
import { FilePool } from "./log/file-pool.ts";
import { InPlace } from "./log/in-place.ts";
import { JournaledLog } from "./log/journaled-log.ts";
import { isDeletedDirectoryName, logDirectoryName } from "./log/kafka-files.ts";
import { LogDirectories } from "./log/log-directories.ts";
import type { LogHome, LogOwner, OwnedLog } from "./log/log-owner.ts";
import { LogsAwaitingFiles } from "./log/logs-awaiting-files.ts";
import { Pacer } from "./log/pacer.ts";
import type { PartitionLog } from "./log/partition-log.ts";
import type { SegmentContext } from "./log/segment-context.ts";
import { DEFAULT_LOG_SETTINGS, type Done } from "./log/types.ts";
import { WriteBehind } from "./log/write-behind.ts";
import type { PendingWrite } from "./pending-write.ts";
import type { DiskLock, EventLog, TimerHandle } from "./ports.ts";
import { removeKept } from "./recovery/kept-batches.ts";
import { recover } from "./recovery/recover.ts";
import { keyOf, type PartitionKey } from "./replication/message.ts";
import { RetainedLogs } from "./retained/retained-logs.ts";
import { restoreAllDeleted, restoreDeletedDirectory } from "./scrub/restore-deleted.ts";
import { WalScrubber } from "./scrub/wal-scrubber.ts";
import { makeDurableDirectory, syncDirectory } from "./sync-directory.ts";
import { asciiBytes, asciiText } from "./text.ts";
import { Trash } from "./trash.ts";
import {
  checkNewPartition,
  checkShutdownMarker,
  checkWalInit,
  isolatedHooks,
  type NewPartition,
  type OpenWalOptions,
  type WalHooks,
} from "./wal-init.ts";
import { type WalOptions, walOptions } from "./wal-options.ts";

export type { NewPartition, OpenWalOptions } from "./wal-init.ts";

/** The resource usage of a WAL, as `Wal.stats` returns it. */
export interface WalStats {
  /** Size on disk, including preallocated files. */
  readonly journalBytes: number;
  readonly journalPendingBytes: number;
  readonly journalAppendedBytes: number;
  readonly partitions: number;
  readonly filesOpen: number;
  /** Number of logs waiting for disk space. */
  readonly blockedPartitions: number;
}

/**
 * The write-ahead log of one node. It owns one journal shared by all partitions and one log per partition, recovers
 * them at startup, and runs the checkpoints that make journaled data durable in the logs.
 *
 * An append is durable once the journal is synced, so one sync covers any number of partitions. The segments are synced
 * later, by a checkpoint, which then releases the journal files that it covers. After a crash, recovery replays the
 * journal from the last checkpoint. Large appends can bypass the journal: they are synced "in place" in their segment,
 * and the journal records only their location.
 */
export class Wal {
  /**
   * Verifies and repairs stored data. For Chronik's broker; not a stable API.
   *
   * @internal
   */
  readonly scrubber: WalScrubber;
  readonly #init: OpenWalOptions;
  readonly #hooks: WalHooks;
  readonly #directory: string;
  readonly #lock: DiskLock | null | undefined;
  readonly #options: Required<WalOptions>;
  readonly #context: SegmentContext;
  readonly #journal: Journal;
  readonly #checkpointer: Checkpointer;
  readonly #trigger: CheckpointTrigger;
  readonly #pauseTrigger: PauseTrigger;
  readonly #owner: LogOwner;
  readonly #trash: Trash;
  readonly #retained: RetainedLogs;
  readonly #pacer: Pacer;
  /** Removes segments that logs have dropped. */
  readonly #sweeper: Pacer;
  readonly #log: EventLog;
  readonly #records = new Map<string, LogRecord>();
  /** Directory names of the logs in `#records`. */
  readonly #names: DirectoryNames;
  readonly #directories: LogDirectories;
  readonly #blocked: BlockedLogs;
  readonly #awaitingFiles: LogsAwaitingFiles;
  #nextStream: number;
  readonly #inPlace: InPlace;
  /** Sequence number of the last in-place frame that recovery found, or 0 if there was none. */
  readonly #lastStored: number;
  #deletions = 0;
  #deletionsCovered = 0;
  #closing = false;
  #journalEnd: JournalEnd | null = null;
  #checkpointTimer: TimerHandle | null = null;

  /**
   * Opens and recovers a WAL directory, and locks it until it is closed. Synchronous, intended for startup.
   *
   * @throws WalError `folderInUse` if the directory is already open, in this process or another.
   * @throws CorruptionError `journalDamaged` or `checkpointDamaged`. Nothing is changed. Corruption in a single log
   * only quarantines that log.
   * @throws WalError `diskFull` if there is no space for a journal file, or for a copy that a corrupt log needs.
   * Batches that do not fit in their segments wait in memory instead. All files are closed, nothing is lost, and the
   * same call succeeds once there is space.
   */
  static open(init: OpenWalOptions): Wal {
    checkWalInit(init);
    const options = walOptions(init.options);
    const directory = directoryOf(init);
    let lock: DiskLock | null | undefined;
    try {
      makeDurableDirectory(init.disk, directory);
      lock = init.disk.lock?.(directory);
      return new Wal(init, options, lock);
    } catch (error) {
      lock?.release();
      throw startFailure(directory, error);
    }
  }

  private constructor(init: OpenWalOptions, options: Required<WalOptions>, lock: DiskLock | null | undefined) {
    this.#init = init;
    this.#options = options;
    this.#lock = lock;
    this.#hooks = isolatedHooks(init);
    this.#log = this.#hooks.log ?? (() => {});
    const { disk, framing, wallClock, defer, timers } = init;
    const directory = directoryOf(init);
    this.#directory = directory;
    if (lock === null)
      this.#log("warn", "the directory cannot be locked, so a second open would go unnoticed", { directory });
    const allocate = init.allocate ?? ((sizeBytes) => new Uint8Array(sizeBytes));
    const pool = new FilePool(disk, this.#options.filesOpenMax, this.#options.writebackBytes, { syncsNow: true });
    const pageCache = { passedBytes: 0, keptBytes: this.#options.recentBytes };
    const { sliceBytes } = this.#options;
    const walk = new BatchWalk(framing);
    const tailMemory = new TailMemory(this.#options.tailBytes, allocate, init.buffers);
    const reading = { pageCache, tailMemory, verifyingReader: init.verifyingReader, allocate, buffers: init.buffers };
    this.#context = { disk, framing, pool, walk, wallClock, sliceBytes, defer, ...reading };
    this.#pacer = new Pacer(defer);
    this.#sweeper = new Pacer(defer, 1);
    this.#trash = new Trash({ disk, timers, log: this.#log });
    this.#retained = new RetainedLogs({ disk, walDirectory: directory, framing, trash: this.#trash, log: this.#log });
    this.#blocked = new BlockedLogs({
      timers,
      retryMs: this.#options.diskFullRetryMs,
      log: this.#log,
      journalFull: () => this.#journal.diskFull,
      onChange: (diskFull) => defer(() => init.onDiskFull?.(diskFull)),
    });
    this.#awaitingFiles = new LogsAwaitingFiles({ timers, log: this.#log, bytesMax: this.#options.awaitingFilesBytes });
    this.#inPlace = new InPlace(framing, this.#options.inPlaceBytesMin, this.#hooks.beforeInPlace);
    const syncs = disk.exists(`${directory}/${JOURNAL_END_FILE}`);
    if (syncs || init.recordsJournalEnd !== false) {
      this.#journalEnd = new JournalEnd({ disk, directory, timers, log: this.#log, syncs });
    }
    const recovered = recover({
      disk,
      directory,
      framing,
      pool,
      journal: {
        defer,
        timers,
        options: this.#options.journal,
        onFailure: (error) => reportFailure(init, error),
        onDiskFull: () => this.#onJournalFull(),
        onRefused: () => this.#blocked.onRejected(),
        onGroup: () => this.#onGroup(),
        places: this.#inPlace,
      },
      home: (logDirectory) => this.#home(logDirectory),
      owner: (journal) => this.#ownerOf(journal),
      log: this.#log,
    });
    this.#journal = recovered.journal;
    const followsFreeSpace = init.options?.checkpointBytes == null;
    this.#trigger = new CheckpointTrigger(this.#journal, wallClock, this.#options, followsFreeSpace);
    this.#pauseTrigger = new PauseTrigger({
      timers,
      checkpointIntervalMs: this.#options.checkpointIntervalMs,
      changedLogs: () => (this.#checkpointer.running ? 0 : this.#changedLogs()),
      startCheckpoint: () => this.#startCheckpoint(),
    });
    this.#owner = recovered.owner;
    this.#nextStream = recovered.nextStream;
    this.#lastStored = recovered.lastStored;
    this.#names = new DirectoryNames(recovered.ignoresCase);
    this.#directories = new LogDirectories({ disk, directory, names: this.#names, trash: this.#trash, log: this.#log });
    for (const record of recovered.records) this.#add(record);
    this.#checkpointer = new Checkpointer({
      disk,
      directory,
      defer,
      timers,
      afterPaced: (work) => this.#pacer.run(() => this.#sweeper.run(work)),
      journal: this.#journal,
      records: () => this.#records.values(),
      nextStream: () => this.#nextStream,
      stateSnapshotBytes: this.#options.stateSnapshotBytes,
      log: this.#log,
    });
    this.scrubber = new WalScrubber({
      disk,
      directory,
      framing,
      journal: this.#journal,
      checkpointer: this.#checkpointer,
      record: (key) => this.#records.get(keyOf(key)),
      checkpoint: (done) => this.checkpoint(done),
    });
    this.#finishStartup();
    this.#retained.load((key) => this.#records.has(keyOf(key)));
    pool.syncsNow = false;
    const { writeBehindBytes: bytesMax, inPlaceBytesMin } = this.#options;
    const limits = { bytesMax, inPlaceBytesMin, buffers: init.buffers };
    if (bytesMax > 0) pool.writeBehind = new WriteBehind({ disk, directory, timers, defer, ...limits });
    // Logs with batches that recovery had no space for report the full disk, and are retried from now on.
    for (const { log } of recovered.records) if (log.hasBacklog) log.retry();
    // The last frame only marks this startup. Its loss matters only if it shows that a separate journal is stale.
    this.#journalEnd?.advance(this.#journal.durableSequence - (syncs ? 0 : 1));
    if (recovered.needsCheckpoint) this.#startCheckpoint();
    this.#scheduleCheckpoint();
  }

  /** Whether the caller should throttle appends. At twice this backlog, appends are rejected. */
  get overloaded(): boolean {
    return this.#journal.overloaded;
  }

  /** Whether appends are rejected or delayed for lack of disk space. The WAL retries periodically. */
  get diskFull(): boolean {
    return this.#blocked.diskFull;
  }

  /** The error that failed the journal, or null. */
  get failure(): WalError | null {
    return this.#journal.failure;
  }

  /**
   * Whether the next startup needs batches that have bypassed the journal. Exact once the WAL is closed. See
   * `OpenWalOptions.beforeInPlace`.
   */
  get hasInPlaceReferences(): boolean {
    const last = Math.max(this.#inPlace.lastSequence, this.#lastStored);
    for (const { neededFrom } of this.#records.values()) if (neededFrom <= last) return true;
    return false;
  }

  /** The message passed to the previous {@link close}, or null after a kill or power failure. */
  get shutdownMarker(): string | null {
    const { shutdownMarker } = this.#journal;
    return shutdownMarker === null ? null : asciiText(shutdownMarker);
  }

  /** The logs of all partitions, in no particular order. */
  *partitions(): IterableIterator<PartitionLog> {
    for (const { log } of this.#records.values()) yield log;
  }

  /** Returns the log of a partition, or undefined if there is none. */
  partition(key: PartitionKey): PartitionLog | undefined {
    requireKey(key);
    return this.#records.get(keyOf(key))?.log;
  }

  /**
   * Creates a log, which can be used immediately. Its appends become durable after the creation.
   *
   * @param done Called when the creation is durable.
   * @throws WalError `partitionExists` if a log has this id or, without `mayShareName`, this topic name and partition.
   * Also `closed`.
   * @throws RangeError if the topic name or id is malformed.
   */
  createPartition(partition: NewPartition, done: Done = () => {}): PartitionLog {
    this.#requireOpen();
    checkNewPartition(partition);
    requireFunction("done", done);
    const { topicId, topic, partition: number, logStartOffset = 0 } = partition;
    const isNameTaken = partition.mayShareName !== true && this.#names.has(partition);
    if (isNameTaken || this.#records.has(keyOf(partition))) {
      throw new WalError(
        "partitionExists",
        `${topic}-${number}, or a partition with topic id ${topicId}, already exists`,
      );
    }
    const contents = { logStartOffset, logEndOffset: logStartOffset, epochs: [], coveredEndOffset: logStartOffset };
    const stream = this.#nextStream++;
    const folderName = this.#names.choose(partition, stream);
    const identity: LogIdentity = { topicId, topic, partition: number, folderName };
    const home = this.#home(`${this.#directory}/${logDirectoryName(identity)}`);
    const log = new JournaledLog(this.#owner, { ...identity, stream, home }, contents, null);
    const neededFrom = log.create(done);
    this.#add({ log, entry: null, neededFrom, changesCovered: -1, epochsWritten: "" });
    return log;
  }

  /**
   * Deletes a log and its contents, if it exists. In-flight appends still get their `done` callbacks.
   *
   * @param done Called when the deletion is durable. The files are then removed in the background.
   * @throws WalError `closed`.
   */
  deletePartition(key: PartitionKey, done: Done = () => {}): void {
    requireKey(key);
    requireFunction("done", done);
    this.#requireOpen();
    const record = this.#records.get(keyOf(key));
    if (!record) return this.#journal.flushed(done);
    this.#forget(record.log);
    this.#names.release(logDirectoryName(record.log));
    for (const tracker of [this.#blocked, this.#awaitingFiles, this.#directories]) tracker.forget(record.log);
    const { log } = record;
    log.delete((error) => {
      if (error === null) this.#retained.discard(log);
      done(error);
    });
  }

  /**
   * Removes a log from the WAL, if it exists, but preserves its contents. Its directory is renamed to
   * `<topic>-<partition>.<number>-stray`, which is never opened again, and the new path is logged. So are its
   * retained copies. Intended for rare events, because dirty files are synced synchronously.
   *
   * @param reason Tells the operator why the log is no longer used.
   * @param done Called when the removal is durable. The directory is renamed right afterwards.
   * @throws WalError `closed`.
   */
  setAside(key: PartitionKey, reason: string, done: Done = () => {}): void {
    requireKey(key);
    requireString("reason", reason);
    requireFunction("done", done);
    this.#journal.requireFit(reasonPayload(reason).length);
    this.#requireOpen();
    const record = this.#records.get(keyOf(key));
    if (!record) return this.#journal.flushed(done);
    this.#forget(record.log);
    record.log.setAside(reason, done);
    this.#retained.setAside(record.log);
  }

  /**
   * Starts a checkpoint and calls `done` when it is durable or has failed. A failed checkpoint loses no data. After
   * {@link close}, it fails with `closed`, because the directory may have another owner.
   */
  checkpoint(done: Done): void {
    requireFunction("done", done);
    if (this.#closing) this.#init.defer(() => done(closedError()));
    else this.#checkpoint(done);
  }

  #checkpoint(done: Done): void {
    this.#trigger.reset();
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
   * Rejects further operations, makes accepted ones durable, writes a checkpoint, closes all files and releases the
   * lock. If the checkpoint exceeds `closingCheckpointMsMax`, the next startup replays the journal instead.
   *
   * @param shutdownMarker Latin-1 text that is available as `shutdownMarker` after reopening.
   * @throws WalError `closed` if already called.
   */
  close(done: Done, shutdownMarker = ""): void {
    requireFunction("done", done);
    checkShutdownMarker(shutdownMarker);
    this.#journal.requireFit(shutdownMarker.length);
    this.#requireOpen();
    this.#closing = true;
    this.#checkpointTimer?.cancel();
    this.#pauseTrigger.stop();
    this.#blocked.close();
    for (const { log } of this.#records.values()) if (log.state === "online") restoreAllDeleted(log, this.#log);
    for (const { log } of this.#records.values()) log.rejectOperations();
    this.#checkpointer.stateSnapshotBytes = 0;
    const { closingCheckpointMsMax } = this.#options;
    const timeout = this.#init.timers.set(closingCheckpointMsMax, () => this.#checkpointer.abort());
    this.#checkpoint((error) => {
      timeout.cancel();
      if (error)
        this.#log("warn", "the last checkpoint failed; the next startup will replay the journal", {
          error: error.message,
        });
      this.#journal.close((closeError) => {
        // A journal that has failed leaves its files open.
        if (closeError !== null) this.#journal.abandon();
        this.#journalEnd?.close();
        this.#journalEnd = null;
        this.#pacer.close();
        this.#sweeper.close();
        this.#trash.close();
        this.#awaitingFiles.close();
        this.#closeLogs(() => done(closeError));
      }, asciiBytes(shutdownMarker));
    });
  }

  /**
   * Accepts and acknowledges nothing more, and writes no further checkpoint. After a bug; not a stable API.
   *
   * @internal
   */
  halt(cause: Error): void {
    this.#checkpointer.abort();
    this.#journal.halt(cause);
  }

  /** Calls `done` once everything appended so far is durable, so that background I/O can yield to the journal. */
  flushed(done: Done): void {
    this.#journal.flushed(done);
  }

  /**
   * Returns the write that acknowledgments wait for. If the journal has its own device, a small sync in the WAL's
   * directory stands for the other one. Checkpoints and other background syncs are not listed, because they may take
   * long on a healthy disk. For Chronik's broker; not a stable API.
   *
   * @internal
   */
  pendingWrites(): PendingWrite[] {
    const group = this.#journal.pendingWrite;
    const writes = [
      group !== null && this.#inPlace.isSettling ? { ...group, directory: this.#directory } : group,
      this.#journalEnd?.pendingWrite ?? null,
    ];
    return writes.filter((write) => write !== null);
  }

  /**
   * Makes a durable write to the journal that changes nothing. On a full disk it writes nothing, to spare the journal's
   * reserve. For Chronik's broker; not a stable API.
   *
   * @internal
   */
  probe(done: Done): void {
    if (this.#journal.diskFull) this.#init.defer(() => done(null));
    else this.#journal.probe(done);
  }

  /** Returns the current resource usage. */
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

  /** Waits for flushes in flight, which could otherwise overwrite what the directory's next owner writes. */
  #closeLogs(done: () => void): void {
    const close = (): void => {
      for (const { log } of this.#records.values()) this.#attempt("cannot close a log", log, () => log.close());
      this.#lock?.release();
      done();
    };
    const { writeBehind } = this.#context.pool;
    if (writeBehind === null) close();
    else writeBehind.close(close);
  }

  /** Runs a step of the shutdown for one log. Its failure must not keep the other logs from closing. */
  #attempt(message: string, { topic, partition }: JournaledLog, step: () => void): void {
    try {
      step();
    } catch (error) {
      rethrowViolation(error);
      this.#log("error", message, { partition: `${topic}-${partition}`, error: (error as Error).message });
    }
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
    if (this.#closing) throw closedError();
  }

  #home(directory: string): LogHome {
    return { context: this.#context, directory, settings: { ...DEFAULT_LOG_SETTINGS, ...this.#options.log } };
  }

  #ownerOf(journal: Journal): LogOwner {
    const { disk, timers } = this.#init;
    return {
      journal,
      retained: this.#retained,
      syncDirectory: (directory, done) => syncDirectory({ disk, timers, log: this.#log }, directory, done),
      corruptRead: this.#hooks.onCorruptRead,
      faulted: (log, error) => this.#onFault(log, error),
      blocked: (log) => {
        if (log.awaitsFile) return this.#awaitingFiles.add(log);
        journal.shrink();
        this.#blocked.add(log);
      },
      deletionWaits: ({ topic, partition }) =>
        this.#log("warn", "a deletion of records waits for disk space for an empty segment; it is retried", {
          partition: `${topic}-${partition}`,
        }),
      deletionFreedNothing: ({ topic, partition }, segmentEndOffset) => {
        if (!this.diskFull) return;
        this.#log("warn", "a deletion of records freed no space; delete up to the end of their segment", {
          partition: `${topic}-${partition}`,
          segmentEndOffset,
        });
      },
      admitBlocked: (log, sizeBytes) => this.#awaitingFiles.admit(log, sizeBytes),
      snapshotRejected: (_log, file) =>
        this.#log("warn", "a producer state snapshot is corrupt; it is rebuilt from the log", { file }),
      paced: (work) => this.#pacer.run(work),
      swept: (work) => this.#sweeper.run(work),
      createStore: (log, startOffset) => this.#directories.make(log, startOffset),
      removeDirectory: (log) => this.#directories.discard(log),
      setDirectoryAside: (log, store, reason) => this.#directories.setAside(log, store, reason),
    };
  }

  #onFault(log: OwnedLog, error: WalError): void {
    const partition = `${log.topic}-${log.partition}`;
    this.#log("error", `partition ${log.state}: ${error.message}`, { partition, code: error.code });
    const record = this.#records.get(keyOf(log));
    if (record?.log === log) restoreDeletedDirectory(record.log, this.#log);
    if (!this.#closing) this.#hooks.onPartitionFault?.(log, error);
  }

  /** Starts a checkpoint, which frees journal files for reuse. */
  #onJournalFull(): void {
    if (!this.#closing && !this.#checkpointer.running) this.#startCheckpoint();
  }

  #onGroup(): void {
    this.#journalEnd?.advance(this.#journal.durableSequence);
    this.#context.pool.pace(this.#journal.writtenBytes);
    if (this.#closing) return;
    if (this.#records.size >= MANY_LOGS) this.#pauseTrigger.appended();
    if (!this.#checkpointer.running && this.#trigger.isDue(this.#records.size)) this.#startCheckpoint();
  }

  /** Removes recovery's copies once a checkpoint covers their batches. */
  #removeKept(): void {
    if (this.#lastStored === 0) return;
    const uncovered = [...this.#records.values()].filter(({ neededFrom }) => neededFrom <= this.#lastStored);
    const needed = new Set(uncovered.map(({ log }) => log.stream));
    try {
      removeKept({ disk: this.#init.disk, directory: this.#directory }, (stream) => needed.has(stream));
    } catch (error) {
      const { message } = error as Error;
      this.#log("warn", "cannot remove the temporary files of the last recovery; the next startup will retry", {
        error: message,
      });
    }
  }

  #startCheckpoint(): void {
    this.checkpoint((error) => {
      // A full disk is already reported, and the retries would flood the log.
      if (!error || this.failure || this.diskFull) return;
      this.#log("warn", "a checkpoint failed; the journal keeps growing until one succeeds", { error: error.message });
    });
  }

  #scheduleCheckpoint(): void {
    this.#checkpointTimer = this.#init.timers.set(this.#options.checkpointIntervalMs, () => {
      if (this.#closing) return;
      // Others may be filling the volume while this journal is idle.
      this.#journal.shrink();
      if (this.#changed() && !this.#checkpointer.running) this.#startCheckpoint();
      this.#scheduleCheckpoint();
    });
  }

  #changed(): boolean {
    return this.#deletions !== this.#deletionsCovered || this.#changedLogs() > 0;
  }

  #changedLogs(): number {
    let count = 0;
    for (const { log, changesCovered } of this.#records.values()) if (log.changes !== changesCovered) count++;
    return count;
  }

  /** Queues leftover deleted directories for removal and preallocates the next checkpoint file. */
  #finishStartup(): void {
    const { disk } = this.#init;
    const directory = this.#directory;
    for (const name of disk.list(directory)) if (isDeletedDirectoryName(name)) this.#trash.add(`${directory}/${name}`);
    if (disk.exists(`${directory}/${NEXT_CHECKPOINT_FILE}`)) return;
    makeNextCheckpointFile({ disk, directory, log: this.#log }, 0);
  }
}

function closedError(): WalError {
  return new WalError("closed", "the write-ahead log is closed");
}

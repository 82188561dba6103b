import { assert, isShortage } from "../errors.ts";
import { withFile, writeFile } from "../file-io.ts";
import { completeAll } from "../input/callbacks.ts";
import type { Journal } from "../journal/journal.ts";
import type { JournaledLog } from "../log/journaled-log.ts";
import {
  LEADER_EPOCH_CHECKPOINT,
  leaderEpochCheckpoint,
  PARTITION_METADATA,
  partitionMetadata,
} from "../log/kafka-files.ts";
import type { Done, StateSnapshot } from "../log/types.ts";
import type { Defer, Disk, EventLog, Timers } from "../ports.ts";
import { restoreDeletedDirectory } from "../scrub/restore-deleted.ts";
import { syncDirectory } from "../sync-directory.ts";
import { asciiText } from "../text.ts";
import { CHECKPOINT_FILE, CheckpointEncoder, type CheckpointEntry, NEXT_CHECKPOINT_FILE } from "./checkpoint.ts";
import { writeCopy } from "./checkpoint-files.ts";
import { overwriteFile, replaceFile } from "./replace-file.ts";
import { runSlices, runTasks, type Task } from "./tasks.ts";

/** Maximum concurrent syncs. Kept low because they share the disk and the thread pool with the journal. */
const SYNCS_MAX = 2;
/** Logs processed per event loop turn, which takes about 1 ms. */
const LOGS_PER_TURN = 250;
/** Size of the preallocated next checkpoint file, relative to the last checkpoint. */
const NEXT_FILE_GROWTH = 2;
const NEXT_FILE_BYTES_MIN = 8 * 1024;

/** A log and the journal position from which it still needs replay. */
export interface LogRecord {
  readonly log: JournaledLog;
  /** The log's entry in the last checkpoint. Null if the log is newer or could not be read. */
  entry: CheckpointEntry | null;
  /** The first frame that is not covered by `entry`. */
  neededFrom: number;
  /** Value of {@link JournaledLog.changes} for `entry`, or −1 if `entry` is from an earlier process. */
  changesCovered: number;
  /** Last contents written to the log's `leader-epoch-checkpoint`. */
  epochsWritten: string;
}

export interface CheckpointerInit {
  readonly disk: Disk;
  readonly directory: string;
  readonly defer: Defer;
  readonly timers: Timers;
  /** Runs `work` once all queued directory creations and removals are done. */
  readonly afterPaced: (work: () => void) => void;
  readonly journal: Journal;
  readonly records: () => Iterable<LogRecord>;
  readonly nextStream: () => number;
  /** See {@link Checkpointer.stateSnapshotBytes}. */
  readonly stateSnapshotBytes: number;
  readonly log: EventLog;
}

interface NotedEntry extends CheckpointEntry {
  readonly changes: number;
  /** Snapshot of the derived state, or null if none is due. */
  readonly snapshot: StateSnapshot | null;
}

/**
 * Makes journaled data durable in the logs' own files, in the background, so that journal files can be recycled.
 *
 * Safety depends on this order:
 * - Record each log's contents and the frame they correspond to.
 * - Wait until those frames are durable. A checkpoint must not contain anything the journal could still lose.
 * - Sync the segments, then the directories.
 * - Write, sync and rename the checkpoint file, and then write its copy.
 * - Only then release the journal.
 *
 * A log that cannot take part (offline, or waiting for disk space) keeps its previous entry, which retains the part of
 * the journal that it needs.
 */
export class Checkpointer {
  /** Bytes appended to a log before its derived state is snapshotted again. */
  stateSnapshotBytes: number;
  /** Number of checkpoints that have ended, successfully or not. */
  ended = 0;
  readonly #init: CheckpointerInit;
  readonly #slices: { readonly perTurn: number; readonly defer: Defer };
  #running = false;
  #abandoned = false;
  #waiting: Done[] = [];
  /** The `replayFrom` of the last checkpoint. */
  #released = 0;

  constructor(init: CheckpointerInit) {
    this.#init = init;
    this.stateSnapshotBytes = init.stateSnapshotBytes;
    this.#slices = { perTurn: LOGS_PER_TURN, defer: init.defer };
  }

  get running(): boolean {
    return this.#running;
  }

  /** Calls `done` once a checkpoint started after this call is durable or has failed. */
  run(done: Done): void {
    this.#waiting.push(done);
    if (!this.#running) this.#begin();
  }

  /** Stops syncing files and writing checkpoints. A running checkpoint fails, and the previous one remains valid. */
  abort(): void {
    this.#abandoned = true;
  }

  #begin(): void {
    const served = this.#waiting;
    this.#waiting = [];
    this.#running = true;
    this.#checkpoint((error) => {
      this.#running = false;
      this.ended++;
      if (this.#waiting.length > 0) this.#begin();
      completeAll(served, error, this.#init.defer);
    });
  }

  #checkpoint(done: Done): void {
    const { journal, afterPaced } = this.#init;
    const uncovered = journal.lastSequence + 1;
    const entries = new Map<LogRecord, NotedEntry>();
    // A log deleted during the checkpoint must still be included, because its deletion may not be durable yet.
    const records = new Set(this.#init.records());
    this.#note(entries, () =>
      journal.flushed((error) => {
        if (error) return done(error);
        // Work that waited for a truncation to become durable runs now, or is still queued in the pacer.
        afterPaced(() =>
          this.#note(entries, () =>
            journal.flushed((lateError) => {
              if (lateError) return done(lateError);
              const tasks = this.#changed(entries).map(
                (record): Task =>
                  (next) =>
                    this.#settle(record, entries, next),
              );
              runTasks(tasks, SYNCS_MAX, () => this.#write({ records, entries, uncovered }, done));
            }),
          ),
        );
      }),
    );
  }

  #changed(entries: ReadonlyMap<LogRecord, NotedEntry>): LogRecord[] {
    const changed = [...entries].filter(
      ([record, { changes, snapshot }]) => changes !== record.changesCovered || snapshot !== null,
    );
    return changed.map(([record]) => record);
  }

  /** Captures each log at one journal position. The positions may differ between logs. */
  #note(entries: Map<LogRecord, NotedEntry>, done: () => void): void {
    const records = [...this.#init.records()];
    runSlices(records, this.#slices, (record) => this.#noteOne(record, entries), done);
  }

  #noteOne(record: LogRecord, entries: Map<LogRecord, NotedEntry>): void {
    const { log } = record;
    const { changes } = log;
    if (entries.has(record) || log.deleted) return;
    log.replaceable.coverage.note(log.logEndOffset);
    const sequence = this.#init.journal.lastSequence + 1;
    if (record.entry !== null && changes === record.changesCovered) {
      const snapshot = log.captureState(this.stateSnapshotBytes);
      entries.set(record, { ...record.entry, sequence, changes, snapshot });
      return;
    }
    const contents = log.settle();
    if (contents === null) return;
    const { stream, topicId, topic, partition, folderName } = log;
    const identity = { stream, topicId, topic, partition, folderName };
    const snapshot = log.captureState(this.stateSnapshotBytes);
    entries.set(record, { ...contents, ...identity, sequence, changes, snapshot });
  }

  /** Makes the files of one log durable. An error takes the log out of service. */
  #settle(record: LogRecord, entries: Map<LogRecord, NotedEntry>, next: () => void): void {
    const { log } = record;
    const { store } = log;
    if (store === null || this.#abandoned) return next();
    restoreDeletedDirectory(log, this.#init.log);
    const ended =
      (step: () => void): Done =>
      (error) => {
        if (error) {
          // A reset may have renamed the directory in the meantime. That is not a failure of the new log.
          if (log.store === store) log.fail(error);
          entries.delete(record);
        }
        step();
      };
    const steps: Task[] = store.dirtyFiles.map(
      (file): Task =>
        (step) => {
          if (file.dirty) file.datasync(ended(step));
          else step();
        },
    );
    const { snapshot = null } = entries.get(record) ?? {};
    if (snapshot) steps.push((step) => this.#writeSnapshot(record, snapshot, ended(step)));
    if (record.entry === null) steps.push((step) => this.#writeMetadata(log, ended(step)));
    steps.push((step) => this.#syncDirectoryOf(log, ended(step)));
    try {
      store.storeIndexes();
      this.#writeEpochs(record);
    } catch (error) {
      ended(() => {})(error as Error);
    }
    runTasks(steps, 1, next);
  }

  /** Keeps the previous checkpoint's snapshot until the next one, since snapshots past a checkpoint are not trusted. */
  #writeSnapshot({ log, entry }: LogRecord, snapshot: StateSnapshot, done: Done): void {
    const { store } = log;
    if (store === null || log.deleted) return done(null);
    SIMULATION: globalThis.chronikSometimes?.("a checkpoint stores a log's derived state");
    store.directoryDirty = true;
    store.snapshots.write(snapshot, (error) => {
      if (error === null) store.pruneSnapshots(entry?.logEndOffset ?? 0);
      done(log.deleted ? null : error);
    });
  }

  #syncDirectoryOf(log: JournaledLog, done: Done): void {
    const { store, home } = log;
    if (!store?.directoryDirty) return done(null);
    store.directoryDirty = false;
    // Once the deletion is durable the directory is removed, and the log's checkpoint entry is irrelevant.
    const ended: Done = (error) => done(log.deleted ? null : error);
    try {
      syncDirectory(this.#init, home.directory, ended);
    } catch (error) {
      ended(error as Error);
    }
  }

  /**
   * Rewrites and syncs the file, which log creation wrote without a sync. It need not be replaced atomically: the bytes
   * are the same, and until this checkpoint is durable, recovery creates the log again.
   */
  #writeMetadata(log: JournaledLog, done: Done): void {
    if (log.deleted || log.offline) return done(null);
    const path = `${log.home.directory}/${PARTITION_METADATA}`;
    overwriteFile(this.#init.disk, path, partitionMetadata(log.topicId), (error) => {
      if (log.store) log.store.directoryDirty = true;
      // A full disk and a concurrently deleted log are not errors here.
      done(error !== null && (isShortage(error) || log.deleted) ? null : error);
    });
  }

  /**
   * The file is only for Kafka's tools, since recovery takes the epochs from the checkpoint. Like an index, it is never
   * synced, which would triple the syncs of a log that has a new leader. On a full disk, it may be incomplete.
   */
  #writeEpochs(record: LogRecord): void {
    const { log } = record;
    const bytes = leaderEpochCheckpoint(log.epochs());
    const text = asciiText(bytes);
    if (text === record.epochsWritten || log.deleted || log.offline) return;
    const { disk } = this.#init;
    const path = `${log.home.directory}/${LEADER_EPOCH_CHECKPOINT}`;
    try {
      withFile(disk, path, disk.exists(path) ? "open" : "create", (file) => {
        file.write([bytes], 0);
        if (file.size() > bytes.length) file.truncate(bytes.length);
      });
      record.epochsWritten = text;
    } catch (error) {
      if (!isShortage(error)) throw error;
    }
  }

  #write(
    noted: { records: ReadonlySet<LogRecord>; entries: ReadonlyMap<LogRecord, NotedEntry>; uncovered: number },
    done: Done,
  ): void {
    const { directory } = this.#init;
    if (this.#abandoned) return done(new Error("the checkpoint was stopped before all logs were synced"));
    const { entries } = noted;
    const { durableSequence } = this.#init.journal;
    const covered: CheckpointEntry[] = [];
    const moved: [LogRecord, NotedEntry][] = [];
    let replayFrom = noted.uncovered;
    for (const record of new Set([...noted.records, ...this.#init.records()])) {
      const fresh = record.log.offline ? undefined : entries.get(record);
      const entry = fresh ?? record.entry;
      assert((fresh?.sequence ?? 0) <= durableSequence + 1, "a checkpoint covers only durable frames");
      assert((fresh?.sequence ?? record.neededFrom) >= record.neededFrom, "a log's checkpoint never goes back");
      if (fresh) moved.push([record, fresh]);
      if (entry) covered.push(entry);
      replayFrom = Math.min(replayFrom, fresh?.sequence ?? record.neededFrom);
    }
    const nextStream = this.#init.nextStream();
    const encoder = new CheckpointEncoder();
    const finish: Done = (error) => {
      if (error) return done(error);
      SIMULATION: globalThis.chronikSometimes?.("a checkpoint is durable");
      for (const [record, entry] of moved) {
        record.entry = entry;
        record.neededFrom = entry.sequence;
        record.changesCovered = entry.changes;
        record.log.replaceable.coverage.confirm();
      }
      for (const { neededFrom } of this.#init.records()) {
        assert(neededFrom >= replayFrom, "the journal keeps the frames that a log still needs");
      }
      assert(replayFrom <= this.#init.journal.durableSequence + 1, "only what is durable is released");
      // A log that waits for space holds the release point, and a full disk starts a checkpoint at every retry.
      // Recording the same release each time would use up the space that is left for deletions.
      if (this.#init.journal.diskFull && replayFrom === this.#released) return done(null);
      this.#released = replayFrom;
      this.#init.journal.release(replayFrom, done);
    };
    // Sync the parent first: an entry must not refer to a directory that a crash could lose.
    syncDirectory(this.#init, directory, (error) => {
      if (error) return done(error);
      runSlices(
        covered,
        this.#slices,
        (entry) => encoder.add(entry),
        () => this.#writeFile(encoder.finish({ replayFrom, nextStream }), finish),
      );
    });
  }

  #writeFile(bytes: Uint8Array, done: Done): void {
    const { disk, directory } = this.#init;
    const paths = {
      through: `${directory}/${NEXT_CHECKPOINT_FILE}`,
      to: `${directory}/${CHECKPOINT_FILE}`,
      ready: true,
    };
    replaceFile(disk, paths, bytes, (error) => {
      if (error) return done(error);
      syncDirectory(this.#init, directory, (syncError) => {
        if (syncError) return done(syncError);
        makeNextCheckpointFile(this.#init, bytes.length);
        writeCopy(disk, directory, bytes, (copyError) => {
          // A full disk is reported elsewhere, and must not keep the journal from being released.
          if (copyError !== null && !isShortage(copyError)) {
            this.#init.log("warn", "cannot write the copy of the checkpoint", { error: copyError.message });
          }
          done(null);
        });
      });
    });
  }
}

/** Preallocates the next checkpoint file, with space for growth. A failure is only logged. */
export function makeNextCheckpointFile(
  { disk, directory, log }: Pick<CheckpointerInit, "disk" | "directory" | "log">,
  lastSizeBytes: number,
): void {
  try {
    const zeros = new Uint8Array(Math.max(NEXT_FILE_BYTES_MIN, lastSizeBytes * NEXT_FILE_GROWTH));
    writeFile(disk, `${directory}/${NEXT_CHECKPOINT_FILE}`, zeros, { syncs: false });
  } catch (error) {
    log("warn", "cannot prepare the file of the next checkpoint", { error: (error as Error).message });
  }
}

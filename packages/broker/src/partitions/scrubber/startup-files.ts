import type { Done, Wal } from "@chronik/wal";
import { type Corruption, nextTurn, paced, rethrowViolation, Scope, sleep, type Task } from "@chronik/wal/internal";
import type { DurableRaftLog } from "@chronik/wal/raft";
import type { LogFields, Logger } from "../../ports.ts";
import type { CorruptJournal } from "./findings.ts";
import { REPAIR_STEPS_PER_SECOND, ScanRunner, type ScanRunnerOptions } from "./scan-runner.ts";

/** The delay before a failed rewrite is repeated doubles between these limits. */
const RETRY_MS_MIN = 1000;
const RETRY_MS_MAX = 60_000;
/** How long a shutdown waits for the last check, and the size of its reads. */
const SHUTDOWN_MS_MAX = 2000;
const SHUTDOWN_STEP_BYTES = 1024 * 1024;
/** Delay before the only retry during a shutdown. */
const SHUTDOWN_RETRY_MS = 250;

/** A file whose contents the running node also has in memory. */
export interface RewritableFile {
  scrub(stepBytes: number): Task<Corruption | null>;
  /** Replaces the file durably, without reading it. */
  rewrite(done: Done): void;
}

export interface StartupFilesInit extends ScanRunnerOptions {
  readonly wal: Wal;
  readonly raftLog: DurableRaftLog;
  /** `meta.properties`. */
  readonly format: RewritableFile;
  readonly logger: Logger;
  readonly report: (what: string, fields: LogFields) => void;
  readonly onRepair: () => void;
}

interface Subject {
  readonly name: string;
  readonly kind: CorruptJournal["kind"];
  /** @param isClosing Whether a checkpoint follows, so that the next start reads less. */
  scrub(stepBytes: number, isClosing: boolean): Task<Corruption | null>;
  rewrite(file: string, done: Done): void;
}

/**
 * Verifies the files without which the node cannot start, and rewrites those that are corrupt.
 *
 * A running node never reads these files: it has their contents in memory or in its segments. A rewrite therefore
 * copies no corrupt byte and needs no other node, but it is possible only until the process ends.
 *
 * Invariant: a finding remains until a rewrite is durable and a scan after it has found nothing.
 */
export class StartupFiles {
  readonly #init: StartupFilesInit;
  readonly #subjects: readonly Subject[];
  readonly #runner: ScanRunner;
  /** The path of each subject's corrupt file. */
  readonly #corrupt = new Map<Subject, string>();

  constructor(init: StartupFilesInit) {
    this.#init = init;
    const { wal, raftLog, format, stepBytes } = init;
    const bytesPerSecond = () => Math.max(init.bytesPerSecond(), REPAIR_STEPS_PER_SECOND * stepBytes);
    this.#runner = new ScanRunner({ ...init, bytesPerSecond });
    this.#subjects = [
      {
        name: "the metadata log",
        kind: "metadataLog",
        scrub: (step) => raftLog.scrub(step),
        rewrite: (file, done) => raftLog.rewrite(file, done),
      },
      {
        name: "meta.properties",
        kind: "journal",
        scrub: (step) => format.scrub(step),
        rewrite: (_, done) => format.rewrite(done),
      },
      {
        name: "the journal",
        kind: "journal",
        scrub: (step, isClosing) => wal.scrubber.scrubJournal(step, isClosing ? "lastFile" : "all"),
        rewrite: (file, done) => wal.scrubber.discardJournalFile(file, done),
      },
      {
        name: "the checkpoint",
        kind: "journal",
        scrub: (step) => wal.scrubber.scrubCheckpoint(step),
        rewrite: (_, done) => wal.checkpoint(done),
      },
    ];
  }

  get findings(): readonly CorruptJournal[] {
    return [...this.#corrupt].map(([{ kind }, file]) => ({ kind, file }));
  }

  /** Verifies the files as a part of the scrubber's pass. Rewrites run on their own, and also while it is paused. */
  *scan(): Task {
    for (const subject of this.#subjects) {
      yield* this.#check(subject, false);
      if (this.#corrupt.size > 0 && !this.#runner.isRunning) this.#repairAfter(0);
    }
  }

  /**
   * Takes the last opportunity for a rewrite. Unless the scrubber is paused, it first verifies the files once more, at
   * full speed. Call it when nothing is written anymore, and close the storage in `done`.
   */
  beforeShutdown(done: () => void): void {
    const { timers, logger } = this.#init;
    this.#runner.stop();
    const isPaused = this.#init.bytesPerSecond() === 0;
    if (isPaused && this.#corrupt.size === 0) return done();
    const scan = this.#lastCheck(isPaused ? [...this.#corrupt.keys()] : this.#subjects);
    const scope = new Scope(timers, { pacer: onePerTurn });
    const end = (): void => {
      scope.close();
      deadline.cancel();
      for (const [{ name }, file] of this.#corrupt) {
        logger.error(`${name} is still corrupt, so the next start may fail or replicate the data again`, { file });
      }
      done();
    };
    const deadline = timers.set(SHUTDOWN_MS_MAX, end);
    scope.run(scan, end);
  }

  *#lastCheck(subjects: readonly Subject[]): Task {
    for (const subject of subjects) {
      try {
        yield* this.#check(subject, true);
        yield* this.#repair(subject, true);
        if (!this.#corrupt.has(subject)) continue;
        // An interrupted rewrite may have taken the journal's spare file, which is replaced in the background.
        yield* sleep(SHUTDOWN_RETRY_MS);
        yield* this.#repair(subject, true);
      } catch (error) {
        rethrowViolation(error);
        this.#init.logger.warn(`cannot verify ${subject.name} before the shutdown`, {
          reason: (error as Error).message,
        });
      }
    }
  }

  *#check(subject: Subject, isClosing: boolean): Task {
    if (this.#corrupt.has(subject)) return;
    const corruption = yield* this.#scrub(subject, isClosing);
    if (corruption === null) return;
    this.#corrupt.set(subject, corruption.file);
    this.#init.report(subject.name, { ...corruption });
  }

  #scrub(subject: Subject, isClosing: boolean): Task<Corruption | null> {
    return subject.scrub(isClosing ? SHUTDOWN_STEP_BYTES : this.#init.stepBytes, isClosing);
  }

  #repairAfter(delayMs: number): void {
    this.#runner.run(this.#repairAll(), delayMs, (outcome) => {
      if (outcome instanceof Error)
        this.#init.logger.warn("cannot verify a rewritten file", { reason: outcome.message });
      if (this.#corrupt.size > 0) this.#repairAfter(Math.min(RETRY_MS_MAX, Math.max(RETRY_MS_MIN, 2 * delayMs)));
    });
  }

  *#repairAll(): Task {
    for (const subject of this.#subjects) yield* this.#repair(subject, false);
  }

  *#repair(subject: Subject, isClosing: boolean): Task {
    const { logger, onRepair } = this.#init;
    const file = this.#corrupt.get(subject);
    if (file === undefined) return;
    const { failure } = yield* paced<{ failure: Error | null }>(0, (done) =>
      subject.rewrite(file, (failure) => done({ failure })),
    );
    const left = failure === null ? yield* this.#scrub(subject, isClosing) : null;
    if (failure === null && left === null) {
      this.#corrupt.delete(subject);
      onRepair();
      return logger.info(`rewrote ${subject.name}, which was corrupt`, { file });
    }
    if (left !== null) this.#corrupt.set(subject, left.file);
    logger.error(`cannot rewrite ${subject.name}, which is corrupt; do not stop this node until a retry succeeds`, {
      file: left?.file ?? file,
      reason:
        failure?.message ?? "a corrupt file is still in use, for example by a log that is offline or has no space",
    });
  }
}

/** Lets the shutdown's deadline expire between operations, even if they complete synchronously. */
function* onePerTurn<Value>(_cost: number, operation: Task<Value>): Task<Value> {
  const result = yield* operation;
  yield* nextTurn();
  return result;
}

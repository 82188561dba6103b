import { UNTIL_FINISHED_MS } from "@chronik/kafka-protocol/internal";
import { type Scope, sleep, type Task, TaskSlot, wait } from "@chronik/wal/internal";
import type { TopicImage } from "../metadata/index.ts";
import type { IndexEntry } from "./due-index.ts";
import type { DueRecord, ScheduleLog } from "./schedule-log.ts";
import type { ScheduleState } from "./schedule-state.ts";
import { nowMsOf, type ScheduleServices } from "./services.ts";
import { encodeValue, type StoredRecord, TYPES } from "./stored-records.ts";

const INTERVAL_MS = 5000;
const FREED_PER_SWEEP_MAX = 20_000;
/** Bounds the size of a batch, and how long it holds the event loop. */
const FREED_PER_BATCH_MAX = 500;

export interface DedupSweepOptions {
  readonly scope: Scope;
  readonly services: ScheduleServices;
  readonly state: ScheduleState;
  readonly log: ScheduleLog;
  readonly target: () => TopicImage | string;
  /** See `Dispatcher.deliveredOffset`. */
  readonly deliveredOffset: () => number;
  /** Called when entries have become due. */
  readonly wake: () => void;
}

/** The jobs whose holder records precede `offset` were in the target before these end offsets. */
interface Barrier {
  readonly offset: number;
  readonly topicId: string;
  readonly endOffsets: readonly number[];
}

/**
 * Frees the deduplication ids and job ids that workers have not freed, for example because the broker wrote the dead
 * letter. Such an id would otherwise discard every later job.
 *
 * A job has finished if a group has passed a barrier, and no retry of it waits. A worker schedules a retry before
 * it acknowledges the job, and the delivery of a retry rewrites the holder's record, which moves it past the barrier.
 */
export class DedupSweep {
  readonly #options: DedupSweepOptions;
  #barrier: Barrier | null = null;
  readonly #sweeps: TaskSlot;

  constructor(options: DedupSweepOptions) {
    this.#options = options;
    this.#sweeps = new TaskSlot(options.scope);
  }

  /** Schedules a sweep if an id is held until its job has finished. */
  resume(): void {
    if (!this.#sweeps.isRunning && this.#isNeeded()) this.#sweeps.start(this.#sweepWhileNeeded());
  }

  #isNeeded(): boolean {
    const { state, log } = this.#options;
    return state.mayHoldIds && log.isLed;
  }

  *#sweepWhileNeeded(): Task {
    while (this.#isNeeded()) {
      yield* sleep(INTERVAL_MS);
      yield* this.#sweep();
    }
  }

  *#sweep(): Task {
    const { services, state, log } = this.#options;
    const { progress } = services;
    const target = this.#options.target();
    if (typeof target === "string" || !log.isLed) return;
    const barrier = this.#barrier;
    if (barrier?.topicId === target.topicId) {
      const isFinished = yield* wait<boolean>((done) => progress.hasFinished(target, barrier.endOffsets, done));
      if (!isFinished || !log.isLed || !log.isLoaded) return;
      const position = { dueMs: UNTIL_FINISHED_MS, offset: barrier.offset };
      const entries = state.index.unaccompanied(TYPES.takenId, position, FREED_PER_SWEEP_MAX);
      yield* this.#free(entries.sort((a, b) => a.offset - b.offset));
    }
    const offset = this.#options.deliveredOffset();
    const endOffsets = yield* wait<readonly number[] | null>((done) => progress.endOffsets(target, done));
    this.#barrier = endOffsets && { offset, topicId: target.topicId, endOffsets };
  }

  /** Starts the time for which the ids of finished jobs stay taken. After a failure, the next sweep finds the rest. */
  *#free(entries: readonly IndexEntry[]): Task {
    const { services, state, log, wake } = this.#options;
    for (let start = 0; start < entries.length;) {
      const part = entries.slice(start, start + FREED_PER_BATCH_MAX);
      const corrupt = new Set<IndexEntry>();
      const read = yield* wait<DueRecord[] | string>((done) =>
        log.readEntries(part, (entry) => corrupt.add(entry), done),
      );
      if (typeof read === "string" || !log.isLoaded) return;
      const nowMs = nowMsOf(services);
      const kept: StoredRecord[] = [];
      for (const { entry, record } of read.filter(({ entry }) => state.isCurrent(entry))) {
        const keepMs = record?.stored.type === TYPES.takenId ? record.stored.keepMs : undefined;
        // The dispatcher deletes a taken id that is due.
        if (keepMs === undefined) state.postpone(entry, Math.floor(nowMs));
        else
          kept.push({
            key: record!.key,
            value: encodeValue({ type: TYPES.takenId, dueMs: Math.ceil(nowMs) + keepMs }),
          });
      }
      const problem = kept.length === 0 ? null : log.append(kept);
      wake();
      if (problem !== null) return;
      start += read.length + corrupt.size;
    }
  }
}

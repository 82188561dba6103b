import type { Entry, HardState, LogWrite, RaftLog, Snapshot } from "@chronik/raft-core";
import { ELECTION_TIMEOUT_TICKS } from "./timing.ts";

/**
 * Notices that the writes to a log have stalled. On a full disk they wait for free space and report no error, and the
 * node still responds to heartbeats, so nothing else would show it.
 */
export class WatchedLog implements RaftLog {
  readonly #log: RaftLog;
  #pending = 0;
  /** Ticks and not time, so that a blocked event loop does not count. */
  #ticksWithoutProgress = 0;

  constructor(log: RaftLog) {
    this.#log = log;
  }

  /** Whether no pending write has finished for an election timeout. */
  get isStalled(): boolean {
    return this.#ticksWithoutProgress > ELECTION_TIMEOUT_TICKS;
  }

  tick(): void {
    if (this.#pending > 0) this.#ticksWithoutProgress++;
  }

  append(write: LogWrite, done: (error: Error | null) => void): void {
    this.#log.append(write, (error) => {
      this.#pending--;
      this.#ticksWithoutProgress = 0;
      done(error);
    });
    this.#pending++;
  }

  hardState(): HardState {
    return this.#log.hardState();
  }

  snapshot(): Snapshot | undefined {
    return this.#log.snapshot();
  }

  firstIndex(): number {
    return this.#log.firstIndex();
  }

  lastIndex(): number {
    return this.#log.lastIndex();
  }

  term(index: number): number | undefined {
    return this.#log.term(index);
  }

  entries(range: { from: number; to: number; bytesMax: number }): readonly Entry[] {
    return this.#log.entries(range);
  }
}

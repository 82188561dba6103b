import { requireArgument } from "./arguments.ts";
import { type Entry, type HardState, NO_NODE, type Snapshot } from "./entry.ts";
import type { Compaction, LogReader, LogWrite } from "./ports.ts";
import { checkWrite } from "./write-check.ts";

/**
 * The in-memory part of a log: everything since the last snapshot. A {@link RaftLog} adapter applies each write to its
 * mirror in `append` and serves all reads from it. On startup it replays the recovered data as writes.
 *
 * Invariants: entries are contiguous from `firstIndex()`; entries and their bytes are shared with the writer and never
 * modified.
 */
export class LogMirror implements LogReader {
  #hardState: HardState = Object.freeze({ term: 0, vote: NO_NODE, commit: 0 });
  #snapshot: Snapshot | undefined;
  #entries: Entry[] = [];
  /** The index and term before the first entry. */
  #baseIndex = 0;
  #baseTerm = 0;

  /** As {@link LogReader.hardState}. */
  hardState(): HardState {
    return this.#hardState;
  }

  snapshot(): Snapshot | undefined {
    return this.#snapshot;
  }

  firstIndex(): number {
    return this.#baseIndex + 1;
  }

  lastIndex(): number {
    return this.#baseIndex + this.#entries.length;
  }

  term(index: number): number | undefined {
    if (index === this.#baseIndex) return this.#baseTerm;
    return index < this.#baseIndex ? undefined : this.#entries[index - this.#baseIndex - 1]?.term;
  }

  entries(range: { from: number; to: number; bytesMax: number }): readonly Entry[] {
    requireArgument(Number.isInteger(range.from), "from must be an integer", range.from);
    requireArgument(Math.floor(range.to) === range.to, "to must be an integer", range.to);
    const start = range.from - this.#baseIndex - 1;
    const end = Math.min(range.to - this.#baseIndex - 1, this.#entries.length);
    if (start < 0 || start >= end) return [];
    let bytes = this.#entries[start]!.data.length;
    let stop = start + 1;
    while (stop < end) {
      bytes += this.#entries[stop]!.data.length;
      if (bytes > range.bytesMax) break;
      stop++;
    }
    return this.#entries.slice(start, stop);
  }

  /**
   * Applies a write immediately: compaction, then entries, then the hard state.
   *
   * @throws {RaftError} `RAFT_INVARIANT_BROKEN` if the write is invalid. Nothing is changed.
   */
  write(write: LogWrite): void {
    checkWrite(this, write);
    const { compaction, entries, hardState } = write;
    if (compaction !== undefined) this.#compact(compaction);
    const first = entries[0];
    // Setting a length, even the same, costs as much as writing the entry.
    if (first !== undefined && first.index <= this.lastIndex())
      this.#entries.length = first.index - this.#baseIndex - 1;
    for (const entry of entries) this.#entries.push(entry);
    if (hardState === undefined) return;
    this.#hardState = Object.freeze({ term: hardState.term, vote: hardState.vote, commit: hardState.commit });
  }

  /**
   * Returns the current state as one write to an empty mirror, with which a {@link RaftLog} adapter can start a new
   * file. Retained entries that the snapshot covers are omitted.
   */
  toWrite(): LogWrite {
    const hardState = this.#hardState;
    if (this.#snapshot === undefined) return { hardState, entries: [...this.#entries] };
    const entries = this.#entries.slice(this.#snapshot.index - this.#baseIndex);
    return { hardState, entries, compaction: { snapshot: this.#snapshot } };
  }

  #compact({ snapshot, keepFrom }: Compaction): void {
    this.#snapshot = snapshot;
    if (keepFrom === undefined) {
      this.#entries = [];
      this.#baseIndex = snapshot.index;
      this.#baseTerm = snapshot.term;
      return;
    }
    this.#baseTerm = this.term(keepFrom - 1)!;
    this.#entries.splice(0, keepFrom - 1 - this.#baseIndex);
    this.#baseIndex = keepFrom - 1;
  }
}

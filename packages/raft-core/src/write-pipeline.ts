import { invariant } from "./error.ts";

interface Outstanding {
  readonly seq: number;
  /** The last index that this write still covers. It decreases if the write's entries are truncated. */
  lastIndex: number;
}

/**
 * Tracks in-flight writes and the durable index.
 *
 * Writes are numbered from 1 and become durable in order. The durable index is the end of the prefix of the *current*
 * log that is on stable storage. An acknowledged write counts only for entries that are still in the log: a truncation
 * immediately removes them from every in-flight write. Entries that are overwritten and then restored therefore become
 * durable with the last write, not the first (the ABA race of etcd-io/raft #8), and no terms need to be compared.
 *
 * Invariants: `durableIndex` is at most the log's last index; after a truncation, the last indexes of outstanding
 * writes never decrease from oldest to newest; sequence numbers increase by one.
 */
export class WritePipeline {
  #issuedSeq = 0;
  #durableSeq = 0;
  #durableIndex: number;
  /** The write that carries, or will carry, the current term and vote. */
  #hardStateSeq = 0;
  readonly #outstanding: Outstanding[] = [];

  constructor(durableIndex: number) {
    this.#durableIndex = durableIndex;
  }

  /** The highest index up to which the current log is durable. */
  get durableIndex(): number {
    return this.#durableIndex;
  }

  get durableSeq(): number {
    return this.#durableSeq;
  }

  get issuedSeq(): number {
    return this.#issuedSeq;
  }

  get outstanding(): number {
    return this.#outstanding.length;
  }

  /** The write that must be durable for the current term and vote to be durable. */
  get hardStateSeq(): number {
    return this.#hardStateSeq;
  }

  /** Term or vote changed: the next write must carry them. */
  hardStateChanged(): void {
    this.#hardStateSeq = this.#issuedSeq + 1;
  }

  get hardStateDue(): boolean {
    return this.#hardStateSeq > this.#issuedSeq;
  }

  /** A write is handed to stable storage, after which the log ends at `lastIndex`. Returns its number. */
  issue(lastIndex: number): number {
    this.#issuedSeq++;
    this.#outstanding.push({ seq: this.#issuedSeq, lastIndex });
    return this.#issuedSeq;
  }

  /** Records that the log was truncated from `index`. */
  truncatedFrom(index: number): void {
    this.#durableIndex = Math.min(this.#durableIndex, index - 1);
    for (const write of this.#outstanding) write.lastIndex = Math.min(write.lastIndex, index - 1);
  }

  /** Stable storage has every write up to `seq`. */
  durable(seq: number): void {
    invariant(seq <= this.#issuedSeq, "only a write that was handed over becomes durable");
    if (seq <= this.#durableSeq) return;
    this.#durableSeq = seq;
    let done = 0;
    for (const write of this.#outstanding) {
      if (write.seq > seq) break;
      this.#durableIndex = Math.max(this.#durableIndex, write.lastIndex);
      done++;
    }
    this.#outstanding.splice(0, done);
  }
}

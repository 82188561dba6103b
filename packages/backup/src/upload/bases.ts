import type { Partition } from "@chronik/broker/internal";
import type { Chain } from "../bucket/chain.ts";
import type { CutLog } from "./cut-log.ts";

/** A base that has not grown for this long is given up, so that an outage of the store does not stop compaction. */
const STALLED_MS = 600_000;

/**
 * A new chain that replaces the backup of a compacted log once it has reached a cut. It may take many rounds.
 */
interface Base {
  /** The round of its oldest object. */
  readonly round: number;
  readonly leadingSinceEpoch: number | undefined;
  /** Null until the compaction pass that was running has ended. */
  chain: Chain | null;
  grownMs: number;
}

/** The bases that this node is uploading. Compaction of their logs is held meanwhile. */
export class Bases {
  readonly #bases = new Map<Partition, Base>();
  readonly #monotonicMs: () => number;

  constructor(monotonicMs: () => number) {
    this.#monotonicMs = monotonicMs;
  }

  /** The oldest round whose objects a base refers to. */
  floor(round: number): number {
    return [...this.#bases.values()].reduce((least, base) => Math.min(least, base.round), round);
  }

  has(partition: Partition): boolean {
    return this.#bases.has(partition);
  }

  /** Returns what has been uploaded of the log's base, or `first` if nothing has. Null while the log is compacted. */
  resume(log: CutLog, first: Chain, round: number, nowMs: number): Chain | null {
    const { partition } = log;
    const { leadingSinceEpoch, replica } = partition;
    const base = this.#bases.getOrInsertComputed(partition, () => ({
      round,
      leadingSinceEpoch,
      chain: null,
      grownMs: this.#monotonicMs(),
    }));
    partition.isCompactionHeld = true;
    if (replica.compacted.isRunning) return null;
    return base.chain === null ? first : log.validPart({ ...base.chain, leaderEpoch: log.leaderEpoch }, nowMs);
  }

  /** Call this once the objects of the chain are stored. */
  save(partition: Partition, chain: Chain): void {
    const base = this.#bases.get(partition);
    if (base === undefined) return;
    if (chain.endOffset !== base.chain?.endOffset) base.grownMs = this.#monotonicMs();
    base.chain = chain;
  }

  drop(partition: Partition): void {
    this.#bases.delete(partition);
    partition.isCompactionHeld = false;
  }

  /** Drops the bases that are stalled, whose leader has changed, or whose objects a sweep may have deleted. */
  dropInvalid(floor = 0): void {
    for (const [partition, { round, leadingSinceEpoch, grownMs }] of this.#bases) {
      const isStalled = this.#monotonicMs() - grownMs > STALLED_MS;
      const isLed = leadingSinceEpoch !== undefined && partition.leadingSinceEpoch === leadingSinceEpoch;
      if (isStalled || round < floor || !isLed) this.drop(partition);
    }
  }
}

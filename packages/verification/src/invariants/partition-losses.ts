import type { EpochStart } from "@chronik/wal";
import type { Loss } from "../history/index.ts";
import { epochAt, type LogShadow, type ShadowBatch } from "./log-shadow.ts";

/** The log with which a leader epoch began after a possible loss. */
export interface ElectedLog {
  readonly leaderEpoch: number;
  readonly startOffset: number;
  readonly endOffset: number;
  readonly epochs: readonly EpochStart[];
}

export interface Election extends ElectedLog, Loss {
  /** Index of the first metadata image that was seen to have it. */
  readonly appliedIndex: number;
  unnoticedUntilMs: number;
}

/**
 * Derives exactly which committed records a partition has lost. An offset and a leader epoch identify a record for
 * good, so a record is lost if the log that won a later election has no record of that epoch at its offset.
 */
export class PartitionLosses {
  /** Oldest first. */
  readonly elections: Election[] = [];
  /** The values of transactions that have lost their marker, and whose outcome a leader could not determine. */
  readonly undecidedValues = new Set<string>();
  /** Every batch that was ever committed, by base offset and leader epoch. */
  readonly #batches = new Map<string, ShadowBatch>();
  /** Like `#batches`, for every batch that a leader has had. */
  readonly #appendedAtMs = new Map<string, number>();
  /** The end of the committed records of each leader epoch. */
  readonly #endOffsets = new Map<number, number>();
  /** The leader epochs in which a value was committed at an offset, by both. */
  readonly #epochs = new Map<string, Set<number>>();

  /** Records the new batches of a leader's log. */
  appended({ batches }: LogShadow, nowMs: number): void {
    for (let index = batches.length - 1; index >= 0 && !this.#appendedAtMs.has(idOf(batches[index]!)); index--) {
      this.#appendedAtMs.set(idOf(batches[index]!), nowMs);
    }
  }

  /** Records that a replica's high watermark has covered these offsets. */
  committed(shadow: LogShadow, fromOffset: number, endOffset: number): void {
    for (const batch of shadow.batches.slice(shadow.indexAt(fromOffset), shadow.indexAt(endOffset))) {
      if (!this.#batches.has(idOf(batch))) this.#batches.set(idOf(batch), batch);
      const { leaderEpoch, lastOffset } = batch;
      this.#endOffsets.set(leaderEpoch, Math.max(lastOffset + 1, this.#endOffsets.get(leaderEpoch) ?? 0));
      for (const { offset, value } of batch.records) {
        const id = `${offset} ${clientText(value)}`;
        this.#epochs.getOrInsertComputed(id, () => new Set()).add(leaderEpoch);
      }
    }
  }

  elected(log: ElectedLog, appliedIndex: number, nowMs: number): void {
    // A log that has missed a loss differs from that offset on, wherever it ends (ADR 51).
    const lastEpoch = epochAt(log.epochs, log.endOffset - 1) ?? Number.POSITIVE_INFINITY;
    const missed = this.elections.filter(({ leaderEpoch }) => leaderEpoch > lastEpoch);
    const offset = Math.min(log.endOffset, ...missed.map((election) => election.offset));
    this.elections.push({ ...log, offset, appliedIndex, atMs: nowMs, unnoticedUntilMs: nowMs });
  }

  /** Returns whether the value was committed at the offset and then lost. It may have come back since. */
  isLost(offset: number, value: string): boolean {
    const epochs = this.#epochs.get(`${offset} ${value}`);
    return epochs !== undefined && [...epochs].every((epoch) => this.#lacks(offset, epoch));
  }

  /** Returns whether an election has rewound the groups to this offset or below, after a record there was committed. */
  isRewound(offset: number): boolean {
    return this.elections.some(
      (election) =>
        offset >= election.offset &&
        [...this.#endOffsets].some(([epoch, endOffset]) => epoch < election.leaderEpoch && offset < endOffset),
    );
  }

  /** Returns when a leader first had the batch. */
  appendedAtMs(batch: ShadowBatch): number {
    return this.#appendedAtMs.get(idOf(batch)) ?? 0;
  }

  /** Returns the lost markers of the batch's producer that followed the batch. */
  lostMarkersAfter({ producerId, baseOffset, leaderEpoch }: ShadowBatch): ShadowBatch[] {
    return [...this.#batches.values()].filter(
      (other) =>
        other.isControl &&
        other.producerId === producerId &&
        other.baseOffset > baseOffset &&
        other.leaderEpoch >= leaderEpoch &&
        this.#lacks(other.baseOffset, other.leaderEpoch),
    );
  }

  #lacks(offset: number, epoch: number): boolean {
    return this.elections.some(({ leaderEpoch, startOffset, endOffset, epochs }) => {
      if (leaderEpoch <= epoch || offset < startOffset) return false;
      return offset >= endOffset || epochAt(epochs, offset) !== epoch;
    });
  }
}

function idOf({ baseOffset, leaderEpoch }: ShadowBatch): string {
  return `${baseOffset} ${leaderEpoch}`;
}

/** Returns the value of a shadow's record as the clients' history has it: without its length and padding. */
export function clientText(value: string | null): string {
  return value?.slice(value.indexOf(":") + 1).split("|", 1)[0] ?? "";
}

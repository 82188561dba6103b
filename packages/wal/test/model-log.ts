import { crc32c } from "@chronik/crc32c";
import type { EpochStart, LogBatch } from "../src/log/types.ts";

/** The test oracle: a minimal model of what a log should hold. */
export class ModelLog {
  startOffset: number;
  batches: LogBatch[] = [];
  epochs: EpochStart[] = [];
  /** The batches being replaced, while the log still reads from them. */
  #replaced: { readonly baseOffset: number; readonly endOffset: number; readonly batches: readonly LogBatch[] } | null =
    null;
  #emptyEnd: number;

  constructor(startOffset: number) {
    this.startOffset = startOffset;
    this.#emptyEnd = startOffset;
  }

  get endOffset(): number {
    const last = this.batches.at(-1);
    return last ? last.lastOffset + 1 : this.#emptyEnd;
  }

  /** Returns what readers see: the old batches while a replacement waits for the journal. */
  read(awaitsReplacement: boolean): readonly LogBatch[] {
    if (!awaitsReplacement) this.#replaced = null;
    if (this.#replaced === null) return this.batches;
    const { baseOffset, endOffset, batches } = this.#replaced;
    const end = Math.min(endOffset, this.endOffset);
    return [
      ...this.batches.filter((batch) => batch.lastOffset < baseOffset),
      ...batches.filter((batch) => batch.lastOffset < end && batch.lastOffset >= this.startOffset),
      ...this.batches.filter((batch) => batch.baseOffset >= endOffset),
    ];
  }

  /** Replaces the batches that have the same offsets. */
  replace(batches: readonly LogBatch[]): void {
    const { baseOffset } = batches[0]!;
    const endOffset = batches.at(-1)!.lastOffset + 1;
    const inside = (batch: LogBatch) => batch.baseOffset >= baseOffset && batch.lastOffset < endOffset;
    this.#replaced = { baseOffset, endOffset, batches: this.batches.filter(inside) };
    this.batches = [
      ...this.batches.filter((batch) => batch.lastOffset < baseOffset),
      // Batches below the log start are in the segments but cannot be read.
      ...batches.filter((batch) => batch.lastOffset >= this.startOffset),
      ...this.batches.filter((batch) => batch.baseOffset >= endOffset),
    ];
  }

  append(batches: readonly LogBatch[]): void {
    for (const batch of batches) {
      if (batch.leaderEpoch > (this.epochs.at(-1)?.epoch ?? -1)) {
        this.epochs.push({ epoch: batch.leaderEpoch, startOffset: batch.baseOffset });
      }
      this.batches.push(batch);
    }
  }

  truncateTo(offset: number): void {
    const first = this.batches.find((batch) => batch.lastOffset >= offset);
    if (!first) return;
    const end = first.baseOffset;
    this.batches = this.batches.filter((batch) => batch.baseOffset < end);
    this.#emptyEnd = end;
    this.startOffset = Math.min(this.startOffset, end);
    this.epochs = this.epochs.filter((entry) => entry.startOffset < end);
  }

  resetTo(offset: number): void {
    this.batches = [];
    this.epochs = [];
    this.startOffset = offset;
    this.#emptyEnd = offset;
  }

  deleteBefore(offset: number): void {
    if (offset <= this.startOffset) return;
    this.startOffset = offset;
    this.#emptyEnd = Math.max(this.#emptyEnd, this.endOffset);
    this.batches = this.batches.filter((batch) => batch.lastOffset >= offset);
    const current = this.epochs.filter((entry) => entry.startOffset <= offset).at(-1);
    this.epochs = this.epochs.filter((entry) => entry.startOffset > offset);
    if (current) this.epochs.unshift({ epoch: current.epoch, startOffset: offset });
  }

  endOffsetForEpoch(epoch: number): { epoch: number; endOffset: number } | undefined {
    const entry = this.epochs.filter((other) => other.epoch <= epoch).at(-1);
    if (!entry) return undefined;
    const next = this.epochs.find((other) => other.epoch > entry.epoch);
    return { epoch: entry.epoch, endOffset: next?.startOffset ?? this.endOffset };
  }

  /** Returns a string that captures all observable state. */
  digest(): string {
    return digestOf(this.startOffset, this.endOffset, this.epochs, this.batches);
  }
}

export function digestOf(
  startOffset: number,
  endOffset: number,
  epochs: readonly EpochStart[],
  batches: readonly { readonly bytes: Uint8Array }[],
): string {
  const starts = epochs.map(({ epoch, startOffset: start }) => `${epoch}@${start}`).join(",");
  const contents = batches.map(({ bytes }) => `${bytes[7]}:${bytes.length}:${crc32c(bytes).toString(16)}`).join(",");
  return `[${startOffset},${endOffset}) epochs ${starts} batches ${contents}`;
}

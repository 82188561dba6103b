import { readBatches } from "@chronik/kafka-protocol";

const FIRST_READ_BYTES = 1024 * 1024;
const READ_BYTES_MIN = 16 * 1024;
/** Allows for records that are larger than the previous ones. */
const MARGIN = 1.1;

/**
 * Estimates how many bytes hold a number of records, from the partition's previous read. A fetch usually allows far
 * more bytes than its records need, and what is read but not acquired is discarded.
 */
export class ReadSize {
  #bytesPerOffset = 0;
  #batchBytesMax = FIRST_READ_BYTES;

  /** Includes one more batch, because the records rarely begin and end at batch boundaries. */
  bytesFor(offsetCount: number): number {
    return Math.max(READ_BYTES_MIN, Math.ceil(offsetCount * this.#bytesPerOffset * MARGIN) + this.#batchBytesMax);
  }

  observe(batches: Uint8Array): void {
    if (batches.length === 0) return;
    let offsetCount = 0;
    this.#batchBytesMax = 0;
    for (const { header } of readBatches(batches)) {
      offsetCount += header.lastOffsetDelta + 1;
      this.#batchBytesMax = Math.max(this.#batchBytesMax, header.sizeBytes);
    }
    this.#bytesPerOffset = batches.length / Math.max(1, offsetCount);
  }
}

import type { BufferOwner, Buffers } from "@chronik/wal";

/**
 * Owns the buffers of one fetch, which reads one partition at a time. It keeps only those that hold records of the
 * response, so that its memory stays close to what the response is charged for.
 */
export class FetchMemory {
  /** Holds what the current partition's reads allocate. */
  readonly reading: BufferOwner;
  readonly #response: BufferOwner;
  readonly #buffers: Buffers;

  constructor(buffers: Buffers) {
    this.#buffers = buffers;
    this.reading = buffers.owner();
    this.#response = buffers.owner();
  }

  /** Ends the reads of a partition, none of which may be in flight. Returns the records to send. */
  keep(records: Uint8Array): Uint8Array {
    let kept = records;
    // A read allocates for its limit, but may stop long before it, for example at an open transaction.
    if (this.#buffers.isReused(records) && 2 * records.length < records.buffer.byteLength) {
      kept = this.#response.allocate(records.length);
      kept.set(records);
    } else this.#response.borrow(records);
    this.reading.release();
    return kept;
  }

  /** Whether the buffer of these records may move to another thread, because nothing else uses it. */
  mayTransfer(records: Uint8Array): boolean {
    return this.#response.holdsAlone(records);
  }

  /** Releases the records, once they have been written or dropped. */
  release(): void {
    this.#response.release();
  }
}

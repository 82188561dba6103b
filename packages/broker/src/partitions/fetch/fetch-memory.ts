import type { BufferOwner, Buffers } from "@chronik/wal";

/**
 * Owns the buffers of one fetch, which reads one partition at a time. It keeps only those that hold records of the
 * response, so that its memory stays close to what the response is charged for.
 */
export class FetchMemory {
  /** Holds what the current partition's reads allocate. */
  readonly reading: BufferOwner;
  readonly #response: BufferOwner;

  constructor(buffers: Buffers) {
    this.reading = buffers.owner();
    this.#response = buffers.owner();
  }

  /** Ends the reads of a partition, none of which may be in flight. */
  keep(records: Uint8Array): void {
    this.#response.borrow(records);
    this.reading.release();
  }

  /** Releases the records, once they have been written or dropped. */
  release(): void {
    this.#response.release();
  }
}

import { nodeClock } from "@chronik/common";
import { ClientError, timedOut } from "../client-error.ts";
import { type ProducedRecord, sizeOf } from "./produced-batch.ts";

export interface RecordPosition {
  readonly partition: number;
  /** -1 if the broker confirmed a retry without repeating the offset. */
  readonly offset: number;
  /** Whether the broker reported that the record had no effect, such as a duplicate of a scheduled job. */
  readonly isIgnored: boolean;
  /**
   * For a record with a deduplication id, the job that it has added or that holds the id, if the broker reported it.
   */
  readonly jobId?: string;
}

/** A partition's queue, or the lookup of the partitions. */
export interface RecordHolder {
  /** The records that are in no batch yet, oldest first. The buffer removes those that expire. */
  readonly waiting: Set<BufferedRecord>;
  /** The last retriable failure since the last success, which explains a timeout. */
  lastFailure: ClientError | null;
}

/** A record whose caller waits for the outcome. */
export interface BufferedRecord {
  readonly record: ProducedRecord;
  readonly bytes: number;
  /** On the monotonic clock. */
  readonly expiresAtMs: number;
  holder: RecordHolder;
  readonly resolve: (position: RecordPosition) => void;
  readonly reject: (error: unknown) => void;
}

class BufferFullError extends ClientError {}

/** Whether a record was rejected because too many others were waiting. It has not been written. */
export function isBufferFull(error: unknown): boolean {
  return error instanceof BufferFullError;
}

/** Limits the size of the records that a sender holds, and how long it holds each. One timer serves all records. */
export class SendBuffer {
  readonly #topic: string;
  readonly #bytesMax: number;
  readonly #deadlineMs: number;
  /** In the order of their deadlines. */
  readonly #entries = new Set<BufferedRecord>();
  #bytes = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(topic: string, bytesMax: number, deadlineMs: number) {
    this.#topic = topic;
    this.#bytesMax = bytesMax;
    this.#deadlineMs = deadlineMs;
  }

  /**
   * Adds a record. An empty buffer accepts a record of any size.
   *
   * @throws ClientError if the buffer is full.
   */
  add(record: ProducedRecord, caller: Pick<BufferedRecord, "holder" | "resolve" | "reject">): BufferedRecord {
    const bytes = sizeOf(record);
    if (this.#entries.size === 0) this.#timer = setTimeout(() => this.#expire(), this.#deadlineMs);
    else if (this.#bytes + bytes > this.#bytesMax) {
      const waiting = `${this.#bytes} of ${this.#bytesMax} bytes are waiting for the cluster`;
      throw new BufferFullError("NOT_NOW", `the send buffer for topic ${this.#topic} is full: ${waiting}`);
    }
    const { holder, resolve, reject } = caller;
    const entry = { record, bytes, expiresAtMs: nodeClock.monotonicMs() + this.#deadlineMs, holder, resolve, reject };
    this.#entries.add(entry);
    this.#bytes += bytes;
    return entry;
  }

  /** Whether the caller still waits for the record. */
  has(entry: BufferedRecord): boolean {
    return this.#entries.has(entry);
  }

  resolve(entry: BufferedRecord, position: RecordPosition): void {
    if (this.#remove(entry)) entry.resolve(position);
  }

  reject(entry: BufferedRecord, error: unknown): void {
    if (this.#remove(entry)) entry.reject(error);
  }

  #remove(entry: BufferedRecord): boolean {
    if (!this.#entries.delete(entry)) return false;
    entry.holder.waiting.delete(entry);
    this.#bytes -= entry.bytes;
    if (this.#entries.size === 0) clearTimeout(this.#timer);
    return true;
  }

  #expire(): void {
    const nowMs = nodeClock.monotonicMs();
    for (const entry of this.#entries) {
      if (entry.expiresAtMs > nowMs) {
        this.#timer = setTimeout(() => this.#expire(), Math.ceil(entry.expiresAtMs - nowMs));
        return;
      }
      const what = `a write to topic ${this.#topic} was not acknowledged`;
      this.reject(entry, timedOut(what, this.#deadlineMs, entry.holder.lastFailure));
    }
  }
}

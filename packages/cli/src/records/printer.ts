import { type ConsumedRecord, keyOf } from "@chronik/client";
import { escapeLines } from "@chronik/common";
import type { NonBlockingOutput } from "./non-blocking-output.ts";
import type { RecordFormat } from "./record-format.ts";

export interface PrinterOptions {
  readonly format: RecordFormat;
  readonly recordsMax: number;
  /** If true, control characters in keys and values are escaped. Pipes and files get the exact bytes. */
  readonly isTerminal?: boolean;
}

/** Bytes to accumulate per write. */
const WRITE_BYTES = 256 * 1024;

/** Prints records and tracks the printed position of each partition. */
export class Printer {
  readonly #output: NonBlockingOutput;
  readonly #options: PrinterOptions;
  /** The offset after the last printed record, by `keyOf`. */
  readonly printed = new Map<string, number>();
  #count = 0;

  constructor(output: NonBlockingOutput, options: PrinterOptions) {
    this.#output = output;
    this.#options = options;
  }

  get count(): number {
    return this.#count;
  }

  /** Number of records that may still be printed. */
  get remaining(): number {
    return this.#options.recordsMax - this.#count;
  }

  /** Whether the record limit has been reached. */
  get isFull(): boolean {
    return this.#count >= this.#options.recordsMax;
  }

  /**
   * Prints records up to the limit.
   *
   * @throws OutputClosed if the reader has closed the pipe.
   */
  async print(records: readonly ConsumedRecord[]): Promise<void> {
    const wanted = records.slice(0, this.remaining);
    let pending: ConsumedRecord[] = [];
    let lines: Uint8Array[] = [];
    let bytes = 0;
    for (const record of wanted) {
      const line = this.#render(record);
      pending.push(record);
      lines.push(line);
      bytes += line.length;
      if (bytes < WRITE_BYTES && record !== wanted.at(-1)) continue;
      await this.#output.write(Buffer.concat(lines));
      for (const { topic, partition, offset } of pending) this.printed.set(keyOf({ topic, partition }), offset + 1);
      this.#count += pending.length;
      pending = [];
      lines = [];
      bytes = 0;
    }
  }

  #render(record: ConsumedRecord): Uint8Array {
    const bytes = this.#options.format(record);
    return this.#options.isTerminal ? Buffer.from(escapeLines(bytes.toString())) : bytes;
  }
}

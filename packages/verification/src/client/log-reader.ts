import type { FinalLog } from "../history/evidence.ts";
import type { PolledRecord } from "../history/operation.ts";
import { Reader, type ReaderOptions } from "./consumer.ts";
import { awaitOffset, EARLIEST, LATEST } from "./list-offset.ts";

export interface LogReaderOptions extends ReaderOptions {
  readonly partitions: number;
  /**
   * Called once with all partitions, each read up to the high watermark that its leader had after `start` (the last
   * stable offset with `readCommitted`).
   */
  readonly onDone: (logs: readonly FinalLog[]) => void;
}

/** Reads a whole topic for the checks at the end of a run. */
export class LogReader extends Reader<LogReaderOptions> {
  readonly #records = Array.from({ length: this.options.partitions }, (): PolledRecord[] => []);
  readonly #startOffsets = new Map<number, number>();
  readonly #endOffsets = new Map<number, number>();

  start(): void {
    const { topic, partitions, readCommitted } = this.options;
    this.running = true;
    this.cluster.follow(topic);
    for (let partition = 0; partition < partitions; partition++) {
      awaitOffset(this.cluster, { topic, partition, readCommitted, timestamp: LATEST }, ({ offset }) => {
        this.#endOffsets.set(partition, offset);
        this.#checkDone();
      });
      awaitOffset(this.cluster, { topic, partition, readCommitted, timestamp: EARLIEST }, ({ offset }) => {
        this.#startOffsets.set(partition, offset);
        this.fetcher.assign(partition, offset);
        this.#checkDone();
      });
    }
  }

  protected override onRecords(partition: number, records: readonly PolledRecord[]): void {
    this.#records[partition]!.push(...records);
    this.#checkDone();
  }

  /** Finishes once every partition has been read to its end offset. */
  #checkDone(): void {
    const { topic, onDone } = this.options;
    const isDone = (partition: number) => {
      const endOffset = this.#endOffsets.get(partition);
      return endOffset !== undefined && (this.fetcher.position(partition) ?? -1) >= endOffset;
    };
    if (!this.running || !this.#records.every((_, partition) => isDone(partition))) return;
    this.stop();
    onDone(
      this.#records.map((records, partition) => {
        const endOffset = this.#endOffsets.get(partition)!;
        const startOffset = this.#startOffsets.get(partition)!;
        return {
          topic,
          partition,
          startOffset,
          endOffset,
          records: records.filter(({ offset }) => offset < endOffset),
        };
      }),
    );
  }
}

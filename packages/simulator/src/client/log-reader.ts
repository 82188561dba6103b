import type { FinalLog } from "../history/evidence.ts";
import type { PolledRecord } from "../history/operation.ts";
import { ClusterClient } from "./cluster-client.ts";
import { Fetcher, type FetchOptions } from "./fetcher.ts";
import { awaitOffset, EARLIEST, LATEST } from "./list-offset.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";

export interface LogReaderOptions extends ClientOptions, FetchOptions {
  readonly topic: string;
  readonly partitions: number;
  /**
   * Called once with all partitions, each read up to the high watermark that its leader had after `start` (the last
   * stable offset with `readCommitted`).
   */
  readonly onDone: (logs: readonly FinalLog[]) => void;
}

/** Reads a whole topic for the checks at the end of a run. */
export class LogReader implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: LogReaderOptions;
  readonly #cluster: ClusterClient;
  readonly #fetcher: Fetcher;
  readonly #records: PolledRecord[][];
  readonly #startOffsets = new Map<number, number>();
  readonly #endOffsets = new Map<number, number>();
  #running = false;

  constructor(options: LogReaderOptions) {
    const { id, history, topic, partitions } = options;
    this.id = id;
    this.#options = options;
    this.#cluster = new ClusterClient(options);
    this.#records = Array.from({ length: partitions }, () => []);
    this.#fetcher = new Fetcher({
      ...options,
      cluster: this.#cluster,
      history,
      topic,
      group: null,
      onRecords: (partition, records) => {
        this.#records[partition]!.push(...records);
        this.#checkDone();
      },
    });
  }

  get idle(): boolean {
    return !this.#running;
  }

  start(): void {
    const { topic, partitions, readCommitted } = this.#options;
    this.#running = true;
    this.#cluster.follow(topic);
    for (let partition = 0; partition < partitions; partition++) {
      awaitOffset(this.#cluster, { topic, partition, readCommitted, timestamp: LATEST }, ({ offset }) => {
        this.#endOffsets.set(partition, offset);
        this.#checkDone();
      });
      awaitOffset(this.#cluster, { topic, partition, readCommitted, timestamp: EARLIEST }, ({ offset }) => {
        this.#startOffsets.set(partition, offset);
        this.#fetcher.assign(partition, offset);
        this.#checkDone();
      });
    }
  }

  stop(): void {
    if (!this.#running) return;
    this.kill();
    this.onIdle();
  }

  kill(): void {
    this.#running = false;
    this.#fetcher.stop();
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }

  /** Finishes once every partition has been read to its end offset. */
  #checkDone(): void {
    const { topic, onDone } = this.#options;
    const isDone = (partition: number) => {
      const endOffset = this.#endOffsets.get(partition);
      return endOffset !== undefined && (this.#fetcher.position(partition) ?? -1) >= endOffset;
    };
    if (!this.#running || !this.#records.every((_, partition) => isDone(partition))) return;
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

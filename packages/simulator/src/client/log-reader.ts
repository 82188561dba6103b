import { errorCodes, listOffsets } from "@chronik/kafka-protocol";
import type { FinalLog } from "../history/evidence.ts";
import type { PolledRecord } from "../history/operation.ts";
import { ClusterClient } from "./cluster-client.ts";
import { Fetcher, type FetchOptions } from "./fetcher.ts";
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
    const { topic, partitions } = this.#options;
    this.#running = true;
    this.#cluster.follow(topic);
    for (let partition = 0; partition < partitions; partition++) {
      this.#listOffset(partition, "end");
      this.#listOffset(partition, "start");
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

  #listOffset(partition: number, which: "start" | "end"): void {
    const { topic, readCommitted } = this.#options;
    const leader = this.#cluster.metadata.leader(topic, partition);
    const again = () => {
      this.#cluster.refresh();
      this.#cluster.lifecycle.after(this.#cluster.retryBackoffMs, () => this.#listOffset(partition, which));
    };
    if (leader === undefined) return again();
    const timestamp = which === "end" ? -1 : -2;
    this.#cluster.send(leader.nodeId, {
      api: listOffsets,
      body: (version) => ({
        replicaId: -1,
        ...(version >= 2 && { isolationLevel: readCommitted === true ? 1 : 0 }),
        topics: [
          { name: topic, partitions: [{ partitionIndex: partition, currentLeaderEpoch: leader.epoch, timestamp }] },
        ],
      }),
      done: (response) => {
        const found = response.kind === "responded" ? response.body.topics[0]?.partitions[0] : undefined;
        if (found?.errorCode !== errorCodes.NONE || found.offset < 0) return again();
        const offsets = which === "end" ? this.#endOffsets : this.#startOffsets;
        offsets.set(partition, found.offset);
        if (which === "start") this.#fetcher.assign(partition, found.offset);
        this.#checkDone();
      },
    });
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

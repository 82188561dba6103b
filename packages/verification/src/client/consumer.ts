import type { PolledRecord } from "../history/operation.ts";
import { ClientProcess } from "./client-process.ts";
import { Fetcher, type FetchOptions } from "./fetcher.ts";
import type { ClientOptions } from "./ports.ts";

export interface ReaderOptions extends ClientOptions, FetchOptions {
  readonly topic: string;
  readonly group?: string;
}

/** A client that reads partitions of one topic. */
export abstract class Reader<Options extends ReaderOptions> extends ClientProcess<Options> {
  protected readonly fetcher = new Fetcher({
    ...this.options,
    cluster: this.cluster,
    group: this.options.group ?? null,
    onRecords: (partition, records) => this.onRecords?.(partition, records),
  });

  /** Returns the next offset to read, or undefined if it is not known yet or the partition is not assigned. */
  position(partition: number): number | undefined {
    return this.fetcher.position(partition);
  }

  override kill(): void {
    this.fetcher.revokeAll();
    super.kill();
  }

  protected onRecords?(partition: number, records: readonly PolledRecord[]): void;
}

export interface ConsumerOptions extends ReaderOptions {
  /** Partition count of the topic. All partitions are read. */
  readonly partitions: number;
  /** Start offset in each partition. Default: the beginning of the log. */
  readonly from?: number;
}

/** A consumer that assigns itself all partitions of a topic and reads them until it stops. */
export class Consumer extends Reader<ConsumerOptions> {
  start(): void {
    const { topic, partitions, from } = this.options;
    this.running = true;
    this.cluster.follow(topic);
    for (let partition = 0; partition < partitions; partition++) this.fetcher.assign(partition, from ?? null);
  }
}

import {
  ClientError,
  type Cluster,
  type ConsumedRecord,
  type Delivery,
  describeClamps,
  findGroup,
  findOffsets,
  findTargets,
  type GroupState,
  isRetriableError,
  keyOf,
  LATEST,
  type OffsetSpec,
  resetOffsets,
  ShareConsumer,
  type TopicPartition,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { findShareGroup } from "../groups/find-share-group.ts";
import type { Interruption } from "../interruption.ts";
import { note } from "../note.ts";
import type { Printer } from "./printer.ts";

export interface ShareReaderOptions {
  readonly cluster: Cluster;
  readonly group: string;
  readonly partitions: readonly TopicPartition[];
  /** Where the group starts if it does not exist yet. */
  readonly from: OffsetSpec;
  readonly follows: boolean;
  readonly printer: Pick<Printer, "count" | "isFull" | "remaining">;
  readonly print: (records: readonly ConsumedRecord[]) => Promise<unknown>;
  readonly interruption: Interruption;
}

const RECORDS_MAX = 500;
/** Interval between checks for a signal and for the end of the log. */
const CHECK_MS = 200;
/** A partition without a start offset counts as finished after this time without records. */
const IDLE_MS = 2000;
/** Time without records after which the reader reports what it is waiting for. */
const NOTICE_MS = 3000;

/** Prints records as a member of a share group. Accepts those that were printed, and releases the others. */
export class ShareReader {
  readonly #options: ShareReaderOptions;
  #pending: Delivery[] = [];
  #failure: Error | null = null;
  /** The time of the last assignment or delivery. Null before the first assignment. */
  #activeAtMs: number | null = null;
  #isClosing = false;
  #wake = () => {};

  constructor(options: ShareReaderOptions) {
    this.#options = options;
  }

  async run(): Promise<void> {
    const { cluster, group, partitions, printer, interruption } = this.#options;
    if (!(await findShareGroup(cluster, group)).exists) await interruption.race(this.#createGroup());
    if (interruption.signal !== null) return;
    const ends = await findOffsets(cluster, partitions, LATEST);
    const consumer = new ShareConsumer(cluster, {
      group,
      topics: [...new Set(partitions.map(({ topic }) => topic))],
      capacity: Math.min(RECORDS_MAX, printer.remaining),
      onDelivery: (delivery) => this.#onDelivery(delivery),
      onError: (error) => {
        if (isRetriableError(error)) note(`${error.message}; retrying`);
        else this.#failure ??= error;
      },
      onAssignment: (count) => {
        if (count > 0) this.#activeAtMs = nodeClock.monotonicMs();
      },
    });
    try {
      await this.#read(consumer, ends);
    } finally {
      this.#isClosing = true;
      for (const delivery of this.#pending) release(delivery);
      await consumer.close();
    }
  }

  async #createGroup(): Promise<void> {
    const { cluster, group, partitions, from } = this.#options;
    const offsets = await findTargets(cluster, partitions, from);
    for (const sentence of describeClamps(from, offsets)) note(sentence);
    await resetOffsets(cluster, group, offsets, "share").catch((error) => {
      // Another member that started at the same time has created the group.
      if (!(error instanceof ClientError) || error.kafkaCode !== errorCodes.NON_EMPTY_GROUP) throw error;
    });
  }

  #onDelivery(delivery: Delivery): void {
    if (this.#isClosing) return release(delivery);
    this.#activeAtMs = nodeClock.monotonicMs();
    this.#pending.push(delivery);
    this.#wake();
  }

  async #read(consumer: ShareConsumer, ends: ReadonlyMap<string, number>): Promise<void> {
    const { follows, printer, interruption } = this.#options;
    let checkedAtMs = Number.NEGATIVE_INFINITY;
    let noticeAtMs = nodeClock.monotonicMs() + NOTICE_MS;
    while (!printer.isFull && interruption.signal === null) {
      if (this.#failure !== null) throw this.#failure;
      if (this.#pending.length > 0) {
        await this.#printPending(consumer);
        noticeAtMs = Math.max(noticeAtMs, nodeClock.monotonicMs() + NOTICE_MS);
      } else if (nodeClock.monotonicMs() >= noticeAtMs) {
        noticeAtMs = Number.POSITIVE_INFINITY;
        await interruption.race(this.#explainWait(ends));
      } else await this.#untilDelivery();
      if (follows || this.#pending.length > 0 || nodeClock.monotonicMs() - checkedAtMs < CHECK_MS) continue;
      if (await interruption.race(this.#hasReached(ends))) return;
      checkedAtMs = nodeClock.monotonicMs();
    }
  }

  /** Resolves after {@link CHECK_MS} at the latest. */
  #untilDelivery(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, CHECK_MS);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async #printPending(consumer: ShareConsumer): Promise<void> {
    const { printer, print } = this.#options;
    const before = printer.count;
    await print(this.#pending.map(({ record }) => record));
    // Acquiring more than will be printed would use up deliveries of those records.
    consumer.capacity = Math.min(RECORDS_MAX, printer.remaining);
    const printed = this.#pending.splice(0, printer.count - before);
    await Promise.all(printed.map((delivery) => delivery.acknowledge("accept"))).catch((error: Error) => {
      note(`${error.message}; some printed records may be delivered again`);
    });
  }

  /** Whether the group, with all its members, has finished the records before these offsets. */
  async #hasReached(ends: ReadonlyMap<string, number>): Promise<boolean> {
    return this.#unfinished(await findGroup(this.#options.cluster, this.#options.group), ends).length === 0;
  }

  async #explainWait(ends: ReadonlyMap<string, number>): Promise<void> {
    const { cluster, group } = this.#options;
    // The notice must not end a reader that is waiting for the cluster to return.
    const found = await findGroup(cluster, group).catch((error: Error) => note(error.message));
    if (!found) return;
    const { length } = this.#unfinished(found, ends);
    if (length === 0) return;
    const reason =
      found.members.length > 1
        ? "the group has other members, and one that was killed keeps its partitions until its session times out"
        : "they may be waiting for a retry or for the dead-letter topic";
    note(`waiting for records of group ${group} in ${length} of ${ends.size} partitions; ${reason}`);
  }

  /** Returns the keys of the partitions that have unfinished records before these offsets. */
  #unfinished({ committed }: GroupState, ends: ReadonlyMap<string, number>): string[] {
    const offsets = new Map(committed.map((each) => [keyOf(each), each]));
    const isIdle = this.#activeAtMs !== null && nodeClock.monotonicMs() - this.#activeAtMs >= IDLE_MS;
    return [...ends.keys()].filter((key) => {
      const { offset = null, lag } = offsets.get(key) ?? {};
      // Kafka stores a start offset only with the first acknowledgement.
      return offset === null ? !isIdle : lag !== 0 && offset < ends.get(key)!;
    });
  }
}

/** If the release fails, the broker releases the record when the session ends. */
function release(delivery: Delivery): void {
  delivery.acknowledge("release").catch(() => {});
}

/**
 * Detects a consumer that skips records only because the input began during its startup: its first fetch of a partition
 * is at a latest offset that it has looked up. A lookup alone, such as a query of the lag, skips nothing.
 */
import { LATEST } from "@chronik/client";
import * as kafka from "@chronik/kafka-protocol";
import type { JournalEntry } from "./journal.ts";
import { Exchange, ProcessDecoder } from "./report/activity.ts";
import type { Settings } from "./settings.ts";

/** Ends the attempt. */
export class LateConsumer extends Error {}

type Frame = Extract<JournalEntry, { kind: "request" | "response" }>;

/** What one incarnation of a process does with one partition. A fetch request does not name its group. */
interface Reading {
  /** The groups that have been assigned the partition, and have not fetched it since. */
  readonly starting: Set<string>;
  readonly running: Set<string>;
  /** The results of ListOffsets at which no fetch has begun. */
  readonly lookups: { readonly offset: number; readonly skipsInput: boolean }[];
}

interface Incarnation {
  readonly decoder: ProcessDecoder;
  readonly readings: Map<string, Reading>;
}

/** The responses that name topic ids or assign partitions. */
const ASSIGNING: ReadonlySet<number> = new Set([
  kafka.metadata.key,
  kafka.syncGroup.key,
  kafka.consumerGroupHeartbeat.key,
]);

export class LateConsumerDetector {
  /** When a late consumer last began to fetch. */
  lateAtMs: number | undefined;
  /** Set when the input begins. Postponing it does not help a consumer that has started before. */
  hasInputBegun = false;
  readonly #instances: Settings["instances"];
  readonly #topicNames = new Map<string, string>();
  readonly #incarnations = new Map<string, Incarnation>();
  /** The offset at which a group has last started or committed, by group and partition. */
  readonly #positions = new Map<string, number>();
  #hasFaults = false;

  constructor({ instances }: Settings) {
    this.#instances = instances;
  }

  observe(entry: JournalEntry): void {
    if (entry.kind === "fault") this.#hasFaults = true;
    if (entry.kind === "start") {
      this.#incarnations.set(entry.process, { decoder: new ProcessDecoder(this.#topicNames), readings: new Map() });
    }
    if (entry.kind !== "request" && entry.kind !== "response") return;
    try {
      this.#decode(entry);
    } catch {
      // A process may send a malformed frame. The broker rejects it, and the report shows it.
    }
  }

  #decode(entry: Frame): void {
    const { decoder } = this.#incarnations.get(entry.process)!;
    const request = entry.kind === "request" ? entry.frame : entry.request;
    const apiKey = (request[0]! << 8) | request[1]!;
    if (entry.kind === "response") {
      if (apiKey === kafka.listOffsets.key) this.#onLookup(entry, new Exchange(request, entry));
      for (const event of ASSIGNING.has(apiKey) ? decoder.received(entry) : []) {
        if (event.kind === "assignment") this.#onAssignment(entry, event.group, event.partitions);
      }
    } else if (apiKey === kafka.fetch.key) {
      for (const { partition, offset } of decoder.fetchOffsets(new Exchange(request, undefined))) {
        this.#onFetch(entry, partition, offset);
      }
    } else if (apiKey === kafka.offsetCommit.key || apiKey === kafka.txnOffsetCommit.key) {
      for (const event of decoder.sent(entry, undefined)) {
        if (event.kind === "commit") this.#onCommit(entry, event.group, event.partition, event.offset);
      }
    }
  }

  #onAssignment(entry: Frame, group: string, partitions: readonly string[]): void {
    for (const { starting, running } of this.#incarnations.get(entry.process)!.readings.values()) {
      starting.delete(group);
      running.delete(group);
    }
    for (const partition of partitions) this.#readingOf(entry, partition).starting.add(group);
  }

  #onLookup(entry: Frame, exchange: Exchange): void {
    const wanted = exchange.request(kafka.listOffsets).topics;
    for (const { name, partitions } of exchange.response(kafka.listOffsets)!.topics) {
      const queries = wanted.find((topic) => topic.name === name)?.partitions;
      for (const { partitionIndex, offset } of partitions.filter(({ errorCode }) => errorCode === 0)) {
        const isLatest = queries?.find((each) => each.partitionIndex === partitionIndex)?.timestamp === LATEST;
        const { lookups } = this.#readingOf(entry, `${name}-${partitionIndex}`);
        lookups.push({ offset, skipsInput: isLatest && this.hasInputBegun });
      }
    }
  }

  #onCommit(entry: Frame, group: string, partition: string, offset: number): void {
    const key = `${group} ${partition}`;
    // A consumer may commit the offset that it has looked up, before it fetches anything.
    const isLookedUp = this.#readingOf(entry, partition).lookups.some((lookup) => lookup.offset === offset);
    if (this.#positions.has(key) || !isLookedUp) this.#positions.set(key, offset);
  }

  #onFetch(entry: Frame, partition: string, offset: number): void {
    const { starting, running, lookups } = this.#readingOf(entry, partition);
    const index = lookups.findIndex((lookup) => lookup.offset === offset);
    // While another group reads the partition, only the offset tells a first fetch from one of that group.
    if (running.size > 0 && (starting.size === 0 || index < 0)) return;
    // The instances of a process that uses no group count as one.
    const [group = `process ${this.#instances.find(({ name }) => name === entry.process)!.process}`] = starting;
    starting.delete(group);
    running.add(group);
    const [lookup] = index < 0 ? [] : lookups.splice(index, 1);
    const key = `${group} ${partition}`;
    const position = this.#positions.get(key);
    this.#positions.set(key, offset);
    // A group that had a position, and returns to the latest offset after a fault, loses records in production too.
    // Without a fault, the cause is a rebalance, because another instance is still starting.
    if (this.#hasFaults && position !== undefined) return;
    if (lookup?.skipsInput && offset > (position ?? 0)) this.lateAtMs = entry.atMs;
  }

  #readingOf({ process }: Frame, partition: string): Reading {
    const { readings } = this.#incarnations.get(process)!;
    return readings.getOrInsertComputed(partition, () => ({ starting: new Set(), running: new Set(), lookups: [] }));
  }
}

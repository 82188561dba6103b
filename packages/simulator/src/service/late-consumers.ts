/**
 * Detects a consumer that starts at the latest offset after the input has begun. It would skip records only because the
 * simulator wrote them during its startup, so the run starts again with later input.
 */
import { LATEST } from "@chronik/client";
import * as kafka from "@chronik/kafka-protocol";
import type { JournalEntry } from "./journal.ts";
import type { Settings } from "./settings.ts";

/** Ends the attempt. */
export class LateConsumer extends Error {}

type Response = Extract<JournalEntry, { kind: "response" }>;

export class LateConsumerDetector {
  readonly #topics: ReadonlySet<string>;
  readonly #instances: Settings["instances"];
  /** The partitions whose latest offset each instance has requested since it last joined a group. */
  readonly #sinceJoin = new Map<string, Set<string>>();
  /** The pairs of a process and a partition whose latest offset any of its instances has requested. */
  readonly #requested = new Set<string>();
  #hasFaults = false;

  constructor({ topics, instances }: Settings) {
    const inputs = topics.filter(({ input }) => typeof input === "function" || input.length > 0);
    this.#topics = new Set(inputs.map(({ name }) => name));
    this.#instances = instances;
  }

  /**
   * Returns whether the entry shows a late consumer. A consumer that had a position, and returns to the latest offset
   * after a fault, is not late: it would lose those records in production too.
   */
  isLate(entry: JournalEntry): boolean {
    if (entry.kind === "fault") this.#hasFaults = true;
    if (entry.kind !== "response" || this.#topics.size === 0) return false;
    const apiKey = (entry.request[0]! << 8) | entry.request[1]!;
    if (apiKey === kafka.syncGroup.key) this.#sinceJoin.delete(entry.process);
    if (apiKey !== kafka.listOffsets.key) return false;
    const { process } = this.#instances.find(({ name }) => name === entry.process)!;
    const sinceJoin = this.#sinceJoin.get(entry.process) ?? new Set();
    this.#sinceJoin.set(entry.process, sinceJoin);
    let isLate = false;
    for (const { partition, offset } of this.#latestOffsetsOf(entry)) {
      const isRepeated = this.#hasFaults ? this.#requested.has(`${process} ${partition}`) : sinceJoin.has(partition);
      if (offset > 0 && !isRepeated) isLate = true;
      sinceJoin.add(partition);
      this.#requested.add(`${process} ${partition}`);
    }
    return isLate;
  }

  *#latestOffsetsOf({ request, frame }: Response): Generator<{ partition: string; offset: number }> {
    const api = kafka.listOffsets;
    const header = kafka.decodeRequest(request);
    const wanted = (kafka.decodeRequestBody(api, request, header) as kafka.RequestOf<typeof api>).topics;
    const found = kafka.decodeResponse({ api, version: header.apiVersion, frame }).body as kafka.ResponseOf<typeof api>;
    for (const { name, partitions } of found.topics.filter(({ name }) => this.#topics.has(name))) {
      const queries = wanted.find((topic) => topic.name === name)?.partitions;
      for (const { partitionIndex, errorCode, offset } of partitions) {
        const isLatest = queries?.find((each) => each.partitionIndex === partitionIndex)?.timestamp === LATEST;
        if (isLatest && errorCode === 0) yield { partition: `${name}-${partitionIndex}`, offset };
      }
    }
  }
}

import { errorCodes, type FetchRequestInput, type FetchResponse, fetch, readBatches } from "@chronik/kafka-protocol";
import { SimConnection } from "../../../testing/sim-connection.ts";
import type { SimNode } from "../../../testing/sim-node.ts";

/** A client's view of a partition. */
export interface PartitionView {
  readonly error: number;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly logStartOffset: number;
}

interface Wanted {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  offset: number;
}

type Topics = NonNullable<FetchRequestInput["topics"]>;

/**
 * A consumer that fetches like Kafka's Java client: in a session it sends only changes, and treats omitted partitions
 * as unchanged.
 */
export class SessionClient {
  readonly #sim: SimNode;
  readonly #version: number;
  #connection: SimConnection;
  readonly #wanted = new Map<string, Wanted>();
  /** The fetch offset last sent for each partition. */
  readonly #sentOffsets = new Map<string, number>();
  readonly view = new Map<string, PartitionView>();
  sessionId = 0;
  epoch = 0;

  constructor(sim: SimNode, version: number) {
    this.#sim = sim;
    this.#version = version;
    this.#connection = new SimConnection(sim);
  }

  want(topic: { name: string; topicId: string }, partition: number, offset = 0): void {
    const key = this.#key({ topic: topic.name, topicId: topic.topicId }, partition);
    this.#wanted.set(key, { topic: topic.name, topicId: topic.topicId, partition, offset });
  }

  /** Removes the partitions that match the predicate. */
  forget(matches: (topic: string, partition: number) => boolean): void {
    for (const [key, { topic, partition }] of this.#wanted) {
      if (matches(topic, partition)) this.#wanted.delete(key);
    }
  }

  offset(topic: string, partition: number): number | undefined {
    return [...this.#wanted.values()].find((one) => one.topic === topic && one.partition === partition)?.offset;
  }

  /** Sends a fetch. The returned function waits for the response, applies it and returns it. */
  begin(options: Partial<FetchRequestInput> = {}): () => FetchResponse {
    const pending = this.#connection.send(fetch, this.#request(options), this.#version);
    return () => {
      const response = this.#connection.await(pending);
      this.#apply(response);
      return response;
    };
  }

  poll(options: Partial<FetchRequestInput> = {}): FetchResponse {
    return this.begin(options)();
  }

  /** Polls until there is nothing more to read. */
  drain(): void {
    for (let count = 0; count < 1000; count++) {
      const { errorCode, responses } = this.poll({ maxBytes: 100 });
      const hasProgress = responses.some(({ partitions }) =>
        partitions.some((part) => part.records!.length > 0 || part.errorCode === errorCodes.OFFSET_OUT_OF_RANGE),
      );
      if (errorCode === errorCodes.NONE && !hasProgress) return;
    }
    throw new Error("the partitions were not drained after 1000 fetches");
  }

  /** Replaces the connection. */
  reconnect(): void {
    this.#connection.close();
    this.#connection = new SimConnection(this.#sim);
    this.epoch = 0;
  }

  /** Returns the view of the same partitions from a fetch without a session. */
  fullView(): Map<string, PartitionView> {
    const body = { maxWaitMs: 0, minBytes: 0, sessionEpoch: -1, topics: this.#topics([...this.#wanted.values()]) };
    return this.#viewOf(new SimConnection(this.#sim).ask(fetch, body, this.#version));
  }

  #request(options: Partial<FetchRequestInput>): FetchRequestInput {
    const isFull = this.epoch === 0;
    if (isFull) this.#sentOffsets.clear();
    // A partition that is removed and added again between two requests stays in the session.
    for (const key of this.view.keys()) if (!this.#wanted.has(key)) this.view.delete(key);
    const changed = [...this.#wanted].filter(([key, { offset }]) => this.#sentOffsets.get(key) !== offset);
    const forgotten = [...this.#sentOffsets.keys()].filter((key) => !this.#wanted.has(key));
    for (const [key, { offset }] of changed) this.#sentOffsets.set(key, offset);
    for (const key of forgotten) this.#sentOffsets.delete(key);
    return {
      maxWaitMs: 0,
      minBytes: 1,
      sessionId: this.sessionId,
      sessionEpoch: this.epoch,
      topics: this.#topics(changed.map(([, wanted]) => wanted)),
      forgottenTopicsData: forgotten.map((key) => {
        const [name, partition] = key.split("/") as [string, string];
        const topic = this.#version >= 13 ? { topicId: name } : { topic: name };
        return { ...topic, partitions: [Number(partition)] };
      }),
      ...options,
    };
  }

  #topics(wanted: readonly Wanted[]): Topics {
    return wanted.map(({ topic, topicId, partition, offset }) => ({
      topic,
      topicId,
      partitions: [{ partition, fetchOffset: offset, partitionMaxBytes: 1000 }],
    }));
  }

  #apply(response: FetchResponse): void {
    if (response.errorCode !== errorCodes.NONE) {
      this.epoch = 0;
      return;
    }
    this.sessionId = response.sessionId;
    this.epoch = response.sessionId === 0 ? 0 : this.epoch + 1;
    for (const [key, view] of this.#viewOf(response)) this.view.set(key, view);
    for (const topic of response.responses) {
      for (const { partitionIndex, errorCode, logStartOffset, records } of topic.partitions) {
        const wanted = this.#wanted.get(this.#key(topic, partitionIndex))!;
        if (errorCode === errorCodes.OFFSET_OUT_OF_RANGE) wanted.offset = logStartOffset;
        for (const { header } of readBatches(records!)) wanted.offset = header.baseOffset + header.lastOffsetDelta + 1;
      }
    }
  }

  #viewOf({ responses }: FetchResponse): Map<string, PartitionView> {
    return new Map(
      responses.flatMap((topic) =>
        topic.partitions.map(
          ({ partitionIndex, errorCode: error, highWatermark, lastStableOffset, logStartOffset }) => [
            this.#key(topic, partitionIndex),
            { error, highWatermark, lastStableOffset, logStartOffset },
          ],
        ),
      ),
    );
  }

  #key({ topic, topicId }: { topic: string; topicId: string }, partition: number): string {
    return `${this.#version >= 13 ? topicId : topic}/${partition}`;
  }
}

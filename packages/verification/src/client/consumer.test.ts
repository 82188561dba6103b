import {
  encodeBatch,
  errorCodes,
  fetch,
  listOffsets,
  offsetForLeaderEpoch,
  type ResponseInputOf,
} from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { Consumer, type ConsumerOptions } from "./consumer.ts";
import { recordBytes } from "./record-text.ts";
import { type Incoming, ScriptedBrokers } from "./testing/scripted-brokers.ts";

type FetchIn = Incoming<typeof fetch>;
type PartitionResponse = NonNullable<
  NonNullable<ResponseInputOf<typeof fetch>["responses"]>[number]["partitions"]
>[number];

/** A batch of records `v<offset>`. */
function batch(baseOffset: number, count: number, partitionLeaderEpoch = 0): Uint8Array {
  const value = (delta: number) => recordBytes(`v${baseOffset + delta}`, 20);
  const records = Array.from({ length: count }, (_, delta) => ({ timestamp: 0, key: null, value: value(delta) }));
  return encodeBatch({ baseOffset, partitionLeaderEpoch, records });
}

function consuming(options: Partial<ConsumerOptions> = {}) {
  const brokers = new ScriptedBrokers();
  const fetches: FetchIn[] = [];
  brokers.on(fetch, (incoming) => fetches.push(incoming));
  let offset = 0;
  brokers.on(listOffsets, ({ respond }) => {
    respond({ topics: [{ name: "t", partitions: [{ partitionIndex: 0, errorCode: 0, offset }] }] });
  });
  const consumer = new Consumer({
    ...brokers.options("c"),
    topic: "t",
    partitions: 1,
    retryBackoffMs: 10,
    requestTimeoutMs: 200,
    ...options,
  });
  consumer.start();
  const { queue, history } = brokers;
  queue.runFor(50);
  const respondWith = (partition: Partial<PartitionResponse> & { errorCode?: number }) => {
    const responded = {
      partitionIndex: 0,
      errorCode: 0,
      highWatermark: 1000,
      records: new Uint8Array(0),
      ...partition,
    };
    fetches.at(-1)!.respond({ responses: [{ topic: "t", topicId: brokers.topicId, partitions: [responded] }] });
    queue.runFor(40);
  };
  const wanted = () => fetches.at(-1)!.body.topics[0]!.partitions[0]!;
  const polled = () => history.of("poll").map(({ records }) => records.map(({ value }) => value));
  const seeks = () => history.of("seek").map(({ offset: to, reason }) => [to, reason]);
  const reports = () => history.of("report").map(({ name }) => name);
  const startsAt = (start: number) => {
    offset = start;
  };
  return { brokers, queue, consumer, fetches, respondWith, wanted, polled, seeks, reports, startsAt };
}

describe("Consumer", () => {
  it("starts according to its reset policy and continues after the last record", () => {
    const { consumer, respondWith, wanted, polled, seeks } = consuming();
    expect(seeks()).toEqual([[0, "reset"]]);
    expect(wanted()).toMatchObject({ fetchOffset: 0, currentLeaderEpoch: 0, lastFetchedEpoch: -1 });
    respondWith({ records: batch(0, 3) });
    expect(polled()).toEqual([["v0", "v1", "v2"]]);
    expect(wanted()).toMatchObject({ fetchOffset: 3, lastFetchedEpoch: 0 });
    expect(consumer.position(0)).toBe(3);
  });

  it("skips the records of a batch that precede its position", () => {
    const { respondWith, polled, seeks, reports } = consuming({ from: 2 });
    expect(seeks()).toEqual([[2, "assigned"]]);
    respondWith({ records: batch(0, 4) });
    expect(polled()).toEqual([["v2", "v3"]]);
    expect(reports()).toEqual([]);
  });

  it("ignores a truncated batch at the end of a response", () => {
    const { respondWith, polled, wanted } = consuming();
    const both = Uint8Array.from([...batch(0, 1), ...batch(1, 1)]);
    respondWith({ records: both.subarray(0, both.length - 5) });
    expect(polled()).toEqual([["v0"]]);
    expect(wanted().fetchOffset).toBe(1);
  });

  it("resets a position that is out of range", () => {
    const { respondWith, wanted, seeks, startsAt } = consuming({ from: 9 });
    startsAt(4);
    respondWith({ errorCode: errorCodes.OFFSET_OUT_OF_RANGE });
    expect(seeks()).toEqual([
      [9, "assigned"],
      [4, "reset"],
    ]);
    expect(wanted().fetchOffset).toBe(4);
  });

  it("seeks back to where the leader reports that the logs diverge", () => {
    const { respondWith, wanted, seeks } = consuming();
    respondWith({ records: batch(0, 5) });
    respondWith({ divergingEpoch: { epoch: 0, endOffset: 3 } });
    expect(seeks().at(-1)).toEqual([3, "truncated"]);
    expect(wanted().fetchOffset).toBe(3);
  });

  it("validates its position with a new leader before it continues", () => {
    const { brokers, queue, respondWith, wanted, seeks, fetches } = consuming({ metadataMaxAgeMs: 50 });
    const requested: unknown[] = [];
    brokers.on(offsetForLeaderEpoch, ({ body, node, respond }) => {
      requested.push([node, body.topics[0]!.partitions[0]]);
      const partitions = [{ partition: 0, errorCode: 0, leaderEpoch: 0, endOffset: 2 }];
      respond({ topics: [{ topic: "t", partitions }] });
    });
    respondWith({ records: batch(0, 5) });
    brokers.leaders = [{ leaderId: 2, leaderEpoch: 1 }];
    respondWith({ errorCode: errorCodes.FENCED_LEADER_EPOCH });
    queue.runFor(200);
    expect(requested).toEqual([[2, { partition: 0, currentLeaderEpoch: 1, leaderEpoch: 0 }]]);
    expect(seeks().at(-1)).toEqual([2, "truncated"]);
    expect(fetches.at(-1)!.node).toBe(2);
    expect(wanted()).toMatchObject({ fetchOffset: 2, currentLeaderEpoch: 1 });
  });

  it("backs off after a retriable error", () => {
    const { respondWith, fetches, queue } = consuming({ retryBackoffMs: 100 });
    respondWith({ errorCode: errorCodes.LEADER_NOT_AVAILABLE });
    expect(fetches).toHaveLength(1);
    queue.runFor(100);
    expect(fetches).toHaveLength(2);
  });

  it("continues on a new connection after a disconnect", () => {
    const { queue, fetches, respondWith, wanted } = consuming();
    respondWith({ records: batch(0, 2) });
    fetches.at(-1)!.close();
    queue.runFor(200);
    expect(wanted().fetchOffset).toBe(2);
    expect(fetches).toHaveLength(3);
  });

  it.each([
    ["a corrupt batch", (bytes: Uint8Array) => bytes.fill(0xff, bytes.length - 3), "corrupt-batch"],
    ["bytes that are not a batch", (bytes: Uint8Array) => bytes.fill(7), "corrupt-batch"],
  ])("reports %s", (_, corrupt, name) => {
    const { respondWith, reports } = consuming();
    const bytes = batch(0, 1);
    corrupt(bytes);
    respondWith({ records: bytes });
    expect(reports()[0]).toBe(name);
  });

  it("reports records above the high watermark and batches that end before its position", () => {
    const { queue, respondWith, reports } = consuming({ from: 3 });
    respondWith({ records: batch(0, 2) });
    expect(reports()).toEqual(["batch-before-position"]);
    queue.runFor(100);
    respondWith({ records: batch(3, 2), highWatermark: 4 });
    expect(reports()).toEqual(["batch-before-position", "read-above-high-watermark"]);
  });

  it("rotates through the partitions if a response fits only one batch", () => {
    const brokers = new ScriptedBrokers();
    brokers.leaders = Array.from({ length: 3 }, () => ({ leaderId: 1, leaderEpoch: 0 }));
    const served: number[] = [];
    // The first requested partition fills the response, as with a small `maxBytes`.
    brokers.on(fetch, ({ body, respond }) => {
      const partitions = body.topics[0]!.partitions.map(({ partition, fetchOffset }, index) => ({
        partitionIndex: partition,
        highWatermark: 1000,
        records: index === 0 ? batch(Number(fetchOffset), 1) : new Uint8Array(0),
      }));
      served.push(partitions[0]!.partitionIndex);
      respond({ responses: [{ topic: "t", topicId: brokers.topicId, partitions }] });
    });
    const consumer = new Consumer({ ...brokers.options("c"), topic: "t", partitions: 3, from: 0 });
    consumer.start();
    brokers.queue.runFor(50);
    expect(served.slice(0, 7)).toEqual([0, 1, 2, 0, 1, 2, 0]);
  });

  it("pauses only after an empty response", () => {
    const { fetches, respondWith, queue } = consuming({ maxWaitMs: 0, pollIntervalMs: 100 });
    respondWith({ records: batch(0, 1) });
    expect(fetches).toHaveLength(2);
    respondWith({});
    expect(fetches).toHaveLength(2);
    queue.runFor(100);
    expect(fetches).toHaveLength(3);
  });

  it("supports old API versions", () => {
    const { respondWith, fetches, polled } = consuming({ versionMax: { Fetch: 4, ListOffsets: 1, Metadata: 4 } });
    respondWith({ records: batch(0, 1) });
    expect(fetches[0]!.version).toBe(4);
    expect(polled()).toEqual([["v0"]]);
  });
});

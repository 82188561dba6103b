import { deleteRecords, errorCodes, fetch, findCoordinator, offsetForLeaderEpoch } from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { STANDARD_TOPIC_CONFIG } from "../config/index.ts";
import { SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";

const EARLIEST = -2;
const LATEST = -1;

let sim: SimNode;
let client: SimClient;

beforeEach(() => {
  sim = new SimNode({ seed: 5 });
  sim.start();
  client = new SimClient(sim);
  client.createTopic("t");
  client.produceAcked("t", ["a", "b", "c"]);
});

function deleteBefore(offset: number, name = "t", partitionIndex = 0) {
  const topics = [{ name, partitions: [{ partitionIndex, offset }] }];
  const { errorCode, lowWatermark } = client.ask(deleteRecords, { topics, timeoutMs: 1000 })!.topics[0]!.partitions[0]!;
  return [errorCode, lowWatermark];
}

function fetchFrom(fetchOffset: number, lastFetchedEpoch = -1) {
  const partitions = [{ partition: 0, fetchOffset, lastFetchedEpoch, partitionMaxBytes: 1_000_000 }];
  const body = { maxWaitMs: 0, minBytes: 1, maxBytes: 1_000_000, topics: [{ topic: "t", partitions }] };
  return client.ask(fetch, body, { version: 12 })!.responses[0]!.partitions[0]!;
}

const offsets = () => [client.offset("t", EARLIEST), client.offset("t", LATEST)];

describe("retention", () => {
  it("deletes expired segments, including the active one, and continues at the next offset", () => {
    sim.advance(5000);
    expect(offsets()).toEqual([0, 3]);
    client.configure("topic", "t", { "retention.ms": 1000 });
    sim.eventually(() => client.offset("t", EARLIEST) === 3);
    expect(fetchFrom(2)).toMatchObject({ errorCode: errorCodes.OFFSET_OUT_OF_RANGE, logStartOffset: 3 });
    client.configure("topic", "t", { "retention.ms": -1 });
    expect(client.produce("t", ["d"])).toMatchObject({ errorCode: 0, baseOffset: 3 });
    sim.advance(5000);
    expect(client.consume("t")).toEqual(["d"]);
  });

  it("deletes segments beyond retention.bytes", () => {
    client.configure("topic", "t", { "retention.bytes": 0 });
    sim.eventually(() => client.offset("t", EARLIEST) === 3);
  });

  it("logs what it deletes, and why", () => {
    const logged = () => sim.logger.lines.filter(({ message }) => message === "records deleted by retention");
    client.configure("topic", "t", { "retention.ms": 1000 });
    sim.eventually(() => logged().length > 0);
    client.produceAcked("t", ["d"]);
    client.configure("topic", "t", { "retention.ms": -1 });
    client.configure("topic", "t", { "retention.bytes": 0 });
    sim.eventually(() => logged().length > 1);
    sim.advance(5000);
    const where = { topic: "t", partition: 0 };
    expect(logged().map(({ level, fields }) => ({ level, fields }))).toEqual([
      { level: "info", fields: { ...where, firstOffset: 0, lastOffset: 2, reason: "older than retention.ms=1000" } },
      { level: "info", fields: { ...where, firstOffset: 3, lastOffset: 3, reason: "more than retention.bytes=0" } },
    ]);
  });

  it("survives a power failure", () => {
    client.configure("topic", "t", { "retention.bytes": 0 });
    sim.eventually(() => client.offset("t", EARLIEST) === 3);
    sim.advance(100);
    sim.cutPower();
    sim.start();
    sim.eventually(() => client.offset("t", EARLIEST) === 3);
    expect(offsets()).toEqual([3, 3]);
  });
});

describe("DeleteRecords", () => {
  it("moves the log start offset, even into a batch, and returns it", () => {
    expect(deleteBefore(2)).toEqual([0, 2]);
    expect(offsets()).toEqual([2, 3]);
    expect(deleteBefore(1)).toEqual([0, 2]);
    expect(deleteBefore(-1)).toEqual([0, 3]);
    expect(offsets()).toEqual([3, 3]);
  });

  it.each<[string, number, number, string?, number?]>([
    ["an offset beyond the high watermark", errorCodes.OFFSET_OUT_OF_RANGE, 4],
    ["an invalid offset", errorCodes.OFFSET_OUT_OF_RANGE, -2],
    ["an unknown topic", errorCodes.UNKNOWN_TOPIC_OR_PARTITION, 0, "absent"],
    ["an unknown partition", errorCodes.UNKNOWN_TOPIC_OR_PARTITION, 0, "t", 7],
  ])("rejects %s", (_, error, offset, topic, partition) => {
    expect(deleteBefore(offset, topic, partition)).toEqual([error, -1]);
    expect(offsets()).toEqual([0, 3]);
  });

  it("does not touch committed offsets", () => {
    const ask = () => client.ask(findCoordinator, { coordinatorKeys: ["g"], keyType: 0 })!.coordinators[0]!;
    sim.eventually(() => ask().errorCode === 0);
    expect(deleteBefore(0, "__consumer_offsets")).toEqual([errorCodes.INVALID_TOPIC_EXCEPTION, -1]);
  });
});

describe("a consumer whose last record was deleted", () => {
  /** Each restart bumps the leader epoch. */
  it("sees no truncation in Fetch or OffsetForLeaderEpoch", () => {
    const request = (leaderEpoch: number) => {
      return { replicaId: -1, topics: [{ topic: "t", partitions: [{ partition: 0, leaderEpoch }] }] };
    };
    const epochOf = () => client.ask(offsetForLeaderEpoch, request(100))!.topics[0]!.partitions[0]!;
    const { leaderEpoch: before } = epochOf();
    sim.cutPower();
    sim.start();
    client.produceAcked("t", ["d"]);
    expect(epochOf().leaderEpoch).toBeGreaterThan(before);
    expect(deleteBefore(3)).toEqual([0, 3]);
    expect(client.ask(offsetForLeaderEpoch, request(before))!.topics[0]!.partitions[0]).toMatchObject({
      errorCode: 0,
      leaderEpoch: before,
      endOffset: 3,
    });
    const response = fetchFrom(3, before);
    expect(response).toMatchObject({ errorCode: 0 });
    expect(response.divergingEpoch.epoch).toBe(-1);
    expect(response.records!.length).toBeGreaterThan(0);
  });
});

describe("on a full disk", () => {
  const VOLUME_BYTES = 400_000;
  const VALUE = "x".repeat(5000);
  const produce = () => client.produce("t", [VALUE])?.errorCode;

  function fill(segmentBytes: number): void {
    const topicDefaults = { ...STANDARD_TOPIC_CONFIG, segmentBytes, retentionMs: -1 };
    sim = new SimNode({ seed: 5, options: { topicDefaults } });
    const { disk } = sim;
    const usableBytes = () => Math.min(VOLUME_BYTES, disk.capacityBytes - disk.usedBytes);
    Object.assign(disk, { volume: () => ({ totalBytes: VOLUME_BYTES, usableBytes: usableBytes() }) });
    sim.start();
    client = new SimClient(sim);
    client.createTopic("t");
    for (let count = 0; count < 40; count++) client.produceAcked("t", [VALUE]);
    sim.advance(1000);
    disk.capacityBytes = disk.usedBytes;
    sim.eventually(() => produce() === errorCodes.KAFKA_STORAGE_ERROR);
  }

  it.each([
    ["trimming", () => deleteBefore(-1)],
    ["retention.ms", () => client.configure("topic", "t", { "retention.ms": 1000 })],
    ["retention.bytes=0", () => client.configure("topic", "t", { "retention.bytes": 0 })],
  ])("%s frees the only segment", (_name, remedy) => {
    fill(10_000_000);
    remedy();
    sim.eventually(() => produce() === errorCodes.NONE);
    expect(sim.disk.capacityBytes - sim.disk.usedBytes).toBeGreaterThan(150_000);
  });

  it.each([
    ["trimming", () => deleteBefore(20)],
    ["retention.bytes", () => client.configure("topic", "t", { "retention.bytes": 100000 })],
  ])("%s frees a part of a topic with the default segment size", (_name, remedy) => {
    fill(STANDARD_TOPIC_CONFIG.segmentBytes);
    remedy();
    sim.eventually(() => produce() === errorCodes.NONE);
    expect(client.offset("t", EARLIEST)).toBe(20);
  });

  it("warns if retention.bytes must keep the only segment", () => {
    fill(10_000_000);
    client.configure("topic", "t", { "retention.bytes": 100000 });
    sim.eventually(() => sim.logger.lines.some(({ message }) => message.startsWith("retention.bytes frees no space")));
    expect(client.offset("t", EARLIEST)).toBe(0);
  });

  it("accepts a batch that is larger than the segments that fit the volume", () => {
    fill(STANDARD_TOPIC_CONFIG.segmentBytes);
    deleteBefore(-1);
    sim.eventually(() => client.produce("t", [VALUE.repeat(6)])?.errorCode === errorCodes.NONE);
  });
});

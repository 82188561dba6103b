import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { FakeLogger } from "../../../controller/duties/testing/fake-metadata.ts";
import type { CommandResult } from "../../../metadata/command.ts";
import type { PartitionImage } from "../../../metadata/image.ts";
import { VirtualTime } from "../../../metadata/testing/virtual-time.ts";
import { MemoryPartitionLog } from "../../../testing/memory-partition-log.ts";
import type { Partition } from "../partition.ts";
import { testPartition } from "../testing/test-partition.ts";
import { FailedReplicas } from "./failed-replicas.ts";

const TOPIC_ID = "1".repeat(32);
const ACCEPTED: CommandResult = { error: errorCodes.NONE, message: null };

/** Node 1's replica of a partition that node 2 leads, or of one that only node 1 could lead. */
function replicaOf(index: number, fields: Partial<PartitionImage> = {}): Partition {
  const image = {
    partition: index,
    replicas: [1, 2],
    isr: [2],
    leader: 2,
    leaderEpoch: 1,
    partitionEpoch: 1,
    ...fields,
  };
  const host = { defer: (callback: () => void) => queueMicrotask(callback) };
  return testPartition({ topic: "orders", topicId: TOPIC_ID, log: new MemoryPartitionLog(), image, host });
}

function setup() {
  const time = new VirtualTime();
  const logger = new FakeLogger();
  const reported: { readonly partitions: readonly number[]; readonly done: (result: CommandResult) => void }[] = [];
  const refilled: number[] = [];
  const failed = new FailedReplicas({
    self: 1,
    timers: time,
    logger,
    report: (topics, done) => reported.push({ partitions: topics.flatMap(({ partitions }) => partitions), done }),
    isConnected: () => true,
    awaitsPrefix: () => false,
    refill: ({ key }) => refilled.push(key.partition),
  });
  return { time, logger, reported, refilled, failed };
}

const failure = { error: new Error("EIO"), reported: false };

it("reports failures with one proposal at a time, up to a thousand replicas each", () => {
  const { failed, reported, refilled } = setup();
  for (let index = 0; index < 1500; index++) failed.add(replicaOf(index), failure);
  expect(reported.map(({ partitions }) => partitions.length)).toEqual([1]);
  reported[0]!.done(ACCEPTED);
  expect(reported.map(({ partitions }) => partitions.length)).toEqual([1, 1000]);
  reported[1]!.done(ACCEPTED);
  reported[2]!.done(ACCEPTED);
  expect(reported.map(({ partitions }) => partitions.length)).toEqual([1, 1000, 499]);
  expect(refilled).toEqual(Array.from({ length: 1500 }, (_, index) => index));
  expect(failed.count).toBe(0);
});

it("does nothing for removed replicas or after stop", () => {
  const { time, failed, reported, refilled } = setup();
  const [removed, kept] = [replicaOf(0), replicaOf(1)];
  failed.add(removed, failure);
  failed.forget(removed);
  reported[0]!.done(ACCEPTED);
  failed.add(kept, failure);
  failed.stop();
  reported[1]!.done(ACCEPTED);
  time.advance(120_000);
  expect([refilled, reported.length, failed.count]).toEqual([[], 2, 0]);
});

it("does not report failures that the registration listed, and logs a failed sole replica once", () => {
  const { failed, reported, refilled, logger } = setup();
  const alone = replicaOf(0, { isr: [1], leader: -1, failed: [1] });
  failed.add(alone, { ...failure, reported: true });
  for (let times = 0; times < 3; times++) failed.imageChanged(alone);
  failed.add(replicaOf(1, { failed: [1] }), { ...failure, reported: true });
  expect([reported, refilled]).toEqual([[], [1]]);
  expect(logger.lines.filter((line) => line.includes("partition offline"))).toHaveLength(1);
});

it("delays a repeated rebuild, and skips it if the metadata relies on the log by then", () => {
  const { time, failed, refilled } = setup();
  const replica = replicaOf(0);
  const reported = { ...failure, reported: true };
  failed.add(replica, reported);
  failed.add(replica, reported);
  replica.update({ ...replica.image, isr: [1, 2], partitionEpoch: 2 });
  time.advance(1000);
  expect(refilled).toEqual([0]);
  replica.update({ ...replica.image, isr: [2], partitionEpoch: 3 });
  failed.imageChanged(replica);
  time.advance(999);
  expect(refilled).toEqual([0]);
  time.advance(1);
  expect(refilled).toEqual([0, 0]);
});

import {
  alterShareGroupOffsets,
  describeShareGroupOffsets,
  encodeBatch,
  errorCodes,
  offsetCommit,
  offsetFetch,
  produce,
} from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";
import { TestProducer } from "./testing/test-producer.ts";

const TARGET = "jobs";
const SCHEDULE = "jobs.scheduled";
const SOURCE = { "chronik.schedule.source": SCHEDULE };
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const CHECK_MS = 500;

const bytes = (text: string) => new TextEncoder().encode(text);

/** Starts one node with a target and its schedule topic. */
function setUp(configs: Record<string, string> = {}, idleMsMax = DAY_MS) {
  const broker = {
    retentionCheckIntervalMs: CHECK_MS,
    producerExpiration: { idleMsMax, checkIntervalMs: CHECK_MS },
    offsetsRetentionCheckIntervalMs: CHECK_MS,
  };
  const options = { ageMsMax: 2000, retentionMs: 30 * DAY_MS, segmentBytes: 100, blockBytes: 100 };
  const rig = new BackedUpCluster(options, { nodeCount: 1, broker });
  const { world, client } = rig;
  rig.create(TARGET, [1], { ...SOURCE, ...configs });
  rig.create(SCHEDULE, [1], { "chronik.schedule.target": TARGET, "cleanup.policy": "compact" });
  const replicas = () => world.cluster.inspect(1)!.services.replicas;
  const partition = (name: string) => replicas().partition(rig.image.topicIdByName.get(name)!, 0)!;
  const schedule = (value: string, fields: Record<string, string | number>) => {
    const headers = Object.entries(fields).map(([key, each]) => ({ key: `chronik-${key}`, value: bytes(`${each}`) }));
    const records = encodeBatch({ records: [{ timestamp: 1000, key: null, value: bytes(value), headers }] });
    const topicData = [{ name: SCHEDULE, partitionData: [{ index: 0, records }] }];
    const send = () => client.request(1, produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 })!;
    world.eventually(() => send().responses[0]!.partitionResponses[0]!.errorCode === errorCodes.NONE);
  };
  /** Leaves a job in the outbox, by making one of the topics reject writes once it is there. */
  const interrupt = (held: string) => {
    schedule("last", { "delay-ms": 100 });
    const { replica } = partition(SCHEDULE);
    const { logEndOffset } = replica;
    world.until(() => replica.logEndOffset > logEndOffset);
    replicas().holdWrites(({ topic }) => topic === held);
    world.queue.runFor(500);
  };
  const remove = (...names: string[]) => {
    for (const name of names) {
      rig.delete(name);
      world.until(() => !rig.image.deletedTopics?.size);
    }
  };
  const restartAfter = (downMs: number) => {
    const machine = world.cluster.machine(1);
    machine.powerCut();
    machine.clock.jumpWall(downMs);
    world.startAll();
    world.queue.runFor(4 * CHECK_MS);
  };
  const restore = (...names: string[]) => {
    for (const name of names) expect(rig.restore(name).failure).toBeNull();
    world.queue.runFor(2000);
  };
  return { rig, world, client, partition, schedule, interrupt, remove, restartAfter, restore };
}

it.each([
  ["delivered", SCHEDULE],
  ["undelivered", TARGET],
])("a last batch that was %s is in the target once, after its producer id has expired", (_, held) => {
  const { client, partition, schedule, interrupt, remove, restartAfter, restore, world } = setUp({}, 2 * CHECK_MS);
  schedule("first", { "delay-ms": 1 });
  world.queue.runFor(100);
  interrupt(held);
  remove(SCHEDULE);
  restartAfter(3 * DAY_MS);
  expect(partition(TARGET).replica.activeProducers()).toEqual([]);
  restore(SCHEDULE);
  schedule("next", { "delay-ms": 1 });
  restartAfter(0);
  expect(client.consume(TARGET)).toEqual(["first", "last", "next"]);
});

it.each([
  { held: SCHEDULE, deleted: [TARGET, SCHEDULE], expected: [] },
  { held: SCHEDULE, deleted: [SCHEDULE, TARGET], expected: [] },
  { held: TARGET, deleted: [TARGET, SCHEDULE], expected: ["last"] },
])("a re-created target gets $expected after the deletion of $deleted", ({ held, deleted, expected }) => {
  const { rig, client, interrupt, remove, restartAfter, restore } = setUp();
  interrupt(held);
  remove(...deleted);
  restartAfter(0);
  rig.create(TARGET, [1], SOURCE);
  restore(SCHEDULE);
  expect(client.consume(TARGET)).toEqual(expected);
});

it.each([[[TARGET]], [[SCHEDULE, TARGET]]])(
  "a tiered target gets its last batch once after a restore of %j",
  (names) => {
    const tiered = { "remote.storage.enable": "true", "local.retention.bytes": "0", "segment.ms": "1" };
    const { world, client, partition, schedule, interrupt, remove, restartAfter, restore } = setUp(tiered);
    const seal = () => {
      const { highWatermark } = partition(TARGET);
      client.produceAcked(TARGET, ["plain"]);
      world.until(() => (partition(TARGET).image.sealed?.endOffset ?? 0) >= highWatermark);
    };
    schedule("first", { "delay-ms": 1 });
    world.queue.runFor(100);
    seal();
    interrupt(SCHEDULE);
    seal();
    remove(...names);
    restartAfter(0);
    restore(...names);
    expect(partition(TARGET).image.sealed).toBeDefined();
    // A fetch that does not wait gets nothing until the records are downloaded.
    world.eventually(() => client.consume(TARGET).length === partition(TARGET).highWatermark);
    expect(client.consume(TARGET)).toEqual(["first", "plain", "last", "plain"]);
  },
);

it("a restore after ten days keeps the groups, and delivers missed occurrences as one", () => {
  const { rig, world, client, schedule, remove, restartAfter, restore } = setUp({ "retention.ms": `${7 * DAY_MS}` });
  schedule("old", { "delay-ms": 1 });
  schedule("hourly", { "schedule-id": "hourly", "every-ms": HOUR_MS });
  for (const groupId of ["readers", "workers"]) new TestProducer(world, client, 1).groupCoordinator(groupId);
  const at = { partitionIndex: 0, committedOffset: 1, startOffset: 1 };
  const topics = [{ name: TARGET, topicName: TARGET, partitions: [at] }];
  world.eventually(() => {
    const committed = client.request(1, offsetCommit, { groupId: "readers", topics }, { version: 8 })!;
    const altered = client.request(1, alterShareGroupOffsets, { groupId: "workers", topics })!;
    return [committed.topics[0], altered.responses[0]].every((each) => each?.partitions[0]?.errorCode === 0);
  });
  remove(SCHEDULE, TARGET);
  restartAfter(10 * DAY_MS + HOUR_MS / 2);
  expect(rig.restore(TARGET)).toMatchObject({ failure: null, warnings: [] });
  restore(SCHEDULE);
  restartAfter(0);
  expect(client.consume(TARGET)).toEqual(["old", "hourly"]);
  const offsets = client.request(1, offsetFetch, { groupId: "readers", topics: null }, { version: 7 })!;
  expect(offsets.topics).toMatchObject([{ partitions: [{ committedOffset: 1 }] }]);
  const shares = client.request(1, describeShareGroupOffsets, { groups: [{ groupId: "workers", topics: null }] })!;
  expect(shares.groups[0]!.topics).toMatchObject([{ partitions: [{ startOffset: 1 }] }]);
});

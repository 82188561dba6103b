/** The restore of a cluster to the time of a deletion. */
import { claimRestore, planRestore } from "@chronik/backup";
import { errorCodes, offsetCommit } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { RestoredCluster } from "../scenario/backup/restored-cluster.ts";
import { generate } from "../scenario/generate.ts";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";
import { TestProducer } from "./testing/test-producer.ts";

const TOPIC = "orders";
const BACKUP = { ageMsMax: 60_000, retentionMs: 60_000, spanBytes: 1000, fanOut: 4, latencyMs: 40, faultPercent: 0 };

/** Deletes the topics in this order while the store is down. Returns once the first has its final point. */
function deleteTopics(rig: BackedUpCluster, first: string, ...others: string[]) {
  const { world } = rig;
  const topicId = rig.image.topicIdByName.get(first)!;
  rig.isStoreDown = true;
  for (const name of [first, ...others]) {
    rig.delete(name);
    world.queue.runFor(50);
  }
  const atMs = rig.image.deletedTopics!.get(topicId)!.deleted!.timeMs;
  rig.isStoreDown = false;
  world.until(() => !rig.image.deletedTopics?.has(topicId));
  const generated = generate(1);
  const restored = new RestoredCluster({
    plan: { ...generated, knobs: { ...generated.knobs, backup: { ...BACKUP, outageMs: 0 } } },
    store: rig.store,
    directory: rig.image.backupHead!.replace(/points\/.*/, ""),
    nowMs: world.queue.nowMs,
    tiered: "borrowed",
  });
  const values = (topic: string) => restored.read(topic).flatMap(({ records }) => records.map(({ value }) => value));
  return { restored, atMs, values };
}

it("a deleted tiered topic returns with its borrowed records and its offsets", () => {
  const tuning = { ageMsMax: 3000, segmentBytes: 100, blockBytes: 100 };
  const rig = new BackedUpCluster(tuning, { nodeCount: 1, broker: { retentionCheckIntervalMs: 500 } });
  const { world, client } = rig;
  const tiered = { "remote.storage.enable": "true", "local.retention.bytes": "0", "segment.ms": "1" };
  const topicId = rig.create(TOPIC, [1], tiered);
  for (const value of "abc") client.produceAcked(TOPIC, [value]);
  world.until(() => rig.image.topics.get(topicId)!.partitions[0]!.sealed !== undefined);
  client.produceAcked(TOPIC, ["d"]);
  new TestProducer(world, client, 1).groupCoordinator("readers");
  const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, committedOffset: 3 }] }];
  const commit = () => client.request(1, offsetCommit, { groupId: "readers", topics }, { version: 8 })!;
  world.eventually(() => commit().topics[0]!.partitions[0]!.errorCode === errorCodes.NONE);
  const { restored, atMs, values } = deleteTopics(rig, TOPIC);

  const { notes } = restored.run("the point cannot be claimed", function* (bucket) {
    const claimant = { clusterId: "drill", host: null, clock: { nowMs: () => atMs } };
    return yield* claimRestore(yield* planRestore(bucket, { atMs }), claimant as never);
  });
  // It borrows only segments, so an earlier point serves too if this one is thinned out.
  expect([...notes.values()]).toContainEqual(expect.stringContaining('"packRound":0'));
  restored.start({ atMs });
  expect([values(TOPIC), restored.committedOffsets("readers", TOPIC, 1).get(0)]).toEqual([[..."abcd"], 3]);
});

it("a partial final point must be allowed, and has the whole deleted topic", () => {
  const rig = new BackedUpCluster();
  const { world, client } = rig;
  rig.create(TOPIC);
  rig.create("offline", [3]);
  client.produceAcked(TOPIC, ["early"]);
  rig.storePoint();
  world.cluster.machine(3).kill();
  world.until(() => rig.image.nodes.get(3)!.fenced);
  client.produceAcked(TOPIC, ["late"]);
  const { restored, atMs, values } = deleteTopics(rig, TOPIC);
  expect(() => restored.run("rejected", (bucket) => planRestore(bucket, { atMs }))).toThrow("--allow-partial");
  restored.start({ atMs, allowPartial: true });
  expect([values(TOPIC), restored.topicsWithLosses()]).toEqual([["early", "late"], ["offline"]]);
});

it("a topic that was deleted later returns with a loss if it still waited for its own final point", () => {
  const rig = new BackedUpCluster({}, { nodeCount: 1 });
  const { world, client } = rig;
  const producer = new TestProducer(world, client, 2);
  producer.init();
  for (const name of [TOPIC, "later"]) {
    rig.create(name, [1]);
    client.produceAcked(name, [name]);
  }
  producer.send("later", "open");
  const { restored, atMs, values } = deleteTopics(rig, TOPIC, "later");
  restored.start({ atMs });
  expect([values(TOPIC), values("later"), restored.topicsWithLosses()]).toEqual([[TOPIC], ["later"], ["later"]]);
});

/** The restore of a cluster to the time of a deletion. */
import { claimRestore, deletionWarnings, planRestore, timeText } from "@chronik/backup";
import { encodeBatch, errorCodes, offsetCommit, produce } from "@chronik/kafka-protocol";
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
  return loseCluster(rig, topicId, atMs);
}

/** Waits for the final point of a deleted topic, and returns a cluster that has only the backup. */
function loseCluster(rig: BackedUpCluster, topicId: string, atMs: number) {
  const { world } = rig;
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
  const plan = (choice = { atMs }) => restored.run("no plan", (bucket) => planRestore(bucket, choice));
  return { restored, atMs, values, plan };
}

/** Deletes a topic, and returns the time of that. */
function deleteTopic(rig: BackedUpCluster, name: string): number {
  const topicId = rig.image.topicIdByName.get(name)!;
  rig.delete(name);
  return rig.image.deletedTopics!.get(topicId)!.deleted!.timeMs;
}

/** Starts one node with a queue, whose schedule topic is uploaded in several requests. */
function startQueue() {
  const rig = new BackedUpCluster({ spanBytes: 200, objectBytes: 200 }, { nodeCount: 1 });
  const createTarget = () => rig.create("jobs", [1], { "chronik.schedule.source": "jobs.scheduled" });
  const targetId = createTarget();
  rig.create("jobs.scheduled", [1], { "chronik.schedule.target": "jobs", "cleanup.policy": "compact" });
  const schedule = (value: string) => {
    const headers = [{ key: "chronik-delay-ms", value: Buffer.from("1") }];
    const records = encodeBatch({ records: [{ timestamp: 1000, key: null, value: Buffer.from(value), headers }] });
    const topicData = [{ name: "jobs.scheduled", partitionData: [{ index: 0, records }] }];
    const send = () => rig.client.request(1, produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 })!;
    rig.world.eventually(() => send().responses[0]!.partitionResponses[0]!.errorCode === errorCodes.NONE);
    rig.world.queue.runFor(20);
  };
  return { rig, targetId, createTarget, schedule };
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

it("a queue returns whole if its schedule topic was deleted during the upload of the first final point", () => {
  const { rig, schedule } = startQueue();
  const topicId = rig.create("dlq.jobs", [1]);
  const jobs = Array.from({ length: 20 }, (_, at) => `${at}`);
  for (const job of jobs.slice(0, 5)) schedule(job);
  rig.storePoint();
  for (const job of jobs.slice(5)) schedule(job);
  const atMs = deleteTopic(rig, "dlq.jobs");
  const { size } = rig.store.objects;
  rig.world.until(() => rig.store.objects.size > size);
  rig.delete("jobs.scheduled");
  const { restored, values, plan } = loseCluster(rig, topicId, atMs);
  expect([...rig.store.objects.keys()]).toContainEqual(expect.stringContaining("-partial"));
  expect(plan().topics.map(({ name }) => name)).toEqual(expect.arrayContaining(["dlq.jobs", "jobs", "jobs.scheduled"]));
  restored.start({ atMs });
  expect([values("jobs"), restored.topicsWithLosses()]).toEqual([jobs, []]);
});

it("the plan says how to get the jobs that a re-created target has received", () => {
  const { rig, targetId, createTarget, schedule } = startQueue();
  schedule("early");
  rig.isStoreDown = true;
  const atMs = deleteTopic(rig, "jobs");
  createTarget();
  schedule("late");
  rig.world.eventually(() => rig.client.consume("jobs").length > 0);
  rig.isStoreDown = false;
  const { restored, values, plan } = loseCluster(rig, targetId, atMs);
  const { timeMs } = plan().name;
  expect(deletionWarnings(plan())).toContainEqual(
    expect.stringMatching(`^jobs that jobs.scheduled has delivered to a later topic jobs .* --at ${timeText(timeMs)}$`),
  );
  expect(deletionWarnings(plan({ atMs: timeMs }))).toEqual([
    expect.stringMatching(`^another topic named jobs, not the one that is restored, .* --at ${timeText(atMs)}$`),
  ]);
  restored.start({ atMs: timeMs });
  expect(values("jobs")).toEqual(["late"]);
});

it("the plan names a topic that was deleted later, but had its final point earlier", () => {
  const rig = new BackedUpCluster({}, { nodeCount: 1 });
  const producer = new TestProducer(rig.world, rig.client, 2);
  producer.init();
  const [topicId, laterId] = [rig.create(TOPIC, [1]), rig.create("later", [1])];
  producer.send(TOPIC, "open");
  const atMs = deleteTopic(rig, TOPIC);
  const laterMs = deleteTopic(rig, "later");
  rig.world.until(() => !rig.image.deletedTopics?.has(laterId));
  producer.init();
  expect(deletionWarnings(loseCluster(rig, topicId, atMs).plan())).toContainEqual(
    expect.stringMatching(`^topic later was deleted at .* its final point precedes .* --at ${timeText(laterMs)}$`),
  );
});

import { planRecovery } from "@chronik/broker/recovery";
import {
  alterPartitionReassignments,
  alterShareGroupOffsets,
  createPartitions,
  createTopics,
  deleteRecords,
  deleteTopics,
  describeConfigs,
  describeGroups,
  describeLogDirs,
  describeProducers,
  describeShareGroupOffsets,
  describeTopicPartitions,
  errorCodes,
  fetch,
  listConfigResources,
  listGroups,
  listOffsets,
  metadata,
  offsetCommit,
  offsetFetch,
  produce,
} from "@chronik/kafka-protocol";
import { describeHealth, discardDeletedTopics } from "@chronik/kafka-protocol/internal";
import { expect, it } from "vitest";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";
import { produceBody } from "./testing/test-client.ts";
import { TestProducer } from "./testing/test-producer.ts";

const TOPIC = "orders";

/** Starts a cluster with a topic whose first record is backed up, and whose second is not. */
function setUp(...args: ConstructorParameters<typeof BackedUpCluster>) {
  const rig = new BackedUpCluster(...args);
  const { world, client } = rig;
  const topicId = rig.create(TOPIC, [1, 2, 3], { "leader.only.acks.enable": "true" });
  client.produceAcked(TOPIC, ["early"]);
  if (args[0] !== null) rig.storePoint();
  client.produceAcked(TOPIC, ["late"]);
  const coordinator = (groupId: string) => new TestProducer(world, client, 1).groupCoordinator(groupId);
  const commit = (groupId: string, committedOffset: number) => {
    const request = { groupId, topics: [{ name: TOPIC, partitions: [{ partitionIndex: 0, committedOffset }] }] };
    const send = () => client.request(coordinator(groupId), offsetCommit, request, { version: 8 })!;
    world.eventually(() => send().topics[0]!.partitions[0]!.errorCode === errorCodes.NONE);
  };
  const offsets = (groupId: string) =>
    client.request(coordinator(groupId), offsetFetch, { groupId, topics: null, requireStable: true }, { version: 7 })!;
  const logCount = () =>
    world.cluster.liveNodes.flatMap((node) =>
      [...world.cluster.inspect(node)!.storage.wal.partitions()].filter((log) => log.topicId === topicId),
    ).length;
  const findings = () =>
    client.request(rig.node, describeHealth, {})!.health!.findings.filter(({ kind }) => /deletedTopic/i.test(kind));
  return { rig, world, client, topicId, coordinator, commit, offsets, logCount, findings };
}

it("clients cannot tell a deleted topic that waits for the backup from one that is gone", () => {
  function observe(options: ConstructorParameters<typeof BackedUpCluster>[0]) {
    const { rig, world, client, topicId, coordinator, commit, offsets, logCount } = setUp(options);
    commit("readers", 2);
    commit("mixed", 1);
    const start = {
      groupId: "workers",
      topics: [{ topicName: TOPIC, partitions: [{ partitionIndex: 0, startOffset: 1 }] }],
    };
    world.eventually(() => {
      const { responses } = client.request(coordinator("workers"), alterShareGroupOffsets, start)!;
      return responses[0]?.partitions[0]?.errorCode === errorCodes.NONE;
    });
    const producer = new TestProducer(world, client, 2);
    producer.init();
    producer.sendOffset("mixed", TOPIC, 2);
    const wait = { maxWaitMs: 20_000, minBytes: 1, maxBytes: 1000 };
    const partitions = [{ partition: 0, fetchOffset: 2, partitionMaxBytes: 1000 }];
    const waiting = client.send(1, fetch, { ...wait, topics: [{ topic: TOPIC, partitions }] }, { version: 11 });
    world.queue.runFor(100);
    rig.isStoreDown = true;
    rig.delete(TOPIC);
    world.queue.runFor(500);
    const whileOpen = offsets("mixed");
    producer.end("commit");
    world.queue.runFor(500);
    const timeoutMs = 1000;
    const byName = { name: TOPIC, partitions: [{ partitionIndex: 0, timestamp: -1, offset: 1, replicas: [1] }] };
    const named = (list: readonly object[]) => JSON.stringify(list).includes(TOPIC);
    const seen = {
      waiting: waiting.response,
      whileOpen,
      offsets: [offsets("readers"), offsets("mixed")],
      group: client.request(coordinator("readers"), describeGroups, { groups: ["readers"] }),
      groups: [1, 2, 3]
        .flatMap((node) => client.request(node, listGroups, {})!.groups.map(({ groupId }) => groupId))
        .sort(),
      shares: client.request(coordinator("workers"), describeShareGroupOffsets, {
        groups: [{ groupId: "workers", topics: null }],
      }),
      errors: [
        client.request(1, produce, produceBody(TOPIC, ["x"]), { version: 9 })!.responses[0]!.partitionResponses[0]!,
        client.request(1, fetch, { ...wait, topics: [{ topicId, partitions }] }, { version: 13 })!.responses[0]!
          .partitions[0]!,
        client.request(1, listOffsets, { replicaId: -1, topics: [byName] })!.topics[0]!.partitions[0]!,
        client.request(1, deleteRecords, { topics: [byName], timeoutMs })!.topics[0]!.partitions[0]!,
        client.request(1, describeProducers, { topics: [{ name: TOPIC, partitionIndexes: [0] }] })!.topics[0]!
          .partitions[0]!,
        client.request(1, metadata, { topics: [{ name: null, topicId }] })!.topics[0]!,
        client.request(1, describeConfigs, { resources: [{ resourceType: 2, resourceName: TOPIC }] })!.results[0]!,
        client.request(1, createPartitions, { topics: [{ name: TOPIC, count: 2, assignments: null }], timeoutMs })!
          .results[0]!,
        client.request(1, alterPartitionReassignments, { topics: [byName], timeoutMs })!.responses[0]!.partitions[0]!,
        client.request(1, deleteTopics, { topics: [{ name: null, topicId }], timeoutMs })!.responses[0]!,
      ].map(({ errorCode }) => errorCode),
      isListed: [
        client.request(1, metadata, { topics: null })!.topics,
        client.request(1, describeTopicPartitions, {})!.topics,
        client.request(1, describeLogDirs, { topics: null })!.results,
        client.request(1, listConfigResources, { resourceTypes: [2] })!.configResources,
        world.cluster.node(1)!.status()!.partitions,
      ].map(named),
    };
    return { seen, logCount: logCount() };
  }
  const [gone, kept] = [observe(null), observe({})];
  expect([gone.logCount, kept.logCount]).toEqual([0, 3]);
  expect(kept.seen).toEqual(gone.seen);
  expect(kept.seen.waiting).toBeDefined();
  expect(kept.seen.errors).not.toContain(errorCodes.NONE);
  expect(kept.seen.isListed).not.toContain(true);
});

it("a restore right after the deletion has every acknowledged record, and the files are removed", () => {
  const { rig, client, logCount } = setUp();
  expect(client.produce(TOPIC, ["only on the leader"], { acks: 1 })!.errorCode).toBe(errorCodes.NONE);
  rig.delete(TOPIC);
  expect(rig.restore(TOPIC)).toMatchObject({ failure: null, offsets: 3, warnings: [] });
  expect(client.consume(TOPIC)).toEqual(["early", "late", "only on the leader"]);
  expect(logCount()).toBe(0);
});

it("topics of one name outlast an outage of the store and a restart, and each is restored by its deletion time", () => {
  const { rig, world, client, logCount, findings } = setUp({ retryLimitMs: 0 });
  rig.isStoreDown = true;
  rig.delete(TOPIC);
  expect(findings()).toMatchObject([{ isProblem: false, topic: TOPIC }]);
  expect(rig.restore(TOPIC).failure!.message).toMatch(/lacks the last records of the deleted topic orders: .*down/);
  rig.create(TOPIC);
  client.produceAcked(TOPIC, ["second"]);
  rig.delete(TOPIC);
  rig.create(TOPIC);
  client.produceAcked(TOPIC, ["third"]);
  for (const node of [1, 2, 3]) world.cluster.machine(node).powerCut();
  world.queue.runFor(120_000);
  world.startAll();
  expect(findings()).toMatchObject([{ isProblem: true }, { isProblem: true }]);
  expect(logCount()).toBe(3);
  rig.isStoreDown = false;
  const earlier = ({ warnings }: { warnings: readonly string[] }) => Date.parse(/--at (\S+)/.exec(`${warnings}`)![1]!);
  const secondMs = earlier(rig.restore(TOPIC, { name: "copy", dryRun: true }));
  const firstMs = earlier(rig.restore(TOPIC, { name: "copy", dryRun: true, atMs: secondMs }));
  rig.restore(TOPIC, { name: "second", atMs: secondMs });
  rig.restore(TOPIC, { name: "first", atMs: firstMs });
  const values = ["first", "second", TOPIC].map((topic) => client.consume(topic));
  expect(values).toEqual([["early", "late"], ["second"], ["third"]]);
  expect(findings()).toEqual([]);
});

it("a group's offset outlasts an outage of the store in which the group commits to a new topic of the name", () => {
  const { rig, commit, offsets } = setUp();
  commit("readers", 2);
  rig.isStoreDown = true;
  rig.delete(TOPIC);
  const [{ deleted } = {}] = rig.image.deletedTopics!.values();
  rig.create(TOPIC);
  commit("readers", 0);
  rig.isStoreDown = false;
  rig.restore(TOPIC, { name: "old", atMs: deleted!.timeMs });
  const committed = offsets("readers").topics.map(({ name, partitions }) => [name, partitions[0]!.committedOffset]);
  expect(Object.fromEntries(committed)).toEqual({ [TOPIC]: 0, old: 2 });
});

it.each([1, 2])("a transaction of version %i that ends after the deletion is restored as it ended", (version) => {
  const { rig, world, client } = setUp();
  const producer = new TestProducer(world, client, version);
  producer.init();
  rig.create("refunds");
  producer.send("refunds", "aborted");
  rig.delete("refunds");
  producer.end("abort");
  producer.send(TOPIC, "committed");
  rig.delete(TOPIC);
  world.queue.runFor(3000);
  rig.isStoreDown = true;
  rig.create(TOPIC);
  producer.end("commit");
  producer.add(TOPIC);
  producer.end("abort");
  const [{ deleted } = {}] = rig.image.deletedTopics!.values();
  rig.isStoreDown = false;
  rig.restore(TOPIC, { name: "old", atMs: deleted!.timeMs });
  rig.restore("refunds");
  expect([client.consume("old"), client.consume("refunds")]).toEqual([["early", "late", "committed"], []]);
});

it("an offset that a transaction commits after the deletion is restored", () => {
  const { rig, world, client, commit, offsets } = setUp();
  commit("readers", 1);
  const producer = new TestProducer(world, client, 2);
  producer.init();
  producer.sendOffset("readers", TOPIC, 2);
  rig.delete(TOPIC);
  world.queue.runFor(3000);
  producer.end("commit");
  rig.restore(TOPIC);
  expect(offsets("readers").topics[0]!.partitions[0]!.committedOffset).toBe(2);
});

it("an offline partition keeps only its own deleted topic, until the operator discards it", () => {
  const { rig, world, client, logCount, findings } = setUp();
  for (const name of ["offline", "lost"]) rig.create(name, [3]);
  client.produceAcked("lost", ["saved"]);
  rig.storePoint();
  client.produceAcked("lost", ["unsaved"]);
  world.cluster.machine(3).kill();
  world.until(() => rig.image.nodes.get(3)!.fenced);
  rig.delete("lost");
  rig.delete(TOPIC);
  expect(rig.restore(TOPIC)).toMatchObject({ failure: null, gaps: [], warnings: [] });
  expect([client.consume(TOPIC), logCount()]).toEqual([["early", "late"], 0]);
  // A deleted topic does not make points partial.
  rig.delete("offline");
  rig.storePoint();
  expect(rig.restore("lost").failure!.message).toMatch(/lost-0 has no leader.*--allow-partial/);
  expect(rig.restore("lost", { allowPartial: true, dryRun: true })).toMatchObject({ failure: null, offsets: 1 });
  const topicIds = client.request(rig.node, discardDeletedTopics, {})!.remaining.map(({ topicId }) => topicId);
  const live = rig.image.topicIdByName.get(TOPIC)!;
  const { discarded } = client.request(rig.node, discardDeletedTopics, { topicIds: [...topicIds, live] })!;
  expect([discarded.map(({ topic }) => topic).sort(), findings()]).toEqual([["lost", "offline"], []]);
  expect(rig.restore("lost", { dryRun: true }).warnings[0]).toContain("not backed up");
  expect(client.consume(TOPIC)).toHaveLength(2);
});

it("the advice for a deleted topic with a lost partition keeps the last records of the others", () => {
  const { rig, world, client, findings } = setUp();
  const assignments = [1, 3].map((node, partitionIndex) => ({ partitionIndex, brokerIds: [node] }));
  const topic = { name: "split", numPartitions: -1, replicationFactor: -1, assignments };
  client.request(rig.node, createTopics, { topics: [topic], timeoutMs: 5000 });
  client.produceAcked("split", ["early"]);
  rig.storePoint();
  client.produceAcked("split", ["late"]);
  world.cluster.machine(3).kill();
  world.until(() => rig.image.nodes.get(3)!.fenced);
  rig.delete("split");
  rig.create("split", [1]);
  const { remaining } = client.request(rig.node, discardDeletedTopics, {})!;
  expect(remaining).toMatchObject([{ topic: "split", nodeIds: [1, 3] }]);
  const disk = world.cluster.machine(1).disk;
  expect(planRecovery({ disk, dataDir: "/data", nodeId: 1 })).toMatchObject({ deleted: ["split-1"] });
  const atMs = remaining[0]!.deletedMs;
  const restore = `restore --topic split --at ${new Date(atMs).toISOString()} --as split-old --allow-partial`;
  const commands = [{ args: restore.split(" ") }, { args: ["backup", "discard", "split"] }];
  expect(findings()).toMatchObject([{ kind: "offlineDeletedTopic", commands }]);
  expect(rig.restore("split", { name: "split-old", atMs, allowPartial: true })).toMatchObject({ timeMs: atMs });
  client.request(rig.node, discardDeletedTopics, { topicIds: [remaining[0]!.topicId] });
  expect([client.consume("split-old"), findings()]).toEqual([["early", "late"], []]);
});

it("the final point of a tiered topic outlasts thinning and sweeps, until the retention has passed", () => {
  const tuning = { thinningAfterMs: 1000, thinnedStepMs: 60_000, segmentBytes: 100, blockBytes: 100 };
  const rig = new BackedUpCluster(
    { ageMsMax: 3000, retentionMs: 30_000, ...tuning },
    { broker: { retentionCheckIntervalMs: 500 } },
  );
  const { world, client } = rig;
  const topicId = rig.create(TOPIC, [1, 2, 3], {
    "remote.storage.enable": "true",
    "local.retention.bytes": "0",
    "segment.ms": "1",
  });
  const values = ["a", "b", "c"];
  for (const value of values) client.produceAcked(TOPIC, [value]);
  world.until(() => rig.image.topics.get(topicId)!.partitions[0]!.sealed !== undefined);
  client.produceAcked(TOPIC, ["d"]);
  rig.delete(TOPIC);
  world.queue.runFor(1000);
  rig.create(TOPIC);
  const pass = (seconds: number) => {
    for (let count = 0; count < seconds; count += 5) {
      client.produceAcked(TOPIC, ["new"]);
      world.queue.runFor(5000);
    }
  };
  pass(20);
  const { warnings } = rig.restore(TOPIC, { name: "old", dryRun: true });
  const configs = [{ name: "remote.storage.enable", value: "false" }];
  rig.restore(TOPIC, { name: "old", atMs: Date.parse(/--at (\S+)/.exec(`${warnings}`)![1]!), configs });
  expect(client.consume("old")).toEqual([...values, "d"]);
  pass(20);
  expect([...rig.store.objects.keys()].filter((key) => key.endsWith("-final"))).toEqual([]);
});

it("a deletion through a node without a backup waits for the backup, until no node has one", () => {
  const { rig, world, client, logCount } = setUp();
  const { cluster } = world;
  const { createBackup } = rig.knobs;
  const restart = (node: number, hasBackup: boolean) => {
    rig.knobs.createBackup = hasBackup ? createBackup : undefined;
    cluster.machine(node).kill();
    cluster.machine(node).start();
    world.until(() => cluster.readyNodes.length === 3);
    world.queue.runFor(1000);
  };
  const deleteThrough = (node: number) => {
    const { responses } = client.request(node, deleteTopics, { topics: [{ name: TOPIC }], timeoutMs: 5000 })!;
    expect(responses[0]!.errorCode).toBe(errorCodes.NONE);
  };
  restart(3, false);
  deleteThrough(3);
  restart(3, true);
  expect(rig.restore(TOPIC)).toMatchObject({ failure: null, warnings: [] });
  expect([client.consume(TOPIC), logCount()]).toEqual([["early", "late"], 0]);
  for (const node of [1, 2, 3]) restart(node, false);
  deleteThrough(3);
  expect(cluster.inspect(3)!.log.metadata.image.deletedTopics).toBeUndefined();
});

it("the search for a deleted topic reads few points, and still finds a later one that was discarded", () => {
  const { rig, world, client } = setUp();
  rig.delete(TOPIC);
  const deleteOthers = (count: number) => {
    for (let at = 0; at < count; at++) {
      rig.create(`other-${at}`, [1]);
      client.produceAcked(`other-${at}`, ["x"]);
      rig.delete(`other-${at}`);
      world.until(() => rig.image.deletedTopics === undefined);
    }
  };
  const search = (topic: string) => {
    const before = rig.readKeys.length;
    const plan = rig.restore(topic, { dryRun: true, recordsOnly: true });
    return { ...plan, objectCount: new Set(rig.readKeys.slice(before)).size };
  };
  deleteOthers(24);
  expect(search(TOPIC)).toMatchObject({ offsets: 2, warnings: [] });
  expect(search(TOPIC).objectCount).toBeLessThan(16);
  expect(search("unknown").objectCount).toBeLessThan(4);
  rig.create(TOPIC);
  client.produceAcked(TOPIC, ["a", "b", "c"]);
  rig.storePoint();
  rig.isStoreDown = true;
  rig.delete(TOPIC);
  client.request(rig.node, discardDeletedTopics, { topicIds: [...rig.image.deletedTopics!.keys()] });
  rig.isStoreDown = false;
  deleteOthers(2);
  expect(search(TOPIC)).toMatchObject({ offsets: 3 });
});

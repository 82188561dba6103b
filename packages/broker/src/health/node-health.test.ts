import { CorruptionError } from "@chronik/wal";
import { Scope } from "@chronik/wal/internal";
import { describe, expect, it } from "vitest";
import { ALL_NODES, type PartitionImage } from "../metadata/image.ts";
import { createTopic, FIRST_PARTITION, registerNode, TestCluster, TOPIC_ID } from "../metadata/testing/cluster.ts";
import type { Partition } from "../partitions/replica/partition.ts";
import type { StorageFinding } from "../partitions/scrubber/findings.ts";
import { NodeHealth } from "./node-health.ts";
import { SAFE_OPTIONS } from "./testing/safe-options.ts";

/** The health of node 1. */
class Scene {
  readonly cluster = new TestCluster();
  voters: number[];
  dropNotes: { name: string; path: string }[] = [];
  hasLeader = true;
  awaitsDiskSpace = false;
  /** When the producer of an open transaction last wrote. */
  lastWriteMs = Number.POSITIVE_INFINITY;
  corruption: StorageFinding[] = [];
  fault: Error | null = null;
  /** The progress of partition 0. The others copy nothing. */
  copiedOffset = 0;
  nowMs = 0;
  timers: (() => void)[] = [];
  readonly topicDefaults = { ...SAFE_OPTIONS.topicDefaults };
  readonly health = new NodeHealth({
    self: 1,
    dataDir: "/data",
    image: () => this.cluster.image,
    partitions: () => this.cluster.image.topics.get(TOPIC_ID)?.partitions.map((each) => this.#partition(each)) ?? [],
    voters: () => this.voters,
    hasLeader: () => this.hasLeader,
    dropNotes: () => this.dropNotes,
    corruption: () => this.corruption,
    configured: () => ({ ...SAFE_OPTIONS, topicDefaults: this.topicDefaults }),
    blocksRemoval: () => false,
    lostMarkers: () => [],
    subsystemFindings: () => [],
    backup: null,
    awaitsDiskSpace: () => this.awaitsDiskSpace,
    transactionTimeoutMsMax: 900_000,
    clock: { monotonicMs: () => this.nowMs, nowMs: () => this.nowMs },
    scope: new Scope({ set: (_delayMs, run) => ({ cancel() {}, id: this.timers.push(run) }), defer() {} }),
  });

  constructor(...nodes: number[]) {
    this.cluster.register(...nodes);
    this.voters = nodes;
  }

  /** The problems as `kind: command; command`. */
  get problems(): string[] {
    return this.health
      .report()
      .findings.filter(({ isProblem, kind }) => isProblem && kind !== "outOfSync")
      .map(({ kind, commands }) => `${kind}: ${commands.map(({ args }) => args.join(" ")).join("; ")}`);
  }

  setDefault(name: string, value: string): void {
    const changes = [{ name, operation: "set" as const, value }];
    this.cluster.do({ kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes });
  }

  advance(ms: number): void {
    this.nowMs += ms;
    for (const run of this.timers.splice(0)) run();
  }

  #partition(image: PartitionImage): Partition {
    const idle = { producerId: 7, startOffset: 3, cause: "idle" };
    const hangingTransactions = (sinceMs: number) => (this.lastWriteMs < sinceMs ? [idle] : []);
    const key = { topicId: TOPIC_ID, partition: image.partition };
    const state = { image, fault: this.fault, followerEndOffset: () => (key.partition === 0 ? this.copiedOffset : 0) };
    const log = { startOffset: 0, replica: { logStartOffset: 0 } };
    return { key, topic: "orders", leadingEpoch: 0, hangingTransactions, ...log, ...state } as unknown as Partition;
  }
}

describe("the quorum", () => {
  it.each([
    [[1], [1], []],
    [[1, 2], [1], []],
    [[1, 2, 3], [1], ["weakQuorum: member promote 2; member promote 3"]],
    [[1, 2, 3, 4], [1, 3], ["weakQuorum: member promote 2"]],
    [[1, 2, 3, 4], [1, 2, 3], []],
  ])("of nodes %j with voters %j", (nodes, voters, problems) => {
    expect(Object.assign(new Scene(...nodes), { voters }).problems).toEqual(problems);
  });

  it("needs one voter per machine, not per node", () => {
    const scene = new Scene(1);
    for (const node of [2, 3]) scene.cluster.do(registerNode(node, { machine: 1 }));
    expect(scene.problems).toEqual([]);
    scene.cluster.register(11, 21);
    expect(scene.problems).toEqual(["weakQuorum: member promote 11; member promote 21"]);
  });

  it("suggests the first node of a machine, even if another one registered before it", () => {
    const scene = new Scene(1);
    scene.cluster.do(registerNode(12, { machine: 11 }));
    scene.cluster.register(11, 21);
    expect(scene.problems).toEqual(["weakQuorum: member promote 11; member promote 21"]);
  });

  it.each([
    [[1, 2, 11, 21], ["weakQuorum: member demote 2"]],
    [[1, 2, 3, 11, 21], ["weakQuorum: member demote 2; member demote 3"]],
    [[1, 2, 11, 21, 31], []],
  ])("must survive the machine that has several of the voters %j", (voters, problems) => {
    const scene = Object.assign(new Scene(1, 11, 21, 31), { voters });
    for (const node of [2, 3]) scene.cluster.do(registerNode(node, { machine: 1 }));
    expect(scene.problems).toEqual(problems);
  });

  it("is lost without a leader, although no node is fenced", () => {
    const { health } = Object.assign(new Scene(1, 2, 3), { hasLeader: false });
    const findings = [{ kind: "noQuorum", isProblem: true, isLocal: true }];
    expect(health.report()).toMatchObject({ toleratedFailures: 0, findings });
  });

  it("tolerates fewer failures while a voter is down", () => {
    const scene = new Scene(1, 2, 3, 4, 5);
    expect(scene.health.toleratedFailures).toBe(2);
    scene.cluster.fence(5);
    expect(scene.health.toleratedFailures).toBe(1);
  });
});

it("a growing cluster is unhealthy until it has its nodes and replicas", () => {
  const scene = new Scene(1);
  scene.cluster.do(createTopic({ replicationFactor: 2, replicationFactorMin: 1 }));
  expect(scene.problems).toEqual([]);
  scene.setDefault("cluster.expected.size", "2");
  expect(scene.problems).toEqual(["missingNodes: configs set --cluster cluster.expected.size=1"]);
  scene.cluster.register(2);
  expect(scene.problems).toEqual(["missingReplicas: partitions moves"]);
  scene.cluster.reassign(1, 2);
  expect(scene.problems).toEqual(["missingReplicas: partitions moves"]);
  scene.cluster.changeIsr(1, 2);
  expect(scene.problems).toEqual([]);
});

describe("storage", () => {
  const replica = {
    kind: "replica",
    topic: "orders",
    partition: 0,
    offset: 7,
    file: "f",
    obstacle: null,
    replicas: [1],
  } as const;
  const DROP = "log repair /data --partition orders-0 --drop-corrupt";

  it("suggests dropping batches only from the only copy", () => {
    const scene = new Scene(1);
    scene.corruption = [
      { kind: "metadataLog", file: "f" },
      { ...replica, isOnlyCopy: true },
      { ...replica, isOnlyCopy: false },
    ];
    expect(scene.problems).toEqual(["corruptJournal: status --wait 2m", `corruptReplica: ${DROP}`, "corruptReplica: "]);
  });

  it.each([
    [[1], true, DROP],
    [[1], false, ""],
    [[1, 2], true, ""],
  ])("reports a failed replica of %j (corrupt: %s)", (replicas, isCorrupt, command) => {
    const scene = new Scene(...replicas);
    scene.cluster.topicOn(...replicas);
    scene.fault = isCorrupt ? Object.create(CorruptionError.prototype) : new Error("EIO");
    expect(scene.problems).toEqual([`failedReplica: ${command}`]);
  });

  it("reports dropped records until their note is deleted", () => {
    const scene = new Scene(1);
    scene.dropNotes = [{ name: "orders-0", path: "/data/damaged/orders-0/dropped-offsets" }];
    expect(scene.problems).toEqual(["droppedRecords: "]);
    scene.dropNotes = [];
    expect(scene.problems).toEqual([]);
  });

  it("advises a repair before an election if all replicas are corrupt, and reports an election that has failed", () => {
    const scene = new Scene(1, 2);
    scene.cluster.topicOn(1, 2).fail(1, 2);
    scene.fault = Object.create(CorruptionError.prototype);
    expect(scene.problems).toEqual([`failedReplica: ${DROP}`]);
    scene.fault = null;
    scene.cluster.apply({ kind: "electLeaders", unclean: true, partitions: FIRST_PARTITION });
    for (const nodeId of [1, 2]) scene.cluster.offer(nodeId, 0, -1);
    expect(scene.problems).toEqual(["lostReplica: partitions elect --unclean orders 0"]);
  });

  it("explains a partition whose only in-sync replica returned without its data, until the data is back", () => {
    const scene = new Scene(1, 2, 3);
    scene.cluster.topicOn(2).restart(2, "another-disk");
    expect(scene.problems).toEqual(["lostReplica: partitions elect --unclean orders 0"]);
    expect(scene.health.report().findings.find(({ kind }) => kind === "lostReplica")).toMatchObject({
      message:
        "orders-0 is offline because its only in-sync replica, on node 2, returned without some or all of its data",
      advice: expect.stringMatching(/original data directory.*or be empty.*has rebuilt/),
    });
    scene.cluster.restart(2, "disk-2");
    expect(scene.problems).toEqual([]);
  });

  it("is reported in bounded size", () => {
    const scene = new Scene(1);
    scene.corruption = Array.from({ length: 1000 }, (_, partition) => ({ ...replica, partition, isOnlyCopy: true }));
    const { findings } = scene.health.report();
    expect(findings).toHaveLength(11);
    expect(findings.at(-1)).toMatchObject({ isProblem: true, message: "990 more of kind corruptReplica on node 1" });
  });
});

it("reports a hidden topic that is out of sync, however many visible ones are", () => {
  const scene = new Scene(1, 2, 3);
  scene.cluster.topicOn(1, 2).fence(2);
  const { image } = scene.cluster;
  const topic = image.topics.get(TOPIC_ID)!;
  const names = Array.from({ length: 30 }, (_, at) => `t${at}`);
  const topics = names.reduce((all, name) => all.with(name, { ...topic, name }), image.topics);
  scene.cluster.image = { ...image, topics };
  for (const hidden of names) {
    const { findings } = scene.health.report((name) => name !== hidden);
    expect(findings).toContainEqual(expect.objectContaining({ kind: "outOfSync", topic: hidden }));
  }
});

describe("a move", () => {
  const STALLED = ["stalledMove: partitions cancel orders 0"];
  const moving = () => {
    const scene = new Scene(1, 2, 3);
    scene.cluster.topicOn(1, 2).reassign(1, 3);
    expect(scene.problems).toEqual([]);
    return scene;
  };

  it.each([2, 3])("is out of sync only once a replica is down (node %i)", (node) => {
    const scene = moving();
    expect(scene.health.report().findings).toMatchObject([{ kind: "unsafeReplication" }]);
    scene.cluster.fence(node);
    expect(scene.health.report().findings).toContainEqual(expect.objectContaining({ kind: "outOfSync" }));
  });

  it.each(["fence", "fill"] as const)("is stalled at once by an obstacle on its target (%s)", (obstruct) => {
    const scene = moving();
    scene.cluster[obstruct](3);
    expect(scene.problems).toEqual(STALLED);
  });

  it("is not to be canceled while it has no leader, because the target may have the last copy", () => {
    const scene = moving();
    scene.cluster.fence(2);
    scene.cluster.fence(1);
    expect(scene.problems.filter((each) => each.startsWith("stalledMove"))).toEqual([
      expect.not.stringContaining("cancel"),
    ]);
  });

  it("is not to be canceled if a new replica stands in for an original one that is down", () => {
    const scene = new Scene(1, 2, 3, 4);
    scene.cluster.topicOn(1, 2).reassign(3, 4);
    scene.cluster.changeIsr(1, 2, 3);
    scene.cluster.fence(4);
    expect(scene.problems).toContain(STALLED[0]);
    scene.cluster.fence(2);
    expect(scene.problems).toContain("stalledMove: ");
  });

  it("is not stalled while it copies slowly, but after a minute without new records", () => {
    const scene = moving();
    for (scene.copiedOffset = 1; scene.copiedOffset < 5; scene.copiedOffset++) scene.advance(50_000);
    expect(scene.problems).toEqual([]);
    // Starting over is not progress.
    for (scene.copiedOffset of [0, 3]) scene.advance(30_000);
    expect(scene.problems).toEqual(STALLED);
    scene.cluster.changeIsr(1, 2, 3);
    scene.advance(10_000);
    expect([scene.problems, scene.timers]).toEqual([[], []]);
  });

  it("is not stalled while it waits for its turn at a throttle that another move uses", () => {
    const scene = new Scene(1, 2, 3);
    const configs = [{ name: "follower.replication.throttled.replicas", value: "0:3,1:3" }];
    scene.cluster.do(
      createTopic({
        assignments: [
          [1, 2],
          [1, 2],
        ],
        configs,
      }),
    );
    scene.cluster.reassign(1, 3);
    const topic = scene.cluster.image.topics.get(TOPIC_ID)!;
    const partitions = [0, 1].map((partition) => ({ ...topic.partitions[0]!, partition }));
    const { image } = scene.cluster;
    scene.cluster.image = { ...image, topics: image.topics.with(TOPIC_ID, { ...topic, partitions }) };
    expect(scene.problems).toEqual([]);
    scene.copiedOffset++;
    scene.advance(60_000);
    expect(scene.problems).toEqual(["stalledMove: partitions cancel orders 1"]);
    scene.setDefault("follower.replication.throttled.rate", "1000");
    expect(scene.problems).toEqual([]);
    scene.advance(60_000);
    expect(scene.problems).toHaveLength(2);
  });
});

describe("a throttle", () => {
  const LIST = "follower.replication.throttled.replicas";
  const throttled = (value: string) => {
    const scene = new Scene(1, 2, 3);
    scene.cluster.do(createTopic({ assignments: [[1, 2]], configs: [{ name: LIST, value }] }));
    expect(scene.problems).toEqual([]);
    scene.setDefault("follower.replication.throttled.rate", "1000");
    return scene;
  };

  it.each([
    ["0:2,1000000000:2", ["throttle: partitions cancel orders"]],
    ["0:2", [`throttle: configs delete --topic orders ${LIST}`]],
    ["0:3", []],
  ])("on %s without a move", (value, problems) => expect(throttled(value).problems).toEqual(problems));

  it("is expected during a move", () => {
    const scene = throttled("0:3");
    scene.cluster.reassign(1, 3);
    expect(scene.problems).toEqual([]);
  });

  it("on all replicas is a note", () => {
    expect(throttled("*").health.report().findings).toMatchObject([
      { kind: "throttle", isProblem: false },
      { kind: "unsafeReplication" },
    ]);
  });
});

it("reports a replica that waits for disk space", () => {
  const scene = Object.assign(new Scene(1), { awaitsDiskSpace: true });
  scene.cluster.do(createTopic({ assignments: [[1]] }));
  expect(scene.problems).toEqual(["pausedCopy: "]);
});

it("reports an idle transaction only once the node has run for longer than any timeout", () => {
  const scene = Object.assign(new Scene(1), { lastWriteMs: -3_600_000 });
  scene.cluster.do(createTopic({ assignments: [[1]] }));
  expect(scene.problems).toEqual([]);
  scene.advance(20 * 60_000);
  expect(scene.problems).toEqual([
    "hangingTransaction: transactions abort --topic orders --partition 0 --start-offset 3",
  ]);
});

it("names the node in a note about its settings, and only the topics that the client may describe", () => {
  const scene = new Scene(1, 2, 3);
  scene.topicDefaults.minInsyncReplicas = 1;
  scene.cluster.do(createTopic({ replicationFactor: 2 }));
  expect(scene.health.report().findings).toMatchObject([
    { kind: "unsafeMinIsr", isProblem: false, message: expect.stringMatching(/ \(node 1\)$/) },
    { kind: "unsafeReplication", isProblem: false, message: expect.stringMatching(/: orders$/) },
  ]);
  expect(JSON.stringify(scene.health.report(() => false))).not.toContain("orders");
});

import { Backup, BorrowingReader } from "@chronik/backup";
import type { BackupHost } from "@chronik/broker/internal";
import {
  alterPartitionReassignments,
  createTopics,
  deleteTopics,
  incrementalAlterConfigs,
} from "@chronik/kafka-protocol";
import type { ClusterKnobs } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { backupOptions } from "../scenario/backup/sim-backup.ts";
import { SimStore } from "../scenario/backup/sim-store.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const KNOBS = { ageMsMax: 6000, retentionMs: 600_000, spanBytes: 4096, fanOut: 8, faultPercent: 0, outageMs: 0 };
const TIERED = Object.entries({ "remote.storage.enable": "true", "local.retention.ms": "1", "segment.ms": "1" });
const UPLOAD_MS = 300;

/** Three nodes with a backup, whose uploads of segments are slow and can fail. */
function setup() {
  const backup = { ...KNOBS, latencyMs: 2 };
  const segments = { uploads: 0, failures: 0 };
  const optionsOf = ({ ports: { timers } }: BackupHost) => {
    const client = store.client(timers);
    const put: typeof client.put = (key, content, done) => {
      if (!key.includes("/segments/")) return client.put(key, content, done);
      segments.uploads++;
      const send = () => (segments.failures-- > 0 ? done(new Error("SlowDown")) : client.put(key, content, done));
      const timer = timers.set(UPLOAD_MS, send);
      return () => timer.cancel();
    };
    return { ...backupOptions(backup, { ...client, put }), sealAgeMs: 600_000 };
  };
  /** Nodes read this at each start. */
  const knobs: { -readonly [Name in keyof ClusterKnobs]: ClusterKnobs[Name] } = {
    broker: { retentionCheckIntervalMs: 1000, bootstrapPolicy: "all" },
    createBackup: (host) => new Backup(host, optionsOf(host)),
    createTierReader: (host) => new BorrowingReader(host, optionsOf(host)),
  };
  const world = new TestCluster({ seed: 1, knobs });
  const store = new SimStore(backup, world.queue, world.streams.stream("object store"));
  const { cluster, queue } = world;
  world.startAll();
  world.until(() => cluster.inspect(1)!.log.metadata.image.backupHead !== undefined);
  const client = new TestClient(world);
  const findings = (kinds: RegExp, nodes = cluster.readyNodes) =>
    nodes.flatMap((node) =>
      cluster
        .inspect(node)!
        .health.checks!.report()
        .findings.filter(({ kind }) => kinds.test(kind)),
    );
  return {
    world,
    knobs,
    client,
    segments,
    findings,
    /** Creates a tiered topic that node 1 leads, and waits until its first segment is being uploaded. */
    beginUpload() {
      const configs = TIERED.map(([name, value]) => ({ name, value }));
      const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
      const topics = [{ name: "clicks", numPartitions: -1, replicationFactor: -1, assignments, configs }];
      expect(client.request(1, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(0);
      client.produceAcked("clicks", ["a"]);
      world.until(() => segments.uploads > 0);
    },
    /** Returns what the nodes report about the backup at any time during a period. */
    watch(ms: number, nodes?: number[]): string[] {
      const seen = new Set<string>();
      for (let passedMs = 0; passedMs < ms; passedMs += 100) {
        queue.runFor(100);
        for (const { message } of findings(/Backup|Tier/, nodes)) seen.add(message);
      }
      return [...seen];
    },
  };
}

const move = (client: TestClient, replicas: number[]) => {
  const topics = [{ name: "clicks", partitions: [{ partitionIndex: 0, replicas }] }];
  return client.request(1, alterPartitionReassignments, { topics, timeoutMs: 5000 })!.responses[0]!.partitions[0]!;
};
const remove = (client: TestClient) =>
  client.request(1, deleteTopics, { topics: [{ name: "clicks" }], timeoutMs: 5000 })!.responses[0]!;

const CHANGES: [string, (client: TestClient) => { errorCode: number }][] = [
  ["is deleted", remove],
  ["moves away from its leader", (client) => move(client, [2, 3])],
];

it.each([...CHANGES, ["gets another follower", (client: TestClient) => move(client, [1, 3])]] as typeof CHANGES)(
  "reports nothing if a tiered partition %s during an upload",
  (_, change) => {
    const { client, beginUpload, watch } = setup();
    beginUpload();
    expect(change(client).errorCode).toBe(0);
    expect(watch(3000)).toEqual([]);
  },
);

it("reports nothing if a single upload fails", () => {
  const { segments, beginUpload, watch } = setup();
  segments.failures = 1;
  beginUpload();
  expect(watch(3000)).toEqual([]);
  expect(segments.uploads).toBe(2);
});

it.each(CHANGES)("reports uploads that keep failing until the partition %s", (_, change) => {
  const { world, client, segments, beginUpload, watch } = setup();
  segments.failures = Number.POSITIVE_INFINITY;
  beginUpload();
  expect(watch(6000).join()).toMatch(/node 1 cannot use remote storage for clicks-0: .*SlowDown/);
  expect(change(client).errorCode).toBe(0);
  world.until(() => world.replica(1, "clicks") === undefined);
  expect(watch(1000, [1])).toEqual([]);
});

it("does not report a late backup on a node that has been frozen", () => {
  const { world, watch } = setup();
  const { cluster } = world;
  const frozen = cluster.ids.find((id) => id !== cluster.node(1)!.status()!.raft.leader)!;
  cluster.machine(frozen).pause();
  world.queue.runFor(2 * KNOBS.ageMsMax);
  cluster.machine(frozen).resume();
  const { metadata } = cluster.inspect(frozen)!.log;
  const before = metadata.image.nodes.get(frozen);
  world.until(() => metadata.image.nodes.get(frozen) !== before && !metadata.image.nodes.get(frozen)!.fenced);
  expect(watch(3000)).toEqual([]);
});

it("notes the nodes on which the backup was turned off, until the operator confirms it", () => {
  const { world, knobs, client, findings } = setup();
  const { cluster } = world;
  knobs.createBackup = undefined;
  const restart = (node: number) => {
    cluster.machine(node).kill();
    cluster.machine(node).start();
    world.until(() => cluster.readyNodes.length === 3);
  };
  restart(3);
  expect(findings(/backupOff/)).toMatchObject([{ isProblem: false, message: expect.stringContaining("(node 3)") }]);
  for (const node of [1, 2]) restart(node);
  const notes = findings(/backupOff/);
  expect(notes).toHaveLength(3);

  const [name, value] = notes[0]!.commands[0]!.args.at(-1)!.split("=") as [string, string];
  const resources = [{ resourceType: 4, resourceName: "", configs: [{ name, value, configOperation: 0 }] }];
  expect(client.request(1, incrementalAlterConfigs, { resources })!.responses[0]!.errorCode).toBe(0);
  world.queue.runFor(500);
  expect(findings(/backupOff/)).toEqual([]);
});

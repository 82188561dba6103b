/** @module-tag long */

import { alterPartitionReassignments, electLeaders, encodeBatch, produce } from "@chronik/kafka-protocol";
import { defaultOptions, WALL_START_MS } from "@chronik/simulator/internal";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const DAY_MS = 86_400_000;
const { topicDefaults } = defaultOptions(3);
const KEEP_A_WEEK = { ...topicDefaults, retentionMs: 7 * DAY_MS };

/** Starts three nodes that timestamp records and retain them for a week. */
function running(seed: number, messageTimestampType: "LogAppendTime" | "CreateTime" = "LogAppendTime") {
  const broker = { topicDefaults: { ...KEEP_A_WEEK, messageTimestampType }, retentionCheckIntervalMs: 500 };
  const world = new TestCluster({ seed, keepTrace: true, knobs: { broker } });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  /** Reboots a node's machine with its clock set to `clockMs`. */
  const boot = (node: number, clockMs: number) => {
    world.cluster.machine(node).powerCut();
    world.cluster.machine(node).clock.jumpWall(clockMs);
    world.cluster.machine(node).start();
  };
  const waitForFullIsr = () =>
    world.until(() => world.cluster.ids.every((node) => world.isr(TOPIC, node).length === 3));
  /** The first leader is the preferred one. */
  const leadsAgain = (node: number) => {
    const topicPartitions = [{ topic: TOPIC, partitions: [0] }];
    world.eventually(() => {
      client.request(world.cluster.readyNodes[0]!, electLeaders, { electionType: 0, topicPartitions, timeoutMs: 5000 });
      return world.replica(node, TOPIC)?.leader === node;
    });
  };
  const errors = (node: number) => world.trace.lines(node).filter(({ kind }) => kind === "error");
  return { world, client, boot, waitForFullIsr, leadsAgain, errors };
}

describe.each(seeds(2))("a node, seed %i,", (seed) => {
  it("that boots 400 days ahead deletes nothing when it leads again, and logs an error", () => {
    const { world, client, boot, waitForFullIsr, leadsAgain, errors } = running(seed);
    const leader = client.leader(TOPIC, 0)!;
    client.produceAcked(TOPIC, ["a"]);
    boot(leader, 400 * DAY_MS);
    waitForFullIsr();
    leadsAgain(leader);
    client.produceAcked(TOPIC, ["b"]);
    world.queue.runFor(5000);
    expect(client.consume(TOPIC, leader)).toEqual(["a", "b"]);
    expect(errors(leader).map(({ text }) => text)).toEqual([expect.stringContaining("400 days ahead")]);
  });

  it("that boots in the past and leads assigns no timestamps that the next leader would expire", () => {
    const { world, client, boot, waitForFullIsr, leadsAgain } = running(seed);
    const leader = client.leader(TOPIC, 0)!;
    boot(leader, -400 * DAY_MS);
    waitForFullIsr();
    leadsAgain(leader);
    client.produceAcked(TOPIC, ["a"]);
    world.cluster.machine(leader).powerCut();
    world.eventually(() => ![undefined, leader].includes(client.leader(TOPIC, 0)));
    world.queue.runFor(5000);
    expect(client.consume(TOPIC)).toEqual(["a"]);
    expect(client.offset(TOPIC, WALL_START_MS)).toBe(0);
  });

  it("that boots in the past does not date records without a timestamp by its own clock", () => {
    const { world, client, boot, waitForFullIsr, leadsAgain } = running(seed, "CreateTime");
    const leader = client.leader(TOPIC, 0)!;
    boot(leader, -400 * DAY_MS);
    waitForFullIsr();
    leadsAgain(leader);
    const records = encodeBatch({ records: [{ timestamp: -1, key: null, value: Uint8Array.of(97) }] });
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
    const response = client.request(leader, produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 });
    expect(response?.responses[0]?.partitionResponses[0]).toMatchObject({ errorCode: 0 });
    // After the restart, the node trusts what it persisted at shutdown.
    world.cluster.machine(leader).terminate();
    world.until(() => !world.cluster.machine(leader).isUp);
    boot(leader, 400 * DAY_MS);
    waitForFullIsr();
    leadsAgain(leader);
    world.queue.runFor(5000);
    expect(client.consume(TOPIC)).toEqual(["a"]);
  });

  it("compares its clock with its peers before it leads, even if all nodes start together", () => {
    const { world, client, boot } = running(seed);
    const leader = client.leader(TOPIC, 0)!;
    for (const node of world.cluster.ids) boot(node, node === leader ? -400 * DAY_MS : 0);
    client.produceAcked(TOPIC, ["a"]);
    expect(client.leader(TOPIC, 0)).toBe(leader);
    for (const node of world.cluster.ids) boot(node, node === leader ? 400 * DAY_MS : 0);
    world.queue.runFor(5000);
    expect(client.consume(TOPIC)).toEqual(["a"]);
  });
});

it("nodes that all boot 400 days ahead delete nothing", () => {
  const { world, client, boot } = running(1);
  client.produceAcked(TOPIC, ["a"]);
  for (const node of world.cluster.ids) boot(node, 400 * DAY_MS);
  world.queue.runFor(10_000);
  expect(client.consume(TOPIC)).toEqual(["a"]);
});

describe("a record", () => {
  const RETENTION_MS = 40_000;
  const MARGIN_MS = 3000;

  /** The test client's timestamps are from 1970. */
  function produced(replicationFactorDefault: number) {
    const defaults = { ...topicDefaults, retentionMs: RETENTION_MS };
    const broker = { topicDefaults: defaults, replicationFactorDefault, retentionCheckIntervalMs: 500 };
    const world = new TestCluster({ seed: 1, knobs: { broker } });
    world.startAll();
    const client = new TestClient(world);
    client.createTopic(TOPIC);
    client.produceAcked(TOPIC, ["a"]);
    const dueMs = world.queue.nowMs + RETENTION_MS;
    const expectExpiryOnTime = () => {
      world.queue.runFor(dueMs - MARGIN_MS - world.queue.nowMs);
      expect(client.consume(TOPIC)).toEqual(["a"]);
      world.queue.runFor(2 * MARGIN_MS);
      expect(client.consume(TOPIC)).toEqual([]);
    };
    const moveTo = (...replicas: number[]) => {
      const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, replicas }] }];
      client.request(world.cluster.readyNodes[0]!, alterPartitionReassignments, { timeoutMs: 5000, topics });
      world.eventually(() => client.leader(TOPIC, 0) === replicas[0]);
    };
    return { world, client, leader: client.leader(TOPIC, 0)!, moveTo, expectExpiryOnTime };
  }

  it("with an old timestamp expires neither earlier nor later if its leader fails", () => {
    const { world, leader, expectExpiryOnTime } = produced(3);
    world.queue.runFor(RETENTION_MS / 2);
    world.cluster.machine(leader).powerCut();
    expectExpiryOnTime();
  });

  it("keeps its age if its only replica moves twice", () => {
    const { world, leader, moveTo, expectExpiryOnTime } = produced(1);
    for (const node of world.cluster.ids.filter((id) => id !== leader)) {
      world.queue.runFor(RETENTION_MS / 4);
      moveTo(node);
    }
    expectExpiryOnTime();
  });

  it("has aged on a replica that was down", () => {
    const { world, leader, moveTo, expectExpiryOnTime } = produced(3);
    const follower = world.cluster.ids.find((id) => id !== leader)!;
    world.cluster.machine(follower).powerCut();
    world.queue.runFor(RETENTION_MS / 2);
    world.cluster.machine(follower).start();
    world.until(() => world.cluster.readyNodes.includes(follower) && world.isr(TOPIC, follower).length === 3);
    moveTo(follower);
    expectExpiryOnTime();
  });
});

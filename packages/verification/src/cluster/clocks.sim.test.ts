/** @module-tag long */

import {
  electLeaders,
  encodeBatch,
  findCoordinator,
  offsetCommit,
  offsetFetch,
  produce,
} from "@chronik/kafka-protocol";
import { defaultOptions } from "@chronik/simulator/internal";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const DAY_MS = 86_400_000;
/** The check for expired offsets runs every ten minutes. */
const CHECK_MS = 601_000;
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

it("offsets of a dead group expire a week after the commit, regardless of coordinator restarts", () => {
  const world = new TestCluster({ seed: 5, knobs: { nodeCount: 1, broker: { offsetsRetentionMinutes: 10_080 } } });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  const coordinator = () => {
    let nodeId = -1;
    world.eventually(() => {
      const response = client.request(world.cluster.readyNodes[0]!, findCoordinator, {
        coordinatorKeys: ["g"],
        keyType: 0,
      });
      nodeId = response?.coordinators[0]?.errorCode === 0 ? response.coordinators[0].nodeId : -1;
      return nodeId > 0;
    });
    return nodeId;
  };
  const committed = () => {
    let offset: number | undefined;
    world.eventually(() => {
      const groups = [{ groupId: "g", topics: [{ name: TOPIC, partitionIndexes: [0] }] }];
      const group = client.request(coordinator(), offsetFetch, { groups }, { version: 8 })?.groups[0];
      offset = group?.errorCode === 0 ? group.topics[0]!.partitions[0]!.committedOffset : undefined;
      return offset !== undefined;
    });
    return offset;
  };
  const restartAfter = (ms: number) => {
    world.cluster.machine(1).powerCut();
    world.queue.runFor(ms);
    world.startAll();
    world.queue.runFor(CHECK_MS);
  };
  const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, committedOffset: 7 }] }];
  world.eventually(() => {
    const response = client.request(coordinator(), offsetCommit, { groupId: "g", topics }, { version: 8 });
    return response?.topics[0]?.partitions[0]?.errorCode === 0;
  });
  restartAfter(4 * DAY_MS);
  expect(committed()).toBe(7);
  restartAfter(4 * DAY_MS);
  expect(committed()).toBe(-1);
});

/** @module-tag long */

import { errorCodes, findCoordinator, produce } from "@chronik/kafka-protocol";
import type { ClusterKnobs } from "@chronik/simulator/internal";
import { describe, expect, it } from "vitest";
import { produceBody, TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
/** The session timeout of simulated nodes. */
const TIMEOUT_MS = 1000;
const FAILOVER_MS = TIMEOUT_MS + 1000;

/** Starts in-sync nodes with one record. The topic's leader is also the controller if `isController`. */
function setup({ isController = false, knobs = {} as ClusterKnobs } = {}) {
  const world = new TestCluster({ seed: 1, knobs });
  const { cluster, queue } = world;
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  client.produceAcked(TOPIC, ["before"]);
  const leader = client.leader(TOPIC, 0)!;
  const others = cluster.ids.filter((id) => id !== leader);
  const controller = () => cluster.ids.find((id) => cluster.inspect(id)?.log.loop.basicStatus().ready);
  const wanted = isController ? leader : (others[0] ?? leader);
  cluster.simNode(controller()!)!.post(() => cluster.inspect(controller()!)!.log.loop.transferLeadership(wanted));
  world.until(() => controller() === wanted);
  // The controller records the directories of the voters shortly after the start.
  queue.runFor(2000);
  return {
    ...{ world, cluster, queue, client, leader, others, controller },
    device: (id: number) => cluster.machine(id).device,
    send: (node: number, value: string) => client.send(node, produce, produceBody(TOPIC, [value], {}), { version: 9 }),
    isRecorded: (id: number) => cluster.inspect(controller()!)?.log.metadata.image.nodes.get(id)?.diskStalled === true,
  };
}

describe.each([false, true])("a leader's disk stalls; it is the controller: %s", (isController) => {
  it("clients are redirected by the stalled node, and it returns after the hold period", () => {
    const { world, cluster, queue, client, leader, controller, device, send, isRecorded } = setup({ isController });
    device(leader).stall();
    const waiting = send(leader, "waiting");
    world.until(() => waiting.settled, FAILOVER_MS);
    expect(waiting.response?.responses[0]?.partitionResponses[0]?.errorCode).toBe(errorCodes.NOT_LEADER_OR_FOLLOWER);
    const successor = client.leader(TOPIC, 0, leader)!;
    expect([successor, controller()]).not.toContain(leader);
    expect(client.produce(TOPIC, ["during"], { node: successor })?.errorCode).toBe(errorCodes.NONE);
    const { findings } = cluster.inspect(leader)!.health.checks.report();
    expect(findings.find(({ kind }) => kind === "stalledDisk")).toMatchObject({
      isProblem: true,
      message: `the disk of node ${leader} has stalled: writes to /data/journal do not complete`,
    });

    // The stalled node proposes the coordinator's topic, and learns of it, without a write.
    const coordinator = () => client.request(leader, findCoordinator, { key: "g" }, { version: 3 });
    world.eventually(() => coordinator()?.errorCode === errorCodes.NONE, 3000);
    expect(coordinator()?.nodeId).not.toBe(leader);
    queue.runFor(3 * TIMEOUT_MS);
    expect(cluster.inspect(controller()!)!.log.metadata.image.nodes.get(leader)?.fenced).toBe(false);

    device(leader).unstall();
    queue.runFor(TIMEOUT_MS);
    expect(isRecorded(leader)).toBe(true);
    world.until(() => world.isr(TOPIC, leader).length === 3, 2 * TIMEOUT_MS);
    expect(cluster.node(leader)!.diskStall).toBeNull();
    expect(client.consume(TOPIC).filter((value) => value !== "waiting")).toEqual(["before", "during"]);
  });

  it.each([undefined, 10])("its metadata stays current, with a snapshot every %s entries", (raftSnapshotEntries) => {
    const journal = { fileBytes: 256 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 };
    const storage = { journal, raftJournal: journal, ...(raftSnapshotEntries && { raftSnapshotEntries }) };
    const { world, cluster, leader, controller, device, send } = setup({ isController, knobs: { storage } });
    device(leader).stall();
    send(leader, "waiting");
    world.until(() => cluster.node(leader)!.diskStall?.isFailedOver === true, FAILOVER_MS);
    const { metadata } = cluster.inspect(controller()!)!.log;
    // More appends than Raft sends without an acknowledgment.
    for (let count = 0; count < 270; count++) {
      let isApplied = false;
      const done = () => {
        isApplied = true;
      };
      const command = { kind: "electLeaders", partitions: [] } as const;
      cluster.simNode(controller()!)!.post(() => metadata.propose(command, { timeoutMs: 1000 }, done));
      world.until(() => isApplied);
    }
    world.queue.runFor(1000);
    expect(cluster.inspect(leader)!.log.metadata.image.appliedIndex).toBe(metadata.image.appliedIndex);
  });
});

it("a follower whose disk stalls stops delaying producers", () => {
  const { world, leader, others, device, send } = setup();
  device(others[1]!).stall();
  const waiting = send(leader, "waiting");
  world.until(() => waiting.settled, FAILOVER_MS);
  expect(waiting.response?.responses[0]?.partitionResponses[0]?.errorCode).toBe(errorCodes.NONE);
});

it("nothing moves if all disks stall for longer than the allowed lag, and recover one after another", () => {
  const { world, cluster, queue, client, leader, others, controller, device, send } = setup();
  const state = () => [controller(), cluster.inspect(leader)!.log.metadata.image.appliedIndex];
  const before = state();
  for (const id of cluster.ids) device(id).stall();
  send(leader, "waiting");
  queue.runFor(12_000);
  expect(cluster.node(leader)!.diskStall).toMatchObject({ isFailedOver: false, isRecovering: false });
  expect(client.consume(TOPIC)).toEqual(["before"]);
  for (const id of [...others, leader]) {
    device(id).unstall();
    queue.runFor(TIMEOUT_MS / 4);
  }
  queue.runFor(3 * TIMEOUT_MS);
  expect(state()).toEqual(before);
  expect(world.isr(TOPIC, leader)).toHaveLength(3);
});

it("the only replica keeps serving reads, and rejects writes", () => {
  const { world, cluster, client, leader, device, send } = setup({
    knobs: { broker: { replicationFactorDefault: 1 } },
  });
  device(leader).stall();
  send(leader, "waiting");
  world.until(() => cluster.node(leader)!.diskStall?.isFailedOver === true, FAILOVER_MS);
  expect(client.consume(TOPIC, leader)).toEqual(["before"]);
  expect(client.produce(TOPIC, ["during"], { node: leader })?.errorCode).toBe(errorCodes.KAFKA_STORAGE_ERROR);
});

it("a single node reports the stall, and continues when it ends", () => {
  const { world, cluster, client, leader, device, send } = setup({ knobs: { nodeCount: 1 } });
  device(leader).stall();
  send(leader, "waiting");
  world.until(() => cluster.node(leader)!.diskStall !== null, FAILOVER_MS);
  expect(client.consume(TOPIC)).toEqual(["before"]);
  device(leader).unstall();
  world.until(() => cluster.node(leader)!.diskStall === null, TIMEOUT_MS / 2);
  expect(client.consume(TOPIC)).toEqual(["before", "waiting"]);
});

it("a kill during the stall leaves no record of it", () => {
  const { world, cluster, leader, device, send, isRecorded } = setup();
  device(leader).stall();
  send(leader, "waiting");
  world.until(() => isRecorded(leader), FAILOVER_MS);
  cluster.machine(leader).kill();
  world.until(() => !isRecorded(leader), TIMEOUT_MS);
  device(leader).unstall();
  cluster.machine(leader).start();
  world.until(() => world.isr(TOPIC, leader).length === 3);
  expect(cluster.node(leader)!.diskStall).toBeNull();
});

it("a disk that alternates stays out, once the hold period has grown beyond its healthy phases", () => {
  const { cluster, queue, leader, others, device, send, isRecorded } = setup();
  const returns: boolean[] = [];
  for (let round = 0; round < 4; round++) {
    device(leader).stall();
    send(cluster.node(others[0]!)!.status()!.partitions[0]!.leader, `round ${round}`);
    queue.runFor(FAILOVER_MS);
    expect(isRecorded(leader)).toBe(true);
    device(leader).unstall();
    queue.runFor(3 * TIMEOUT_MS);
    returns.push(!isRecorded(leader));
  }
  expect(returns).toEqual([true, true, false, false]);
});

it("a node does not wait out a long hold period while a partition rejects writes without it", () => {
  const { world, cluster, queue, leader, others, controller, device, send, isRecorded } = setup();
  for (let round = 0; round < 5; round++) {
    world.until(() => world.isr(TOPIC, others[0]!).length === 3);
    device(leader).stall();
    send(cluster.node(others[0]!)!.status()!.partitions[0]!.leader, `round ${round}`);
    world.until(() => isRecorded(leader), 2 * FAILOVER_MS);
    device(leader).unstall();
  }
  queue.runFor(3 * TIMEOUT_MS);
  expect(isRecorded(leader)).toBe(true);
  const survivor = controller()!;
  cluster.machine(others.find((id) => id !== survivor)!).kill();
  world.until(() => world.isr(TOPIC, survivor).includes(leader), 4 * TIMEOUT_MS);
});

import { createTopics, errorCodes } from "@chronik/kafka-protocol";
import { hostOf, oneWay, split } from "@chronik/simulator/internal";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it, vi } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
/** The server's default. Other simulations use one second. */
const SESSION_TIMEOUT_MS = 9000;

function topicOn(name: string, brokerIds: number[], minInSync = 2) {
  const configs = [{ name: "min.insync.replicas", value: String(minInSync) }];
  return { name, numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 0, brokerIds }], configs };
}

/** Starts three nodes with one partition. `follower` is neither its leader nor the controller. */
function setup(seed: number, { controllerLeads = false, minInSync = 2, electionTimeoutMs = 1000 } = {}) {
  const broker = { brokerSessionTimeoutMs: SESSION_TIMEOUT_MS, electionTimeoutMs };
  const world = new TestCluster({ seed, knobs: { broker } });
  const { cluster, queue } = world;
  world.startAll();
  const raftOf = (node: number) => cluster.node(node)!.status()!.raft;
  const controller = raftOf(1).leader!;
  const [follower, other] = cluster.ids.filter((id) => id !== controller) as [number, number];
  const [leader, third] = controllerLeads ? [controller, other] : [other, controller];
  const client = new TestClient(world);
  const topic = topicOn(TOPIC, [leader, follower, third], minInSync);
  client.request(controller, createTopics, { topics: [topic], timeoutMs: 5000 });
  client.produceAcked(TOPIC, ["first"]);
  queue.runFor(3000 + ((seed * 137) % 500));
  const partitionOn = (node: number) => cluster.inspect(node)!.services.replicas.all()[0]!.image;
  const cut = (node: number, ...others: number[]) => world.network.block(split([hostOf(node)], others.map(hostOf)));
  const stall = (node: number, durationMs: number) => {
    cluster.machine(node).pause();
    queue.runFor(durationMs);
    cluster.machine(node).resume();
  };
  const expectWriteWithin = (limitMs: number) => {
    const startMs = queue.nowMs;
    expect(client.produce(TOPIC, ["next"], { node: leader })?.errorCode).toBe(errorCodes.NONE);
    expect(queue.nowMs - startMs).toBeLessThan(limitMs);
  };
  const nodes = { controller, leader, follower, third };
  return { world, cluster, queue, client, ...nodes, raftOf, partitionOn, cut, stall, expectWriteWithin };
}

function reportsLink(cluster: TestCluster["cluster"], node: number): boolean {
  const { findings } = cluster.inspect(node)!.health.checks.report();
  return findings.some(({ kind }) => kind === "unreachableNode");
}

describe.each(seeds(3))("with the server's timeouts, seed %i", (seed) => {
  it.each(["follower", "controller"] as const)("a stalled %s leaves the ISR within 3 s, and returns", (role) => {
    const { world, cluster, leader, partitionOn, expectWriteWithin, [role]: stalled } = setup(seed);
    cluster.machine(stalled).pause();
    expectWriteWithin(3000);
    expect(partitionOn(leader).isr).not.toContain(stalled);
    cluster.machine(stalled).resume();
    world.until(() => partitionOn(leader).isr.length === 3, 3000);
    expect(partitionOn(leader)).toMatchObject({ leader, leaderEpoch: 0 });
  });

  it("a follower whose link to the leader is cut leaves the ISR within 3 s, and both report the link", () => {
    const { world, cluster, queue, leader, follower, third, partitionOn, cut, expectWriteWithin } = setup(seed);
    const heal = cut(leader, follower);
    expectWriteWithin(3000);
    const shrunk = partitionOn(leader);
    expect(shrunk).toMatchObject({ isr: [leader, third], leaderEpoch: 0 });
    queue.runFor(12_000);
    expect(partitionOn(leader)).toEqual(shrunk);
    expect([leader, follower, third].map((node) => reportsLink(cluster, node))).toEqual([true, true, false]);
    heal();
    world.until(() => partitionOn(leader).isr.length === 3, 5000);
    expect(cluster.ids.filter((node) => reportsLink(cluster, node))).toEqual([]);
  });

  describe.each([
    ["controller", "leader"],
    ["controller", "follower"],
    ["leader", "follower"],
  ] as const)("a cut between the %s and the %s", (oneRole, otherRole) => {
    it.each(["both", "forward", "backward", "reset"] as const)("(%s) moves no partition leader", (direction) => {
      const { world, cluster, queue, raftOf, [oneRole]: one, [otherRole]: other, controller, client } = setup(seed);
      const topics = cluster.ids.map((id) =>
        topicOn(`led-by-${id}`, [id, ...cluster.ids.filter((each) => each !== id)]),
      );
      client.request(controller, createTopics, { topics, timeoutMs: 5000 });
      queue.runFor(1000);
      const partitionsOn = (node: number) => {
        return cluster
          .inspect(node)!
          .services.replicas.all()
          .map(({ image }) => image);
      };
      const { term } = raftOf(controller);
      const [from, to] = direction === "backward" ? [other, one] : [one, other];
      if (direction === "reset") {
        world.network.reset(hostOf(from), hostOf(to));
        queue.runFor(10);
      }
      const isOneWay = direction === "forward" || direction === "backward";
      const heal = world.network.block((isOneWay ? oneWay : split)([hostOf(from)], [hostOf(to)]));
      const startMs = queue.nowMs;
      for (const node of cluster.ids) {
        expect(client.produce(`led-by-${node}`, ["next"], { node })?.errorCode).toBe(errorCodes.NONE);
      }
      expect(queue.nowMs - startMs).toBeLessThan(3000);

      queue.runFor(3 * SESSION_TIMEOUT_MS);
      const spared = cluster.ids.find((id) => id !== one && id !== other)!;
      const expected = { leader: spared, term: spared === controller ? term : term + 1 };
      for (const node of cluster.ids) expect(raftOf(node)).toMatchObject(expected);
      expect(cluster.ids.filter((node) => reportsLink(cluster, node))).toEqual([one, other].sort());
      heal();
      world.until(() => partitionsOn(spared).every(({ isr }) => isr.length === 3), 10_000);
      expect(partitionsOn(spared).map(({ leaderEpoch }) => leaderEpoch)).toEqual([0, 0, 0, 0]);
      expect(raftOf(spared)).toMatchObject(expected);
    });
  });

  it("a voter of an older version does not become the controller, and the node that is cut off is fenced", () => {
    const { world, cluster, controller, leader, follower, raftOf, partitionOn, cut } = setup(seed);
    for (const handler of cluster.inspect(follower)!.control.placement.peerHandlers)
      vi.spyOn(handler, "handle").mockReturnValue();
    cut(controller, leader);
    world.until(() => partitionOn(follower).leader === follower, SESSION_TIMEOUT_MS + 500);
    expect(raftOf(follower).leader).toBe(controller);
  });

  it("a node that is reachable but ignores Raft is fenced without moving the controller", () => {
    const { world, cluster, controller, leader, follower, raftOf, partitionOn } = setup(seed);
    const { term } = raftOf(controller);
    vi.spyOn(cluster.inspect(leader)!.voting.quorum, "accepts").mockReturnValue(false);
    world.until(() => partitionOn(follower).leader === follower, SESSION_TIMEOUT_MS + 500);
    expect(raftOf(follower)).toMatchObject({ leader: controller, term });
  });

  it("a node that starts while it is cut off from the controller rejoins", () => {
    const { world, cluster, queue, controller, leader, follower, partitionOn, cut } = setup(seed);
    cluster.machine(follower).kill();
    queue.runFor(5000);
    cut(controller, follower);
    cluster.machine(follower).start();
    world.until(() => partitionOn(leader).isr.includes(follower), 6000);
  });

  it.each([600, 900, 1200, 2200, 15_000])("a node that stalls for %i ms does not move the controller", (stallMs) => {
    const { queue, controller, leader, raftOf, stall } = setup(seed);
    const { term } = raftOf(controller);
    stall(leader, stallMs);
    queue.runFor(5000);
    expect(raftOf(controller)).toMatchObject({ leader: controller, term });
  });

  it("a follower that cannot reconnect after a reset leaves the ISR of an idle partition within 3 s", () => {
    const { world, queue, leader, follower, partitionOn, cut } = setup(seed);
    world.network.reset(hostOf(leader), hostOf(follower));
    queue.runFor(10);
    cut(leader, follower);
    world.until(() => !partitionOn(leader).isr.includes(follower), 3000);
  });

  it("a stalled follower stays in an ISR that is at its minimum", () => {
    const { leader, follower, partitionOn, stall, expectWriteWithin } = setup(seed, { minInSync: 3 });
    const before = partitionOn(leader);
    stall(follower, 7000);
    expectWriteWithin(2000);
    expect(partitionOn(leader)).toEqual(before);
  });

  it("the election timeout decides when a stalled Raft leader is replaced", () => {
    const { world, cluster, queue, controller, follower, raftOf } = setup(seed, { electionTimeoutMs: 8000 });
    cluster.machine(controller).pause();
    queue.runFor(3700);
    expect(raftOf(follower).leader).toBe(controller);
    world.until(() => ![controller, null].includes(raftOf(follower).leader), 4500);
  });

  it("a leader that is killed after the controller has moved is replaced within 0.5 s", () => {
    const { world, cluster, queue, controller, leader, follower, raftOf, partitionOn, cut } = setup(seed);
    cut(controller, leader);
    world.until(() => raftOf(leader).leader === follower, 2000);
    queue.runFor(100);
    cluster.machine(leader).kill();
    world.until(() => partitionOn(follower).leader === follower, 500);
  });

  describe.each([false, true])("a leader (controller: %s)", (controllerLeads) => {
    it.each([2200, 3000, 8000])("that stalls for %i ms keeps its leadership and its followers", (durationMs) => {
      const { queue, leader, partitionOn, stall, expectWriteWithin } = setup(seed, { controllerLeads, minInSync: 1 });
      const before = partitionOn(leader);
      stall(leader, durationMs);
      expectWriteWithin(2000);
      queue.runFor(SESSION_TIMEOUT_MS);
      expect(partitionOn(leader)).toEqual(before);
    });

    it.each([2200, 5000])("that is isolated for %i ms keeps its leadership and its followers", (durationMs) => {
      const { queue, leader, follower, third, partitionOn, cut } = setup(seed, { controllerLeads, minInSync: 1 });
      const before = partitionOn(leader);
      const heal = cut(leader, follower, third);
      queue.runFor(durationMs);
      heal();
      queue.runFor(SESSION_TIMEOUT_MS);
      expect(partitionOn(leader)).toEqual(before);
    });

    it("that stays silent is replaced after the session timeout", () => {
      const { world, cluster, queue, leader, follower, raftOf, partitionOn } = setup(seed, { controllerLeads });
      cluster.machine(leader).pause();
      queue.runFor(5000);
      expect([leader, null]).not.toContain(raftOf(follower).leader);
      queue.runFor(SESSION_TIMEOUT_MS - 5300);
      expect(partitionOn(follower).leader).toBe(leader);
      world.until(() => partitionOn(follower).leader === follower, controllerLeads ? 2500 : 500);
    });

    it.each([0, 1700, 4000])("that is killed after a stall of %i ms is replaced within 0.5 s", (stallMs) => {
      const { world, cluster, queue, leader, follower, partitionOn } = setup(seed, { controllerLeads });
      cluster.machine(leader).pause();
      queue.runFor(stallMs);
      cluster.machine(leader).kill();
      world.until(() => partitionOn(follower).leader === follower, 500);
    });
  });
});

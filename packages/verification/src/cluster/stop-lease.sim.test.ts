/** @module-tag long */

import type { StopVerdict } from "@chronik/broker";
import { createTopics } from "@chronik/kafka-protocol";
import { type ClusterKnobs, hostOf, split } from "@chronik/simulator/internal";
import { seeds } from "@chronik/testkit/test-size";
import { SeededRandom } from "@chronik/wal/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const LEASE_MS = 60_000;

afterEach(() => vi.restoreAllMocks());

/** Starts a cluster with one partition for each list of replicas. */
function setup(seed: number, knobs: ClusterKnobs = {}, replicas = [[1, 2, 3]]) {
  const world = new TestCluster({ seed, knobs });
  const { cluster, queue } = world;
  world.startAll();
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const configs = [{ name: "min.insync.replicas", value: "2" }];
  const topics = [{ name: "t", numPartitions: -1, replicationFactor: -1, assignments, configs }];
  expect(new TestClient(world).request(1, createTopics, { topics, timeoutMs: 5000 })?.topics[0]?.errorCode).toBe(0);
  queue.runFor(3000);
  const send = (node: number, done: (verdict: StopVerdict) => void, lease = true): void =>
    cluster.simNode(node)!.post((broker) => broker.canStop({ lease }, done));
  const askAll = (nodes: readonly number[], lease = true): StopVerdict[] => {
    const verdicts = new Map<number, StopVerdict>();
    for (const node of nodes) send(node, (verdict) => verdicts.set(node, verdict), lease);
    world.until(() => verdicts.size === nodes.length, 10_000);
    return nodes.map((node) => verdicts.get(node)!);
  };
  const ask = (node: number, lease = true): StopVerdict => askAll([node], lease)[0]!;
  const controller = (node = 1): number => cluster.node(node)!.status()!.raft.leader!;
  const others = (node: number): number[] => cluster.ids.filter((id) => id !== node);
  const isolate = (node: number) => world.network.block(split([hostOf(node)], others(node).map(hostOf)));
  const stop = (node: number): void => {
    cluster.machine(node).terminate();
    world.until(() => !cluster.liveNodes.includes(node));
  };
  const start = (node: number): void => {
    cluster.machine(node).start();
    world.until(() => cluster.readyNodes.includes(node));
  };
  return { world, cluster, queue, send, ask, askAll, controller, others, isolate, stop, start };
}

const heldBy = (node: number) => ({ ok: false, reason: expect.stringContaining(`node ${node} holds the lease`) });

it("only the holder reports the lease in its health report, until it expires", () => {
  const { cluster, queue, ask } = setup(1);
  const notes = () =>
    cluster.ids.flatMap((node) =>
      cluster
        .inspect(node)!
        .health.checks.report()
        .findings.filter(({ kind }) => kind === "stopLease"),
    );
  expect([ask(1, false).ok, notes()]).toEqual([true, []]);
  expect(ask(2).ok).toBe(true);
  expect(notes()).toMatchObject([{ isProblem: false, isLocal: true, message: expect.stringMatching(/^node 2 holds/) }]);
  queue.runFor(LEASE_MS);
  expect(notes()).toEqual([]);
});

describe.each(seeds(3))("seed %i", (seed) => {
  it("of three nodes that ask together, one may stop, and the others name it", () => {
    const { askAll } = setup(seed);
    const verdicts = askAll([1, 2, 3]);
    const holder = verdicts.findIndex(({ ok }) => ok) + 1;
    expect(verdicts.filter(({ ok }) => !ok)).toEqual([heldBy(holder), heldBy(holder)]);
  });

  it("the lease survives a controller change, also if the holder was the controller", () => {
    const { world, cluster, ask, controller, others } = setup(seed);
    const holder = controller();
    const [next, third] = others(holder) as [number, number];
    expect(ask(holder).ok).toBe(true);
    cluster.simNode(holder)!.post(() => cluster.inspect(holder)!.log.loop.transferLeadership(next));
    world.until(() => cluster.ids.every((node) => controller(node) === next));
    world.queue.runFor(500);
    expect([ask(next), ask(third), ask(holder).ok]).toEqual([heldBy(holder), heldBy(holder), true]);
  });

  it("a holder that is cut off counts as down, and still has its lease when it returns", () => {
    const { world, queue, ask, controller, others, isolate } = setup(seed);
    const holder = controller();
    const other = others(holder)[0]!;
    expect(ask(holder).ok).toBe(true);
    const heal = isolate(holder);
    for (let attempt = 0; attempt < 10; attempt++) {
      expect([ask(other).ok, ask(holder).ok]).toEqual([false, false]);
      queue.runFor(500);
    }
    heal();
    world.until(() => world.isr("t", other).length === 3);
    queue.runFor(3000);
    expect(ask(other)).toEqual(heldBy(holder));
  });

  it("nodes that all wait to restart take turns, and need not wait for a lease to expire", () => {
    const { world, cluster, queue, send } = setup(seed);
    const restarted: number[] = [];
    const poll = (node: number): void =>
      send(node, ({ ok }) => {
        if (!ok) return void queue.after(200, () => poll(node));
        expect(cluster.readyNodes.map((each) => world.isr("t", each).length)).toEqual([3, 3, 3]);
        restarted.push(node);
        queue.after(300, () => cluster.machine(node).terminate());
      });
    world.onStopped = (node) => queue.after(100, () => cluster.machine(node).start());
    for (const node of cluster.ids) poll(node);
    world.until(() => restarted.length === 3, LEASE_MS / 2);
    expect(world.fatal).toEqual([]);
  });
});

it.each(seeds(3))("at most two of five voters hold a lease, despite cuts, stalls and failovers, seed %i", (seed) => {
  const { world, cluster, queue, send, controller } = setup(seed, { nodeCount: 5 }, [[1, 2, 3]]);
  const random = new SeededRandom(seed);
  const leasedUntilMs = new Map<number, number>();
  const everHeld = new Set<number>();
  const onVerdict = (node: number, { ok }: StopVerdict): void => {
    if (!ok) return;
    leasedUntilMs.set(node, queue.nowMs + LEASE_MS);
    everHeld.add(node);
    const holders = cluster.ids.filter((each) => (leasedUntilMs.get(each) ?? 0) > queue.nowMs);
    expect(holders.length).toBeLessThanOrEqual(2);
    expect(holders.filter((each) => each <= 3).length).toBeLessThanOrEqual(1);
  };
  for (let round = 0; round < 40; round++) {
    for (const node of cluster.readyNodes) send(node, (verdict) => onVerdict(node, verdict));
    queue.runFor(random.below(10));
    const victim = random.below(2) === 0 ? (controller(cluster.readyNodes[0]) ?? 1) : 1 + random.below(5);
    const machine = cluster.machine(victim);
    const fault = random.below(4);
    const cutFrom = cluster.ids.filter((node) => node !== victim && random.below(3) > 0);
    const heal = fault === 0 ? world.network.block(split([hostOf(victim)], cutFrom.map(hostOf))) : () => {};
    if (fault === 1) machine.pause();
    queue.runFor(random.below(3000));
    heal();
    if (fault === 1) machine.resume();
    // Restarts free the leases, so that the next round is a race again.
    for (const node of fault === 2 ? [...leasedUntilMs.keys()] : []) {
      leasedUntilMs.delete(node);
      cluster.machine(node).kill();
      cluster.machine(node).start();
    }
    queue.runFor(random.below(3000));
  }
  expect(everHeld.size).toBeGreaterThan(1);
  expect(world.fatal).toEqual([]);
});

describe("a holder that never stops", () => {
  it("loses the lease 60 s after its last request", () => {
    const { queue, ask } = setup(1);
    expect(ask(1).ok).toBe(true);
    queue.runFor(30_000);
    expect([ask(2), ask(1).ok]).toEqual([heldBy(1), true]);
    queue.runFor(LEASE_MS - 2000);
    expect(ask(2)).toEqual(heldBy(1));
    queue.runFor(2000);
    expect(ask(2).ok).toBe(true);
  });

  it("cannot starve a node whose client retries once a minute", () => {
    const { queue, ask, askAll } = setup(1);
    const pollForAMinute = (): void => {
      for (let poll = 0; poll < 12; poll++) {
        askAll([1, 2]);
        queue.runFor(5000);
      }
    };
    for (let minute = 0; minute < 3; minute++) pollForAMinute();
    let minutes = 0;
    for (; minutes < 10 && !ask(3).ok; minutes++) pollForAMinute();
    expect(minutes).toBeGreaterThan(0);
    expect(minutes).toBeLessThanOrEqual(4);
  });
});

it("a request without a lease sees the holder, and blocks no other node", () => {
  const { ask, askAll } = setup(1);
  expect(askAll([1, 2, 3], false).map(({ ok }) => ok)).toEqual([true, true, true]);
  expect(ask(2).ok).toBe(true);
  expect(ask(1, false)).toEqual(heldBy(2));
});

it("a single node may stop", () => {
  expect(setup(1, { nodeCount: 1 }, [[1]]).ask(1).ok).toBe(true);
});

it("a node that is starting may stop, and holds the lease once it is up", () => {
  const { world, cluster, ask, stop } = setup(1);
  stop(3);
  cluster.machine(3).start();
  world.until(() => cluster.simNode(3)?.step === "waitingForLeader");
  expect(ask(3).ok).toBe(true);
  world.until(() => world.isr("t", 1).length === 3);
  world.queue.runFor(1000);
  expect(ask(1)).toEqual(heldBy(3));
});

it("nodes may stop together if the quorum and every partition can spare both", () => {
  const { ask } = setup(1, { nodeCount: 5 }, [[1, 2, 3]]);
  expect([1, 2, 4, 5].map((node) => ask(node))).toMatchObject([{ ok: true }, heldBy(1), { ok: true }, heldBy(4)]);
});

it.each([
  [1, 2],
  [2, 1],
])("the only voter and a node on another host do not stop together: %i, then %i", (first, second) => {
  const { ask } = setup(1, { joinersVote: false, broker: { voters: [1] } }, [[2, 3]]);
  expect([ask(first).ok, ask(second)]).toEqual([true, heldBy(first)]);
});

it("the lease of a host's first node covers its other nodes", () => {
  const knobs = { nodeCount: 6, nodesPerMachine: 2, joinersVote: false, broker: { voters: [1, 3, 5] } };
  const { world, ask, stop, start } = setup(1, knobs, [[2, 4, 6]]);
  stop(6);
  expect(ask(1).reason).toBe("1 partitions have too few other replicas in sync without the nodes of this host");
  start(6);
  world.until(() => world.isr("t", 2).length === 3);
  world.queue.runFor(1000);
  expect([ask(1).ok, ask(2).ok]).toEqual([true, true]);
  expect(ask(4)).toEqual(heldBy(1));
});

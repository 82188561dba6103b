import { expect, it, vi } from "vitest";
import type { BackupService } from "../backup/index.ts";
import { PEER_REQUESTS } from "../peers/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { SimNode } from "../testing/sim-node.ts";
import { assemblyOf } from "./broker-node.ts";

const ORDER = [
  ...["backup", "registration", "controller"],
  ...["ticker", "groups", "transactions", "deadLetters", "store", "coordinator", "scheduler"],
  ...["appender", "schemaLog", "scrubber", "replicas", "metadata", "changeLog", "loop"],
];

it("a node stops its components in a fixed order", () => {
  const backup = { start() {}, stop() {}, controllerChanged() {}, topicsChanged() {}, storeLastPoint: () => null };
  const sim = new SimNode({ seed: 1, createBackup: () => backup as unknown as BackupService });
  sim.start();
  const node = assemblyOf(sim.node)!;
  const components: Record<string, object | null> = Object.assign({}, ...Object.values(node), {
    backup: node.backup.service,
    groups: node.groups.coordinator,
    transactions: node.transactions.coordinator,
    coordinator: node.share.coordinator,
  });
  const spies = ORDER.map((name) => {
    const component = components[name] as { stop(): void };
    return { name, spy: vi.spyOn(component, ("stop" in component ? "stop" : "close") as "stop") };
  });
  const done = vi.fn();
  sim.node.shutdown(done);
  sim.until(() => done.mock.calls.length > 0);
  expect(spies.filter(({ spy }) => spy.mock.calls.length === 0)).toEqual([]);
  spies.sort((a, b) => a.spy.mock.invocationCallOrder[0]! - b.spy.mock.invocationCallOrder[0]!);
  expect(spies.map(({ name }) => name)).toEqual(ORDER);
});

it("a node ends the lifetimes of its subsystems, and with them their tasks, in a fixed order", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  const assembly = assemblyOf(sim.node)!;
  const names = new Map<unknown, string>(Object.entries(assembly).map(([name, part]) => [part, name]));
  const stop = vi.spyOn(assembly.running, "stop");
  const done = vi.fn();
  sim.node.shutdown(done);
  sim.until(() => done.mock.calls.length > 0);
  expect(stop.mock.calls.map(([subsystem]) => names.get(subsystem))).toEqual([
    ...["stopping", "mirror", "backup", "stalledDisks", "users", "membership", "health"],
    ...["control", "voting", "elections"],
    ...["producing", "groups", "transactions", "share", "schedule", "appending", "schemas"],
    ...["maintenance", "retention", "queues", "partitions", "time", "log"],
  ]);
});

it("a node has a handler for every peer request, whose kind fits a byte", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  const owners = [...Object.values(assemblyOf(sim.node)!), sim.node.metrics] as Subsystem[];
  const handled = owners.flatMap(({ peerHandlers = [] }) => peerHandlers.map(({ kind }) => kind));
  expect(new Set(handled)).toEqual(new Set(Object.values(PEER_REQUESTS).map(({ kind }) => kind % 256)));
});

it("a node that is shut down while it starts Raft starts nothing further", () => {
  const onEvent = vi.fn().mockImplementationOnce(() => {
    vi.spyOn(assemblyOf(sim.node)!.voting.clocks, "run");
    sim.node.shutdown(() => {});
  });
  const sim: SimNode = new SimNode({ seed: 1, ports: { onEvent } });
  // It never registers.
  expect(() => sim.start()).toThrow();
  expect(onEvent).toHaveBeenCalled();
  expect(assemblyOf(sim.node)!.voting.clocks.run).not.toHaveBeenCalled();
});

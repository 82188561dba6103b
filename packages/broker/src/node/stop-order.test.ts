import { expect, it, vi } from "vitest";
import { inspectNode } from "../testing/index.ts";
import { SimNode } from "../testing/sim-node.ts";

/** What proposes metadata stops first, then what writes to replicas, then the replicas, and last the metadata log. */
const ORDER = [
  ...["stopLease", "registration", "diskReport", "health", "controller", "leaderBalance", "replicaGrowth"],
  ...["uncleanElections", "autoRebalance", "featureUpgrade", "bootstrapUsers", "expiredTokens", "quorum", "clocks"],
  ...["ticker", "leaderWatch", "groups", "transactions", "deadLetters", "store", "coordinator", "scheduler"],
  ...["appender", "schemaLog", "cleaner", "scrubber", "diskSpaceWarning", "journalSpaceWarning", "retention"],
  ...["backlogWatch", "producerExpiration", "replicas", "metadata", "changeLog", "loop"],
];

it("a node stops its components in a fixed order", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  const parts = inspectNode(sim.node)!;
  const components: Record<string, object | null> = { ...parts, ...parts.shareGroups };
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

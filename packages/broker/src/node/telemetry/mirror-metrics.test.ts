import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { MetadataCommand } from "../../metadata/index.ts";
import { expectedSettings, type MirrorSettings, promotedEntry, settingsEntry } from "../../mirror/settings.ts";
import { readMetrics } from "../../testing/read-metrics.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { assemblyOf } from "../broker-node.ts";

const SETTINGS: MirrorSettings = {
  state: "following",
  sourceClusterId: "source",
  topics: ["*"],
  excludedTopics: [],
  skippedParts: [],
  bytesPerSecond: 0,
  keepsRecords: false,
  sinceMs: -1,
};
const IDS = { a: "a".repeat(32), b: "b".repeat(32) };
const UNKNOWN = Number.POSITIVE_INFINITY;

/** A node that mirrors the topics `a` and `b`, with two partitions each, and cannot reach their source. */
function mirroring() {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  const { services, mirror } = assemblyOf(sim.node)!;
  const commit = (command: MetadataCommand) => {
    let error: number | undefined;
    services.propose(command, { timeoutMs: 5000 }, (result) => (error = result.error));
    sim.until(() => error !== undefined);
    expect(error).toBe(errorCodes.NONE);
    sim.advance(500);
  };
  const alter = (entry: { name: string; value: string }, promoted: string[] = []) => {
    const expected = expectedSettings(services.image());
    commit({ kind: "alterMirror", expected, replace: false, entries: [entry], promoted, skippedSchemaIds: 0 });
  };
  alter(settingsEntry(SETTINGS));
  for (const [name, topicId] of Object.entries(IDS)) {
    const placement = { partitionCount: 2, replicationFactor: 1, placementSeed: 0, assignments: null };
    const mirror = { sourceTopicId: topicId, positions: new Map() };
    commit({ kind: "createTopic", name, topicId, ...placement, configs: [], mirror });
  }
  return { sim, copier: mirror!.copier, commit, alter };
}

function metricsOf(sim: SimNode): Record<string, number> {
  const own = [...readMetrics(sim.node.metrics)].filter(([name]) => name.startsWith("chronik_mirror_"));
  return Object.fromEntries(own.map(([name, value]) => [name.replace("chronik_mirror_", ""), value]));
}

it("has no series without a mirror", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  expect(metricsOf(sim)).toEqual({});
});

it("reports an infinite lag while the source has never been reached", () => {
  const { sim } = mirroring();
  sim.advance(6000);
  expect(metricsOf(sim)).toEqual({
    'lag_seconds{topic="a"}': UNKNOWN,
    'lag_seconds{topic="b"}': UNKNOWN,
    'lag_offsets{topic="a"}': UNKNOWN,
    'lag_offsets{topic="b"}': UNKNOWN,
    'copied_bytes_total{topic="a"}': 0,
    'copied_bytes_total{topic="b"}': 0,
    failing_partitions: 4,
    stopped_topics: 0,
    late_write_topics: 0,
    group_offsets_age_seconds: UNKNOWN,
  });
});

it("reports the greatest age and the sum of the offsets of a topic's partitions, once all are known", () => {
  const { sim, copier } = mirroring();
  const nowMs = assemblyOf(sim.node)!.services.ports.clock.nowMs();
  const [first, second] = copier.copies().filter(({ partition }) => partition.topic === "a");
  Object.assign(first!, { sourceEndOffset: 7, currentAtMs: nowMs - 2500 });
  expect(metricsOf(sim)).toMatchObject({ 'lag_seconds{topic="a"}': UNKNOWN, 'lag_offsets{topic="a"}': UNKNOWN });
  Object.assign(second!, { sourceEndOffset: 3, currentAtMs: nowMs - 1000 });
  expect(metricsOf(sim)).toMatchObject({ 'lag_seconds{topic="a"}': 2.5, 'lag_offsets{topic="a"}': 10 });
});

it("counts stopped topics instead of reporting their lag", () => {
  const { sim, commit, alter } = mirroring();
  commit({ kind: "stopMirrorTopics", topicIds: [IDS.a], reason: "it was deleted at the source" });
  sim.advance(6000);
  expect(metricsOf(sim)).toMatchObject({ stopped_topics: 1, failing_partitions: 2, 'lag_seconds{topic="b"}': UNKNOWN });
  expect(Object.keys(metricsOf(sim))).not.toContain('lag_seconds{topic="a"}');
  alter(settingsEntry({ ...SETTINGS, state: "stopped" }));
  expect(metricsOf(sim)).toEqual({ stopped_topics: 2, failing_partitions: 0, late_write_topics: 0 });
});

it("forgets a topic that is deleted or promoted, and counts late writes", () => {
  const { sim, copier, commit, alter } = mirroring();
  for (const topic of ["a", "b"]) {
    copier.copiedBytes.set(topic, 100);
    copier.skipped.set(topic, { topic, partition: 0, from: 1, to: 2, atMs: 0 });
  }
  commit({ kind: "deleteTopic", topicId: IDS.a });
  expect([...copier.skipped.keys(), ...copier.copiedBytes.keys()]).toEqual(["b", "b"]);
  expect(metricsOf(sim)).toMatchObject({ 'copied_bytes_total{topic="b"}': 100 });
  alter(promotedEntry("b", { sourceTopicId: IDS.b, endOffsets: [0, 0], hasLateWrites: true }), [IDS.b]);
  alter(settingsEntry({ ...SETTINGS, state: "promoted" }));
  expect(copier.skipped.size).toBe(0);
  expect(metricsOf(sim)).toEqual({ stopped_topics: 0, failing_partitions: 0, late_write_topics: 1 });
});

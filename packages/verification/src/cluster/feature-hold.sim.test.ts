/**
 * Upgrades and rollbacks with a held feature level. The older release is this code with a lower `FEATURE_LEVEL`, which
 * is what it advertises and the highest level of metadata that it reads.
 *
 * @module-tag long
 */
import { recoverQuorum } from "@chronik/broker/recovery";
import {
  alterConfigs,
  createPartitions,
  deleteTopics,
  errorCodes,
  incrementalAlterConfigs,
  updateFeatures,
} from "@chronik/kafka-protocol";
import { SMALL_STORAGE } from "@chronik/simulator/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { describe, expect, it, vi } from "vitest";
import * as levels from "../../../broker/src/metadata/feature-level.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const OLD: number = levels.LEVELS.shareGroups;
const NEW = levels.FEATURE_LEVEL;
const HOLD = "feature.level.hold";
const BROKER = 4;

const release = { level: NEW };

function setup({ held = true, raftSnapshotEntries = 10_000 } = {}) {
  release.level = OLD;
  vi.spyOn(levels, "FEATURE_LEVEL", "get").mockImplementation(() => release.level);
  const world = new TestCluster({ seed: 1, knobs: { storage: { ...SMALL_STORAGE, raftSnapshotEntries } } });
  const { cluster } = world;
  world.startAll();
  const client = new TestClient(world);
  client.createTopic("t");
  client.produceAcked("t", ["a"]);
  const configure = (name: string, value: string, resourceName = "") => {
    const resources = [{ resourceType: BROKER, resourceName, configs: [{ name, configOperation: 0, value }] }];
    return client.request(1, incrementalAlterConfigs, { resources, validateOnly: false })!.responses[0]!;
  };
  const hold = () => expect(configure(HOLD, "true").errorCode).toBe(errorCodes.NONE);
  const stop = (...ids: number[]) => {
    for (const id of ids) cluster.machine(id).kill();
  };
  /** A node advertises the level with which it was started. */
  const start = (level: number, ...ids: number[]) => {
    const { level: newest } = release;
    release.level = level;
    for (const id of ids) cluster.machine(id).start();
    release.level = Math.max(level, newest);
    world.until(() => ids.every((id) => cluster.readyNodes.includes(id)));
  };
  const restart = (level: number, ...ids: number[]) => {
    for (const id of ids) {
      stop(id);
      start(level, id);
    }
  };
  const expectLevel = (level: number) => {
    world.queue.runFor(3000);
    expect(cluster.readyNodes.map((id) => cluster.node(id)!.status()!.featureLevel)).toEqual(
      cluster.liveNodes.map(() => level),
    );
    expect(world.fatal).toEqual([]);
  };
  /** Fails if any node has stored metadata of the new level. */
  const rollBack = () => {
    expectLevel(OLD);
    stop(1, 2, 3);
    release.level = OLD;
    start(OLD, 1, 2, 3);
    expectLevel(OLD);
  };
  const finalize = (validateOnly = false) => {
    const featureUpdates = [{ feature: "chronik.feature.level", maxVersionLevel: NEW, upgradeType: 1 }];
    return client.request(1, updateFeatures, { featureUpdates, timeoutMs: 5000, validateOnly })!;
  };
  if (held) hold();
  return { world, cluster, client, configure, hold, stop, start, restart, expectLevel, rollBack, finalize };
}

it("an upgrade is finalized automatically by default", () => {
  const { stop, start, restart, expectLevel } = setup({ held: false });
  stop(1, 2, 3);
  start(NEW, 1, 2);
  start(OLD, 3);
  expectLevel(OLD);
  restart(NEW, 3);
  expectLevel(NEW);
});

describe("a held feature level", () => {
  it.each([10_000, 3])("survives failovers, restarts and a rollback, with a snapshot every %i entries", (entries) => {
    const { client, restart, stop, start, rollBack, finalize, expectLevel } = setup({ raftSnapshotEntries: entries });
    restart(NEW, 1, 2, 3, 1, 2, 3);
    stop(1, 2, 3);
    start(NEW, 1, 2, 3);
    client.produceAcked("t", ["b"]);
    rollBack();
    expect(client.consume("t")).toEqual(["a", "b"]);
    restart(NEW, 1, 2, 3);
    expect(finalize(true).errorCode).toBe(errorCodes.NONE);
    expectLevel(OLD);
    expect(finalize().errorCode).toBe(errorCodes.NONE);
    expectLevel(NEW);
  });

  it("survives a node that loses its disk, and one that is restored from before the hold", () => {
    const { world, cluster, hold, restart, stop, start, rollBack } = setup({ held: false });
    stop(2);
    const backup = cluster.machine(2).takeSnapshot();
    start(OLD, 2);
    hold();
    restart(NEW, 1, 2, 3);
    stop(3);
    cluster.machine(3).wipe();
    start(NEW, 3);
    world.queue.runFor(3000);
    stop(2);
    cluster.machine(2).rollBackTo(backup);
    start(NEW, 2);
    rollBack();
  });

  it("survives a quorum recovery from a node that never saw it", () => {
    const { cluster, hold, stop, start, expectLevel, rollBack } = setup({ held: false });
    stop(3);
    hold();
    stop(1, 2);
    release.level = NEW;
    const scheduler = new SimScheduler(new SeededRandom(1));
    const disk = cluster.machine(3).disk.fork(scheduler);
    const { defer, timers } = scheduler;
    const done = vi.fn();
    recoverQuorum({ disk, dataFolder: "/data", nodeId: 3, incarnation: "f".repeat(32), defer, timers }, done);
    scheduler.drain();
    expect(done).toHaveBeenCalledWith(null);
    cluster.machine(3).rollBackTo({ disk });
    start(NEW, 3);
    for (const id of [1, 2]) cluster.machine(id).wipe();
    start(NEW, 1, 2);
    expectLevel(OLD);
    rollBack();
  });

  it("is not finalized while a node that advertised the new level is down or downgraded", () => {
    const { world, restart, stop, start, finalize, expectLevel } = setup();
    restart(NEW, 1, 2, 3);
    stop(3);
    world.queue.runFor(3000);
    expect(finalize().errorMessage).toContain("node 3 is offline");
    start(OLD, 3);
    expect(finalize().errorMessage).toContain(`node 3 supports feature level ${OLD}, not ${NEW}`);
    restart(NEW, 3);
    expectLevel(OLD);
  });

  it("is not ended by a replacement of the cluster's defaults, and cannot be set in a misleading way", () => {
    const { client, configure, restart, expectLevel } = setup();
    restart(NEW, 1, 2, 3);
    const resources = [
      { resourceType: BROKER, resourceName: "", configs: [{ name: "log.retention.ms", value: "-1" }] },
    ];
    expect(client.request(1, alterConfigs, { resources, validateOnly: false })!.responses[0]!.errorCode).toBe(0);
    expect(configure(HOLD, "false").errorMessage).toContain("chronik features finalize");
    expect(configure(HOLD, "true", "1").errorMessage).toContain("cannot be set for one node");
    expect(configure("cluster.expected.size", "3", "1").errorMessage).toContain("cannot be set for one node");
    expectLevel(OLD);
  });

  it("keeps deletion protection out of the metadata, but protects the internal topics", () => {
    const { client, restart, rollBack } = setup();
    restart(NEW, 1, 2, 3);
    client.createTopic("_schemas");
    const alter = (resourceName: string, name: string, value: string) => {
      const resources = [{ resourceType: 2, resourceName, configs: [{ name, configOperation: 0, value }] }];
      return client.request(1, incrementalAlterConfigs, { resources, validateOnly: false })!.responses[0]!;
    };
    expect(alter("t", "retention.ms", "-1").errorCode).toBe(errorCodes.NONE);
    expect(alter("t", "deletion.protection.enable", "true").errorMessage).toContain("the upgrade is finalized");
    expect(alter("_schemas", "cleanup.policy", "compact").errorCode).toBe(errorCodes.NONE);
    const advice = expect.stringContaining("chronik features finalize");
    const denied = { errorCode: errorCodes.POLICY_VIOLATION, errorMessage: advice };
    expect(alter("_schemas", "cleanup.policy", "delete")).toMatchObject(denied);
    const deletion = client.request(1, deleteTopics, { topics: [{ name: "_schemas" }], timeoutMs: 5000 })!;
    expect(deletion.responses).toMatchObject([denied]);
    const topics = [{ name: "_schemas", count: 9, assignments: null }];
    expect(client.request(1, createPartitions, { topics, timeoutMs: 5000 })!.results).toMatchObject([denied]);
    rollBack();
  });
});

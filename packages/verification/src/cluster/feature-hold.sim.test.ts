/**
 * Upgrades and rollbacks, with and without a hold on the feature level. The older release is this code with a lower
 * `FEATURE_LEVEL`, which is what it advertises and the highest level of metadata that it reads.
 *
 * @module-tag long
 */

import { recoverQuorum } from "@chronik/broker/recovery";
import {
  alterConfigs,
  createTopics,
  describeConfigs,
  errorCodes,
  incrementalAlterConfigs,
  updateFeatures,
} from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { SMALL_STORAGE } from "@chronik/simulator/internal";
import { sleep } from "@chronik/wal/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { describe, expect, it, vi } from "vitest";
import * as upgrades from "../../../broker/src/controller/duties/feature-upgrade.ts";
import * as levels from "../../../broker/src/metadata/feature-level.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const OLD: number = levels.LEVELS.oldest;
const NEW = levels.FEATURE_LEVEL;
const HOLD = "feature.level.hold";
const TOPIC = 2;
const BROKER = 4;
const DELAY_MS = 60_000;
const NEW_SETTING = { name: "leader.only.acks.enable", value: "true" };

interface Setting {
  readonly name: string;
  readonly value: string | null;
  readonly configOperation?: number;
}

const release = { level: NEW };

function setup({ held = true, raftSnapshotEntries = 10_000, finalizeDelayMs = DELAY_MS, nodeCount = 3 } = {}) {
  release.level = OLD;
  vi.spyOn(levels, "FEATURE_LEVEL", "get").mockImplementation(() => release.level);
  const knobs = { nodeCount, broker: { finalizeDelayMs }, storage: { ...SMALL_STORAGE, raftSnapshotEntries } };
  const world = new TestCluster({ seed: 1, knobs, keepTrace: true });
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
  const alter = (resourceType: number, resourceName: string, config: Setting, validateOnly = false) => {
    const resources = [{ resourceType, resourceName, configs: [{ configOperation: 0, ...config }] }];
    return client.request(1, incrementalAlterConfigs, { resources, validateOnly })!.responses[0]!.errorCode;
  };
  const note = () =>
    client.request(1, describeHealth, {})!.health!.findings.find(({ kind }) => kind === "unfinalizedUpgrade");
  if (held) hold();
  return {
    alter,
    note,
    world,
    cluster,
    client,
    configure,
    hold,
    stop,
    start,
    restart,
    expectLevel,
    rollBack,
    finalize,
  };
}

it("an upgrade is finalized with the last node if the delay is 0", () => {
  const { stop, start, restart, expectLevel } = setup({ held: false, finalizeDelayMs: 0 });
  stop(1, 2, 3);
  start(NEW, 1, 2);
  start(OLD, 3);
  expectLevel(OLD);
  restart(NEW, 3);
  expectLevel(NEW);
});

describe("an upgrade without a hold", () => {
  function upgraded(options: Parameters<typeof setup>[0] = {}) {
    const scene = setup({ ...options, held: false });
    const { ids } = scene.cluster;
    scene.stop(...ids);
    scene.start(NEW, ...ids);
    scene.world.queue.runFor(1000);
    return scene;
  }

  it("can be rolled back after ordinary work, and is finalized on request", () => {
    const { client, alter, note, rollBack, restart, finalize, expectLevel } = upgraded();
    client.createTopic("u");
    client.produceAcked("u", ["b"]);
    expect(alter(TOPIC, "t", { name: "retention.ms", value: "-1" })).toBe(errorCodes.NONE);
    expect(note()).toMatchObject({ isProblem: false, advice: expect.stringMatching(/for another [\d.]+ s,/) });
    rollBack();
    restart(NEW, 1, 2, 3);
    expect(finalize().errorCode).toBe(errorCodes.NONE);
    expectLevel(NEW);
    expect(note()).toBeUndefined();
  });

  it.each([10_000, 3])("keeps the elapsed time across restarts, with a snapshot every %i entries", (entries) => {
    const { world, restart, stop, start, expectLevel } = upgraded({ raftSnapshotEntries: entries });
    world.queue.runFor(DELAY_MS / 3);
    restart(NEW, 1, 2, 3, 1, 2, 3);
    // A process that ends before the leader has recorded its registration counts as a rollback.
    world.queue.runFor(50);
    stop(1, 2, 3);
    world.queue.runFor(10 * DELAY_MS);
    start(NEW, 1, 2, 3);
    world.queue.runFor(DELAY_MS / 3);
    expectLevel(OLD);
    world.queue.runFor(DELAY_MS / 3);
    expectLevel(NEW);
  });

  it.each([
    ["one node of three", 3, [2]],
    ["all nodes at once", 3, [1, 2, 3]],
    ["a single node", 1, [1]],
  ])("starts the delay again after a rollback of %s", (_what, nodeCount, ids) => {
    const { world, stop, start, expectLevel } = upgraded({ nodeCount });
    world.queue.runFor(0.7 * DELAY_MS);
    // The older release knows nothing of the stored time.
    const older = vi.spyOn(upgrades, "finalizeUpgrades");
    if (ids.length === nodeCount) older.mockImplementation(() => sleep(0));
    stop(...ids);
    start(OLD, ...ids);
    stop(...ids);
    older.mockRestore();
    start(NEW, ...ids);
    world.queue.runFor(0.7 * DELAY_MS);
    expectLevel(OLD);
    world.queue.runFor(0.3 * DELAY_MS);
    expectLevel(NEW);
  });

  it.each([1, 3])("ignores the wall clocks of %i nodes", (nodeCount) => {
    const { world, cluster, stop, start, expectLevel } = upgraded({ nodeCount });
    for (const id of cluster.ids) cluster.machine(id).clock.jumpWall(365 * 86_400_000);
    expectLevel(OLD);
    stop(...cluster.ids);
    start(NEW, ...cluster.ids);
    expectLevel(OLD);
    world.queue.runFor(DELAY_MS);
    expectLevel(NEW);
  });

  it("is finalized by a request that uses a new feature, which succeeds", () => {
    const { world, alter, expectLevel } = upgraded();
    expect(alter(TOPIC, "t", NEW_SETTING)).toBe(errorCodes.NONE);
    expectLevel(NEW);
    expect(JSON.stringify(world.trace.lines())).toContain(`a request used the setting ${NEW_SETTING.name}`);
  });

  it("is finalized by a new topic that needs it", () => {
    const { client, expectLevel } = upgraded();
    const topics = [{ name: "u", numPartitions: 1, replicationFactor: 3, configs: [NEW_SETTING] }];
    expect(client.request(1, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
    expectLevel(NEW);
  });

  it("is not finalized by a validation, an invalid request, or a change of the controller's state", () => {
    const { client, alter, rollBack } = upgraded();
    expect(alter(TOPIC, "t", NEW_SETTING, true)).toBe(errorCodes.NONE);
    expect(alter(TOPIC, "t", { ...NEW_SETTING, value: "perhaps" })).toBe(errorCodes.INVALID_CONFIG);
    expect(alter(TOPIC, "missing", NEW_SETTING)).toBe(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    expect(alter(TOPIC, "t", { ...NEW_SETTING, configOperation: 1 })).toBe(errorCodes.NONE);
    expect(alter(BROKER, "", { name: "feature.level.request", value: `${NEW} x` })).toBe(errorCodes.INVALID_REQUEST);
    expect(alter(BROKER, "", { name: HOLD, value: null, configOperation: 1 })).toBe(errorCodes.NONE);
    const resources = [{ resourceType: BROKER, resourceName: "", configurationKeys: null }];
    expect(client.request(1, describeConfigs, { resources })!.results[0]!.configs).toEqual([]);
    rollBack();
  });

  it("is not finalized later by a request that was rejected while a node was down", () => {
    const { world, alter, stop, start, rollBack } = upgraded();
    stop(3);
    world.queue.runFor(3000);
    expect(alter(TOPIC, "t", NEW_SETTING)).toBe(errorCodes.INVALID_CONFIG);
    start(NEW, 3);
    rollBack();
  });
});

describe("a held feature level", () => {
  it.each([0, 2 * DELAY_MS])("is finalized only by deleting the hold, after %i ms", (waitMs) => {
    const { world, alter, note, restart, expectLevel } = setup();
    restart(NEW, 1, 2, 3);
    world.queue.runFor(waitMs);
    expectLevel(OLD);
    expect(note()!.advice).toContain("held");
    expect(alter(BROKER, "", { name: HOLD, value: null, configOperation: 1 })).toBe(errorCodes.NONE);
    expectLevel(NEW);
  });

  it.each([10_000, 3])("survives failovers, restarts and a rollback, with a snapshot every %i entries", (entries) => {
    const { client, restart, stop, start, rollBack, finalize, expectLevel } = setup({
      raftSnapshotEntries: entries,
      finalizeDelayMs: 0,
    });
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
    const { world, cluster, hold, restart, stop, start, rollBack } = setup({ held: false, finalizeDelayMs: 0 });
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
    const { cluster, hold, stop, start, expectLevel, rollBack } = setup({ held: false, finalizeDelayMs: 0 });
    stop(3);
    hold();
    stop(1, 2);
    release.level = NEW;
    const scheduler = new SimScheduler(new SeededRandom(1));
    const disk = cluster.machine(3).disk.fork(scheduler);
    const { defer, timers } = scheduler;
    const done = vi.fn();
    recoverQuorum({ disk, dataDir: "/data", nodeId: 3, incarnation: "f".repeat(32), defer, timers }, done);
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
    const { world, restart, stop, start, finalize, expectLevel } = setup({ finalizeDelayMs: 0 });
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
    const { client, configure, restart, expectLevel } = setup({ finalizeDelayMs: 0 });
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
});

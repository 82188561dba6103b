import type { PeerStatus, ProposeResult, Status } from "@chronik/raft-core";
import { Scope } from "@chronik/wal/internal";
import { describe, expect, it } from "vitest";
import type { MetadataCommand } from "../../metadata/command.ts";
import { HOLD } from "../../metadata/feature-hold.ts";
import { FEATURE_LEVEL, LEVELS } from "../../metadata/feature-level.ts";
import { ALL_NODES, EMPTY_IMAGE } from "../../metadata/image.ts";
import { decodeProposal } from "../../metadata/proposal-codec.ts";
import { TestCluster } from "../../metadata/testing/cluster.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { finalizeUpgrades } from "./feature-upgrade.ts";
import { FakeLogger } from "./testing/fake-metadata.ts";

const OLD = LEVELS.oldest;
const RAISE = { kind: "setFeatureLevel", level: FEATURE_LEVEL };

function hold(value = "true"): MetadataCommand {
  return { kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes: [{ ...HOLD, value }] };
}

/** The leader of three upgraded nodes whose cluster is still at an older level. */
function setup() {
  const time = new VirtualTime();
  const cluster = new TestCluster();
  cluster.image = { ...EMPTY_IMAGE, featureLevel: OLD };
  cluster.register(1, 2, 3);
  const levels = new Map<number, number | null>([1, 2, 3].map((nodeId) => [nodeId, FEATURE_LEVEL]));
  const peer = { recentActive: true };
  const peers: Status["peers"] = new Map([[2, peer as PeerStatus]]);
  /** The entries that are in the log but not applied. */
  const appended: MetadataCommand[] = [];
  const logger = new FakeLogger();
  const task = finalizeUpgrades({
    nodeId: 1,
    incarnation: "1-first",
    metadata: {
      get image() {
        return cluster.image;
      },
      flush: () => {},
      onChange: () => () => {},
    },
    loop: {
      status: () => {
        const applied = cluster.image.appliedIndex;
        return { ready: true, applied, lastIndex: applied + appended.length, peers } as Status;
      },
      propose: ([entry]) => {
        appended.push(decodeProposal(entry!).command);
        return { ok: true } as ProposeResult;
      },
    },
    supportedLevels: () => levels,
    delayMs: 0,
    clock: time,
    logger,
  });
  new Scope(time).run(task);
  const commit = () => {
    for (const command of appended.splice(0)) cluster.do(command);
  };
  return { time, cluster, levels, peer, appended, commit, logger };
}

describe("finalizeUpgrades", () => {
  it.each([OLD, null])("raises the level once, when the last node that supported %s is upgraded", (before) => {
    const { time, cluster, levels, appended, commit, logger } = setup();
    levels.set(3, before);
    time.advance(10_000);
    expect(appended).toEqual([]);
    levels.set(3, FEATURE_LEVEL);
    time.advance(10_000);
    expect(appended).toEqual([RAISE]);
    commit();
    time.advance(10_000);
    expect(appended).toEqual([]);
    expect(cluster.image.featureLevel).toBe(FEATURE_LEVEL);
    expect(logger.lines).toEqual([expect.stringContaining("feature level was raised")]);
  });

  it.each(["true", "a value that an older release accepted"])(
    "respects a hold of %s, even before it is applied",
    (value) => {
      const { time, appended, commit, logger } = setup();
      appended.push(hold(value));
      time.advance(10_000);
      expect(appended).toEqual([hold(value)]);
      commit();
      time.advance(10_000);
      expect(appended).not.toContainEqual(RAISE);
      expect(logger.lines).toEqual([expect.stringContaining("the feature level is held")]);
    },
  );

  it("waits for a node that is connected but silent", () => {
    const { time, peer, appended } = setup();
    peer.recentActive = false;
    time.advance(10_000);
    expect(appended).toEqual([]);
  });
});

import { describe, expect, it } from "vitest";
import { FEATURE_LEVEL, IMPLICIT_LEVEL } from "../../metadata/feature-level.ts";
import { EMPTY_IMAGE } from "../../metadata/image.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { FeatureUpgrade } from "./feature-upgrade.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

/** A cluster at feature level 0, seen from node 1. */
function setup(levels: Record<number, number>) {
  const time = new VirtualTime();
  const metadata = new FakeMetadata();
  metadata.cluster.image = EMPTY_IMAGE;
  metadata.cluster.register(1, 2);
  const upgrade = new FeatureUpgrade({
    nodeId: 1,
    metadata,
    members: () => [1, 2, 3],
    levelOf: (nodeId) => levels[nodeId],
    timers: time,
    logger: new FakeLogger(),
  });
  return { time, metadata, upgrade, levels };
}

const AGREEMENT = { kind: "setFeatureLevel", level: FEATURE_LEVEL };

describe("FeatureUpgrade", () => {
  it("raises the feature level once the last node supports it", () => {
    const { time, metadata, upgrade, levels } = setup({ 2: FEATURE_LEVEL, 3: IMPLICIT_LEVEL });
    upgrade.start();
    time.advance(10_000);
    expect(metadata.proposed).toEqual([]);
    levels[3] = FEATURE_LEVEL;
    time.advance(1000);
    expect(metadata.proposed).toEqual([AGREEMENT]);
    metadata.commit();
    time.advance(10_000);
    expect(metadata.proposed).toEqual([]);
    expect(metadata.image.featureLevel).toBe(FEATURE_LEVEL);
  });

  it.each([2, 3])("waits for node %i, registered or not, while it is offline", (offline) => {
    const { time, metadata, upgrade, levels } = setup({ 2: FEATURE_LEVEL, 3: FEATURE_LEVEL });
    delete levels[offline];
    upgrade.start();
    time.advance(10_000);
    expect(metadata.proposed).toEqual([]);
  });

  it("leaves a new cluster to the first node that registers", () => {
    const { time, metadata, upgrade } = setup({ 2: FEATURE_LEVEL, 3: FEATURE_LEVEL });
    metadata.cluster.image = EMPTY_IMAGE;
    upgrade.start();
    time.advance(10_000);
    expect(metadata.proposed).toEqual([]);
  });

  it("retries a rejected proposal until it is stopped", () => {
    const { time, metadata, upgrade } = setup({ 2: FEATURE_LEVEL, 3: FEATURE_LEVEL });
    upgrade.start();
    metadata.reject(7);
    time.advance(1000);
    expect(metadata.proposed).toEqual([AGREEMENT]);
    metadata.reject(7);
    upgrade.stop();
    time.advance(10_000);
    expect(metadata.proposed).toEqual([]);
  });
});

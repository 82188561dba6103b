import { describe, expect, it } from "vitest";
import { EMPTY_IMAGE } from "../image.ts";
import { decodeSnapshot, encodeSnapshot } from "../snapshot-codec.ts";
import { registerNode, TestCluster } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";

describe("the cluster instance id", () => {
  it("is the first registered incarnation, and never changes", () => {
    const cluster = new TestCluster();
    expect(cluster.image.clusterInstanceId).toBeUndefined();
    cluster.do(registerNode(2, { incarnation: "random" }));
    cluster.register(1);
    cluster.restart(2);
    expect(cluster.image.clusterInstanceId).toBe("random");
    const bytes = encodeSnapshot({ image: cluster.image, appliedRequests: [] });
    expect(decodeSnapshot(bytes).image).toEqual(cluster.image);
  });

  it("is assigned to an existing cluster once all nodes support it", () => {
    const cluster = new TestCluster();
    cluster.image = { ...EMPTY_IMAGE, featureLevel: OLD_LEVELS.keepsCopies };
    cluster.register(3, 1);
    cluster.restart(3);
    expect(cluster.image.clusterInstanceId).toBeUndefined();
    cluster.do({ kind: "setFeatureLevel", level: OLD_LEVELS.accidents });
    expect(cluster.image.clusterInstanceId).toBe("1-first");
  });
});

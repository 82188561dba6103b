import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { EMPTY_IMAGE } from "../image.ts";
import { TestCluster } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";
import { PRODUCER_ID_BLOCK_MAX } from "./allocate-producer-ids.ts";

describe("allocateProducerIds", () => {
  it("allocates consecutive blocks", () => {
    const cluster = new TestCluster();
    const first = cluster.apply({ kind: "allocateProducerIds", count: 1000 });
    const second = cluster.apply({ kind: "allocateProducerIds", count: 1 });
    expect([first.firstProducerId, second.firstProducerId]).toEqual([0, 1000]);
    expect(cluster.image.nextProducerId).toBe(1001);
  });

  it("starts a block at the requested minimum, but never below the counter", () => {
    const cluster = new TestCluster();
    cluster.image = { ...EMPTY_IMAGE, featureLevel: OLD_LEVELS.safeRecovery };
    const allocate = (minProducerId: number) =>
      cluster.apply({ kind: "allocateProducerIds", count: 1000, minProducerId }).firstProducerId;
    expect([allocate(2 ** 50), allocate(5)]).toEqual([2 ** 50, 2 ** 50 + 1000]);
  });

  it.each([0, -1, 1.5, PRODUCER_ID_BLOCK_MAX + 1])("rejects a block of %d", (count) => {
    const cluster = new TestCluster();
    expect(cluster.apply({ kind: "allocateProducerIds", count }).error).toBe(errorCodes.INVALID_REQUEST);
    expect(cluster.image.nextProducerId).toBe(0);
  });

  it("rejects a request when the ids are exhausted", () => {
    const cluster = new TestCluster();
    cluster.image = { ...EMPTY_IMAGE, nextProducerId: Number.MAX_SAFE_INTEGER };
    expect(cluster.apply({ kind: "allocateProducerIds", count: 1 }).error).toBe(errorCodes.INVALID_REQUEST);
  });
});

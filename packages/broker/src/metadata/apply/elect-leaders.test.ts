import { describe, expect, it } from "vitest";
import { FIRST_PARTITION, TestCluster } from "../testing/cluster.ts";

const elect = { kind: "electLeaders", partitions: FIRST_PARTITION } as const;

/** Node 1 is the preferred leader and has rejoined the ISR after being offline. Node 2 leads. */
function afterReturn(): TestCluster {
  const cluster = new TestCluster().register(1, 2, 3).topicOn(1, 2, 3);
  cluster.restart(1);
  cluster.fence(1);
  cluster.unfence(1);
  cluster.changeIsr(1, 2, 3);
  expect(cluster.state).toBe("2@2 [1,2,3]");
  return cluster;
}

describe("electLeaders", () => {
  it("gives leadership back to the preferred leader, in a new epoch, with the same ISR", () => {
    const cluster = afterReturn();
    cluster.do(elect);
    expect(cluster.state).toBe("1@3 [1,2,3]");
  });

  it("does nothing if the preferred leader leads", () => {
    const cluster = afterReturn();
    cluster.do(elect);
    const before = cluster.partition();
    cluster.do(elect);
    expect(cluster.partition()).toBe(before);
  });

  it("does nothing if the preferred leader is out of sync, fenced or failed", () => {
    for (const impede of [
      (cluster: TestCluster) => cluster.changeIsr(2, 3),
      (cluster: TestCluster) => cluster.fence(1),
      (cluster: TestCluster) => cluster.fail(1),
    ]) {
      const cluster = afterReturn();
      impede(cluster);
      const before = cluster.partition();
      cluster.do(elect);
      expect(cluster.partition()).toBe(before);
    }
  });

  it("skips deleted partitions", () => {
    const cluster = afterReturn();
    const before = cluster.image.topics;
    cluster.do({ kind: "electLeaders", partitions: [{ topicId: "f".repeat(32), partitions: [0, 7] }] });
    expect(cluster.image.topics).toBe(before);
  });
});

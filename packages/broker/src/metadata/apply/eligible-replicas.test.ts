import { describe, expect, it } from "vitest";
import { LEVELS } from "../feature-level.ts";
import { PersistentMap } from "../persistent-map.ts";
import { createTopic, registerNode, TestCluster, TOPIC_ID } from "../testing/cluster.ts";
import { withConfigs } from "./election.ts";

const minIsr = (value: number) => [{ name: "min.insync.replicas", value: String(value) }];

/** Nodes 1 to 3 with `min.insync.replicas` 2, and one partition on all of them. */
function cluster(configs: { name: string; value: string }[] = []): TestCluster {
  const made = new TestCluster();
  for (const nodeId of [1, 2, 3]) made.do(registerNode(nodeId, { minInsyncReplicas: 2 }));
  made.do(createTopic({ assignments: [[1, 2, 3]], configs }));
  return made;
}

/** Alters the topic's configurations. */
function configure(made: TestCluster, configs: { name: string; value: string }[]): void {
  const altered = new Map(configs.map(({ name, value }) => [name, value]));
  const topics = PersistentMap.of([[TOPIC_ID, withConfigs(made.image, made.topic(), altered)]]);
  made.image = { ...made.image, topics };
}

describe("eligible leader replicas (KIP-966)", () => {
  it("are those that leave an ISR which becomes smaller than min.insync.replicas", () => {
    const made = cluster();
    made.fence(3);
    expect(made.state).toBe("1@0 [1,2]");
    made.fence(2);
    expect(made.state).toBe("1@0 [1] eligible 2");
  });

  it("lead if the ISR cannot, and the former ISR becomes eligible", () => {
    const made = cluster();
    made.fence(3, 2, 1);
    expect(made.state).toBe("-1@1 [1] eligible 2");
    made.unfence(3);
    expect(made.state).toBe("-1@1 [1] eligible 2");
    made.unfence(2);
    expect(made.state).toBe("2@2 [2] eligible 1");
    made.unfence(1);
    expect(made.state).toBe("2@2 [2] eligible 1");
  });

  it("take over immediately if they are live", () => {
    const made = cluster();
    expect(made.changeIsr(1).error).toBe(0);
    expect(made.state).toBe("1@0 [1] eligible 2,3");
    made.fence(1);
    expect(made.state).toBe("2@1 [2] eligible 1,3");
  });

  it("are cleared once the ISR is large enough again", () => {
    const made = cluster(minIsr(3));
    made.changeIsr(1);
    expect(made.state).toBe("1@0 [1] eligible 2,3");
    made.changeIsr(1, 2);
    expect(made.state).toBe("1@0 [1,2] eligible 3");
    made.changeIsr(1, 2, 3);
    expect(made.state).toBe("1@0 [1,2,3]");
  });

  it("are not kept if the leader commits alone", () => {
    const made = cluster(minIsr(1));
    made.changeIsr(1);
    expect(made.state).toBe("1@0 [1]");
  });

  it("cease to be eligible when they lose their disk or log", () => {
    const made = cluster();
    made.changeIsr(1);
    made.restart(2, "another disk");
    expect(made.state).toBe("1@0 [1] eligible 3");
    made.fail(3);
    expect(made.state).toBe("1@1 [1] failed 3");
    made.restart(3);
    made.fence(1);
    expect(made.state).toBe("-1@2 [1]");
  });

  it("replace a last replica standing that lost its disk, which is then not eligible", () => {
    const made = cluster();
    made.fence(3, 2, 1);
    made.restart(1, "another disk");
    expect(made.state).toBe("-1@1 [1] awaits disk-1 eligible 2");
    made.unfence(2);
    expect(made.state).toBe("2@2 [2]");
  });

  it("replace a last replica standing whose log has failed", () => {
    const made = cluster();
    made.changeIsr(1);
    made.fail(1);
    expect(made.state).toBe("2@1 [2] eligible 3 failed 1");
  });

  it("are cleared permanently when min.insync.replicas lets the leader commit alone", () => {
    const made = cluster();
    made.changeIsr(1);
    configure(made, minIsr(1));
    expect(made.state).toBe("1@0 [1]");
    configure(made, []);
    expect(made.state).toBe("1@0 [1]");
  });

  it("depend on the leader's own default until the nodes share their settings", () => {
    const made = cluster();
    made.image = { ...made.image, featureLevel: LEVELS.oldest };
    made.changeIsr(1);
    const { nodeEpoch: previousNodeEpoch } = made.node(1);
    made.do(registerNode(1, { incarnation: "again", previousNodeEpoch, minInsyncReplicas: 1 }));
    expect(made.state).toBe("1@1 [1]");
  });

  it("are not kept while a node of an older version leads", () => {
    const made = cluster();
    made.changeIsr(1);
    made.restart(1);
    expect(made.state).toBe("1@1 [1]");
  });
});

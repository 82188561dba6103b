import { createTopics, errorCodes, updateFeatures } from "@chronik/kafka-protocol";
import { hostOf, split } from "@chronik/simulator/internal";
import { expect, it, vi } from "vitest";
import * as levels from "../../../broker/src/metadata/feature-level.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "orders";

function setUp(topicConfigs: Record<string, string> = {}) {
  const world = new TestCluster({ seed: 1, knobs: { broker: { finalizeDelayMs: 3_600_000 } } });
  world.startAll();
  const client = new TestClient(world);
  const configs = Object.entries(topicConfigs).map(([name, value]) => ({ name, value }));
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  client.request(1, createTopics, { topics, timeoutMs: 5000 });
  client.produceAcked(TOPIC, ["before"]);
  const send = (node = client.leader(TOPIC, 0)!) => client.produce(TOPIC, ["x"], { acks: 1, node })?.errorCode;
  return { world, client, send };
}

it.each([
  [{}, errorCodes.REQUEST_TIMED_OUT],
  [{ "leader.only.acks.enable": "true" }, errorCodes.NONE],
])("a leader that is cut off responds to acks=1 on a topic with %j with error %i", (configs, error) => {
  const { world, send } = setUp(configs);
  world.network.block(split([hostOf(1)], [2, 3].map(hostOf)));
  expect(send(1)).toBe(error);
});

it("acks=1 needs min.insync.replicas, from the finalization of the upgrade on", () => {
  const release = vi.spyOn(levels, "FEATURE_LEVEL", "get").mockReturnValue(levels.LEVELS.oldest);
  const { world, client, send } = setUp({ "min.insync.replicas": "3" });
  const { cluster } = world;
  release.mockRestore();
  for (const id of cluster.ids) cluster.machine(id).kill();
  world.startAll();
  const sendWithoutNode3 = () => {
    world.until(() => world.isr(TOPIC, 1).length === 3);
    cluster.machine(3).kill();
    world.until(() => [1, 2].every((node) => world.isr(TOPIC, node).length === 2));
    return send();
  };
  expect(sendWithoutNode3()).toBe(errorCodes.NONE);
  cluster.machine(3).start();
  const featureUpdates = [{ feature: "chronik.feature.level", maxVersionLevel: levels.FEATURE_LEVEL, upgradeType: 1 }];
  world.eventually(() => client.request(1, updateFeatures, { featureUpdates, timeoutMs: 5000 })?.errorCode === 0);
  expect(sendWithoutNode3()).toBe(errorCodes.NOT_ENOUGH_REPLICAS);
});

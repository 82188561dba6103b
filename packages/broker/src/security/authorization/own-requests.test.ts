import { createTopics, errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { SimClient } from "../../testing/sim-client.ts";
import { DenyingNode } from "./testing/denying-node.ts";

it("requests from a node's own process bypass authorization", () => {
  const node = new DenyingNode();
  node.denied = ["create cluster", "create topic new"];
  const create = (client: SimClient) => {
    const topics = [{ name: "new", numPartitions: 1, replicationFactor: 1 }];
    return client.ask(createTopics, { topics, timeoutMs: 1000 })!.topics[0]!.errorCode;
  };
  expect(create(node.client)).toBe(errorCodes.TOPIC_AUTHORIZATION_FAILED);
  expect(create(new SimClient(node.sim, { isOwn: true }))).toBe(errorCodes.NONE);
});

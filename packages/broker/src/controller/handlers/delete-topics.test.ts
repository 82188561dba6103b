import { deleteTopics, errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

it("delete.topic.enable=false keeps topics", () => {
  const sim = new SimNode({ seed: 1, options: { deletesTopics: false } });
  sim.start();
  const client = new SimClient(sim);
  client.createTopic("t");
  const topics = [{ name: "t", topicId: ZERO_UUID }];
  const response = client.ask(deleteTopics, { topics, timeoutMs: 1000 }, { version: 6 })!.responses[0]!;
  expect(response).toMatchObject({ errorCode: errorCodes.TOPIC_DELETION_DISABLED });
  expect(response.errorMessage).toContain("delete.topic.enable");
  expect(client.produce("t", ["kept"])).toMatchObject({ errorCode: 0 });
});

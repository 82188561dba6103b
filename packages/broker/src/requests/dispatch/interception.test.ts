import { errorCodes, metadata, produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { InterceptedRequest } from "../../ports.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

/** Starts a node with a request interceptor. */
function interceptedBy(intercept: (request: InterceptedRequest) => void): SimClient {
  const sim = new SimNode({ seed: 7, ports: { intercept: (request) => intercept(request) } });
  sim.start();
  return new SimClient(sim);
}

it("an interceptor can replace a handler's response and resolve topic names", () => {
  const topics: (string | undefined)[] = [];
  let hides = false;
  const client = interceptedBy((request) => {
    if (!hides) return request.handle(request.respond);
    request.handle((response) => {
      const { topics: found } = response as { readonly topics: readonly { readonly topicId: string }[] };
      topics.push(...found.map(({ topicId }) => request.topicName(topicId)));
      request.respond({ topics: [] });
    });
  });
  client.createTopic("t");
  hides = true;
  expect(client.ask(metadata, { topics: null })!.topics).toEqual([]);
  expect(topics).toEqual(["t"]);
});

it("a request that is not handled has no effect", () => {
  let rejects = false;
  const client = interceptedBy((request) => {
    const { api, handle, respond } = request;
    if (!rejects || api.key !== produce.key) return handle(respond);
    const partitionResponses = [{ index: 0, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER }];
    respond({ responses: [{ name: "t", partitionResponses }] });
  });
  client.createTopic("t");
  client.produceAcked("t", ["a"]);
  rejects = true;
  expect(client.produce("t", ["b"])).toMatchObject({ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER });
  rejects = false;
  expect(client.consume("t")).toEqual(["a"]);
});

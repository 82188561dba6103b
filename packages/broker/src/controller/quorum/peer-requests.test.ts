import { expect, it } from "vitest";
import {
  decodePeerRequest,
  encodePeerRequest,
  encodeUnknownProducerResponse,
  type Introduction,
} from "./peer-requests.ts";

const introduction: Introduction = {
  kind: "introduction",
  nodeId: 1,
  directoryId: "d",
  address: { host: "h", port: 9192 },
  bootstraps: false,
  clusterInstanceId: 5,
  incarnation: 6,
  directoryStarts: 7,
};

it("node 0 introduces itself with a request kind that older versions ignore, since it would crash them", () => {
  const [one, zero] = [introduction, { ...introduction, nodeId: 0 }].map(encodePeerRequest);
  expect([one![0], zero![0]]).toEqual([1, 5]);
  expect(decodePeerRequest(one!)).toEqual(introduction);
  expect(decodePeerRequest(zero!)).toEqual({ ...introduction, nodeId: 0 });
});

it("an older version that asks for a producer's sequence learns that this node is ready and has none", () => {
  const request = { kind: "producer", topicId: "1".repeat(32), topic: "t", partition: 0, producerId: 7 } as const;
  expect(decodePeerRequest(encodePeerRequest(request))).toEqual(request);
  expect([...encodeUnknownProducerResponse()]).toEqual([1, 255, 255, 255, 255, 255, 255, 0]);
});

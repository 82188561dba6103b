import { expect, it } from "vitest";
import { INTRODUCTION, INTRODUCTION_OF_NODE_0, type Introduction, sendIntroduction } from "./peer-requests.ts";

const introduction: Introduction = {
  nodeId: 1,
  directoryId: "d",
  address: { host: "h", port: 9192 },
  bootstraps: false,
  hasEvidence: false,
  clientSecurity: 0,
  clusterInstanceId: 5,
  incarnation: 6,
  directoryStarts: 7,
};

it("node 0 introduces itself with a request kind that older versions ignore, since it would crash them", () => {
  const sent: Uint8Array[] = [];
  const network = { ask: (_: unknown, request: Uint8Array) => void sent.push(request) };
  for (const nodeId of [1, 0]) sendIntroduction(network, introduction.address, { ...introduction, nodeId }, () => {});
  const [one, zero] = sent;
  expect([one![0], zero![0]]).toEqual([1, 5]);
  expect(INTRODUCTION.body.decode(one!, 1)).toEqual(introduction);
  expect(INTRODUCTION_OF_NODE_0.body.decode(zero!, 1)).toEqual({ ...introduction, nodeId: 0 });
});

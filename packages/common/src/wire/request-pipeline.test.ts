import { encodeResponse, heartbeat } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { RequestPipeline } from "./request-pipeline.ts";

function response(correlationId: number, errorCode: number): Buffer {
  return Buffer.concat(encodeResponse({ api: heartbeat, version: 0, correlationId, body: { errorCode } }));
}

it("passes each response to its own request, although an earlier request gets none", () => {
  const pipeline = new RequestPipeline("test", () => {});
  const received: string[] = [];
  for (const groupId of ["a", "b", "c"]) {
    pipeline.send(heartbeat, { groupId }, 0, ({ errorCode }) => received.push(`${groupId} ${errorCode}`));
  }
  const bytes = Buffer.concat([response(2, 27), response(3, 0)]);
  pipeline.receive(bytes.subarray(0, 7));
  expect(received).toEqual([]);
  pipeline.receive(bytes.subarray(7));
  expect(received).toEqual(["b 27", "c 0"]);
});

it("rejects a second response to the same request", () => {
  const pipeline = new RequestPipeline("test", () => {});
  pipeline.send(heartbeat, {}, 0, () => {});
  pipeline.receive(response(1, 0));
  expect(() => pipeline.receive(response(1, 0))).toThrow("no request has the correlation id 1");
});

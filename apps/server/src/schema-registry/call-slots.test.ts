import { type IncomingMessage, ServerResponse } from "node:http";
import { expect, it } from "vitest";
import { CallSlots, DisconnectedError } from "./call-slots.ts";

it("runs waiting calls in order, and forgets those whose client has disconnected", async () => {
  const slots = new CallSlots(1);
  const started: number[] = [];
  const responses = [0, 1, 2, 3].map(() => new ServerResponse({ method: "GET" } as IncomingMessage));
  const calls = responses.map((response, at) => slots.run(response, async () => started.push(at)));
  expect(started).toEqual([0]);
  responses[1]!.emit("close");
  await expect(calls[1]).rejects.toThrow(DisconnectedError);
  await calls[3];
  expect(started).toEqual([0, 2, 3]);
});

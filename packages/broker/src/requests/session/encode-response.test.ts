import { createPartitions, decodeResponse, electLeaders } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { encodeBoundedResponse } from "./encode-response.ts";

const NAME = "x".repeat(32_767);
const HEADER = { apiVersion: 2, correlationId: 7 };

function roundTrip(errorMessage: string, name = NAME) {
  const results = [{ name, errorCode: 3, errorMessage }];
  const frame = Buffer.concat(encodeBoundedResponse(createPartitions, HEADER, { results })).subarray(4);
  return decodeResponse({ api: createPartitions, version: 2, frame }).body.results[0]!;
}

it("an error message that quotes the longest name keeps its start and end", () => {
  const { name, errorMessage } = roundTrip(`there is no topic ${NAME}, and there never was`);
  expect(name).toBe(NAME);
  expect(errorMessage!.length).toBeLessThan(1100);
  expect(errorMessage).toMatch(/^there is no topic x+ … x+, and there never was$/);
});

it("a short message is unchanged, and any other oversized string is an error", () => {
  const message = "y".repeat(1000);
  expect(roundTrip(message).errorMessage).toBe(message);
  expect(() => roundTrip("short", `${NAME}x`)).toThrow("the most is 32767");
});

it("a long name in each partition's message does not inflate the response", () => {
  const errorMessage = `there is no topic ${NAME.slice(0, 30_000)}`;
  const partitionResult = Array.from({ length: 5000 }, (_, partitionId) => ({
    partitionId,
    errorCode: 3,
    errorMessage,
  }));
  const response = { replicaElectionResults: [{ topic: "t", partitionResult }] };
  const chunks = encodeBoundedResponse(electLeaders, HEADER, response);
  expect(Buffer.concat(chunks).length).toBeLessThan(6_000_000);
  expect(partitionResult[0]!.errorMessage).toBe(errorMessage);
});

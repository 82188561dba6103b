import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { parseAcknowledgements } from "./acknowledgements.ts";

it("joins adjacent offsets of one type, also across batches", () => {
  const batches = [
    { firstOffset: 0, lastOffset: 2, acknowledgeTypes: [2, 1, 1] },
    { firstOffset: 3, lastOffset: 2 ** 40, acknowledgeTypes: [1] },
  ];
  expect(parseAcknowledgements(batches, false)).toEqual([
    { firstOffset: 0, lastOffset: 0, type: 2 },
    { firstOffset: 1, lastOffset: 2 ** 40, type: 1 },
  ]);
});

it("rejects more ranges than a member can hold", () => {
  const acknowledgeTypes = Array.from({ length: 100_001 }, (_, index) => 1 + (index % 2));
  const result = parseAcknowledgements([{ firstOffset: 0, lastOffset: 100_000, acknowledgeTypes }], false);
  expect(result).toMatchObject({ errorCode: errorCodes.INVALID_REQUEST });
});

import { expect, it } from "vitest";
import { encodeProduceRequest, readBaseOffset } from "./produce.ts";

it("a request contains one batch with one record of the requested size", () => {
  const request = encodeProduceRequest("t", 1000);
  expect(request.readInt32BE(0)).toBe(request.length - 4);
  const batch = request.subarray(request.indexOf(Buffer.from("0001740000000100000000", "hex")) + 15);
  expect(batch.readInt32BE(8)).toBe(batch.length - 12);
  expect([batch.readInt8(16), batch.readInt32BE(57)]).toEqual([2, 1]);
  // Two bytes each for the lengths of the record and the value, and five for the empty fields.
  expect(batch.length).toBe(61 + 2 + 5 + 2 + 1000);
});

/** A Produce v7 response for partition 0 of topic "t", with base offset 7. */
function response(errorCode: string): Buffer {
  const partition = `00000000 ${errorCode} 0000000000000007 ffffffffffffffff 0000000000000000`;
  return Buffer.from(`00000001 00000001 000174 00000001 ${partition} 00000000`.replaceAll(" ", ""), "hex");
}

it("reads the base offset of a response", () => {
  expect(readBaseOffset(response("0000"))).toBe(7);
});

it("a rejected batch is an error", () => {
  expect(() => readBaseOffset(response("0006"))).toThrow("error 6 for a produce request");
});

import { expect, it } from "vitest";
import { encodeProduceRequest, readProduceResponse } from "./produce.ts";

it("a request contains one batch with one record of the requested size", () => {
  const request = encodeProduceRequest("t", 1000);
  expect(request.readInt32BE(0)).toBe(request.length - 4);
  const batch = request.subarray(request.indexOf(Buffer.from("0001740000000100000000", "hex")) + 15);
  expect(batch.readInt32BE(8)).toBe(batch.length - 12);
  expect([batch.readInt8(16), batch.readInt32BE(57)]).toEqual([2, 1]);
  // Two bytes each for the lengths of the record and the value, and five for the empty fields.
  expect(batch.length).toBe(61 + 2 + 5 + 2 + 1000);
});

it("responses are read one at a time, as soon as they are complete", () => {
  const response = Buffer.from("0000002e0000000000000001000174000000010000000000060000000000000007", "hex");
  const whole = Buffer.concat([response, Buffer.alloc(4 + 0x2e - response.length)]);
  expect(readProduceResponse(whole.subarray(0, whole.length - 1))).toBeNull();
  expect(readProduceResponse(Buffer.concat([whole, whole]))).toEqual({ errorCode: 6, sizeBytes: whole.length });
});

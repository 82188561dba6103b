import { array, assert, nat, property, uint8Array } from "fast-check";
import { expect, it } from "vitest";
import { FrameReader } from "./frame-reader.ts";

function framed(body: Uint8Array): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(body.length);
  return Buffer.concat([length, body]);
}

it("reassembles frames from arbitrary chunks", () => {
  assert(
    property(array(uint8Array({ maxLength: 20 }), { maxLength: 6 }), array(nat(9)), (bodies, cuts) => {
      const reader = new FrameReader();
      const read: Uint8Array[] = [];
      let rest = Buffer.concat(bodies.map(framed));
      for (const size of [...cuts, rest.length]) {
        read.push(...reader.push(rest.subarray(0, size)));
        rest = rest.subarray(size);
      }
      expect(read.map((each) => [...each])).toEqual(bodies.map((each) => [...each]));
    }),
  );
});

it("rejects an invalid frame length", () => {
  expect(() => new FrameReader().push(Buffer.from("HTTP/1.1 400"))).toThrow(RangeError);
});

import { expect, test } from "vitest";
import { readFrame, writeFrame } from "./framing.ts";

const bytes = (hex: string | null) => (hex === null ? null : Buffer.from(hex, "hex"));
const GUID = "00112233445566778899aabbccddeeff";

function read(value: string | null, ...headers: [string, string | null][]) {
  const record = { key: null, value: bytes(value), headers: headers.map(([key, hex]) => ({ key, value: bytes(hex) })) };
  const frame = readFrame(record, "value");
  return frame && { ...frame.schema, payload: Buffer.from(frame.payload).toString("hex") };
}

test("writes and reads the id prefix", () => {
  expect(Buffer.from(writeFrame(258, Uint8Array.of(7))).toString("hex")).toBe("000000010207");
  expect(read("000000010207")).toEqual({ id: 258, payload: "07" });
  expect(read("0000000001")).toEqual({ id: 1, payload: "" });
});

test.each([null, "", "00000001", "0100000001", "0000000000000007", "00ffffffff"])("finds no id in %j", (value) => {
  expect(read(value)).toBeNull();
});

test("prefers the last header, and prepends its message indexes to the payload", () => {
  const guid = "00112233-4455-6677-8899-aabbccddeeff";
  const name = "__value_schema_id";
  expect(read("0000000001", [name, "0000000009"], [name, `01${GUID}0202`])).toEqual({
    guid,
    payload: "02020000000001",
  });
  expect(read("07", [name, "0000000009"])).toEqual({ id: 9, payload: "07" });
  expect(read("07", ["__key_schema_id", `01${GUID}`], [name, null])).toBeNull();
  expect(read(null, [name, `01${GUID}`])).toBeNull();
});

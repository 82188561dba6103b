import { expect, it } from "vitest";
import { decodeText } from "./decode-text.ts";

const TEXT = "log.dirs=/data/größe\r\n";
const utf16 = Buffer.from(TEXT, "utf16le");

it.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a byte-order mark", Buffer.from(`\uFEFF${TEXT}`)],
  ["Latin-1", Buffer.from(TEXT, "latin1")],
  ["UTF-16, little-endian", Buffer.concat([Buffer.from([0xff, 0xfe]), utf16])],
  ["UTF-16, big-endian", Buffer.concat([Buffer.from([0xfe, 0xff]), Buffer.from(utf16).swap16()])],
])("reads %s", (_, bytes) => expect(decodeText(bytes)).toEqual({ text: TEXT }));

it.each([
  ["UTF-16 without a byte-order mark", utf16],
  ["UTF-16 appended to UTF-8", Buffer.concat([Buffer.from("node.id=1\n"), utf16])],
])("names the cause for %s", (_, bytes) => {
  expect(decodeText(bytes)).toEqual({ problem: expect.stringMatching(/^contains zero bytes, .* save it as UTF-8$/) });
});

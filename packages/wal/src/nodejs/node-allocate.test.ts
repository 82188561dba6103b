import { expect, it } from "vitest";
import { nodeAllocate } from "./node-allocate.ts";

it.each([0, 1, 5000, 2 ** 20])("returns a plain array of %i bytes with its own memory", (sizeBytes) => {
  const bytes = nodeAllocate(sizeBytes);
  expect(bytes.constructor).toBe(Uint8Array);
  expect([bytes.length, bytes.byteOffset, bytes.buffer.byteLength]).toEqual([sizeBytes, 0, sizeBytes]);
});

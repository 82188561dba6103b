import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { BLOCK_BYTES, BLOCKS_MAX, UploadBuffers } from "./upload-buffers.ts";

const BLOCK = new Uint8Array(BLOCK_BYTES);

/** Takes every free block. */
function holdAll(buffers: UploadBuffers): Uint8Array[] {
  const chunks: Uint8Array[] = [];
  for (let held = buffers.hold(BLOCK); held !== null; held = buffers.hold(BLOCK)) chunks.push(...held);
  return chunks;
}

it("keeps the bytes of any large size intact while all other blocks are overwritten", () => {
  const buffers = new UploadBuffers();
  const inputs = [BLOCK_BYTES / 2, BLOCK_BYTES, BLOCK_BYTES + 1, 3 * BLOCK_BYTES].map((size) => randomBytes(size));
  const held = inputs.map((bytes) => buffers.hold(bytes)!);
  buffers.release(holdAll(buffers));
  expect(holdAll(buffers)).toHaveLength(BLOCKS_MAX - 7);
  expect(held.map((chunks, index) => Buffer.concat(chunks).equals(inputs[index]!))).toEqual([true, true, true, true]);
});

it("declines bytes that would waste most of a block, or that do not fit", () => {
  const buffers = new UploadBuffers();
  expect(buffers.hold(BLOCK.subarray(0, BLOCK_BYTES / 2 - 1))).toBeNull();
  const chunks = holdAll(buffers);
  buffers.release(chunks.slice(0, 1));
  expect(buffers.hold(new Uint8Array(BLOCK_BYTES + 1))).toBeNull();
  expect(buffers.hold(BLOCK)).toHaveLength(1);
});

it("releases a block only once, and ignores other chunks", () => {
  const buffers = new UploadBuffers();
  const chunks = holdAll(buffers);
  buffers.release([chunks[3]!, chunks[3]!, BLOCK]);
  expect(holdAll(buffers).map(({ byteOffset }) => byteOffset)).toEqual([chunks[3]!.byteOffset]);
});

it("reclaims the blocks of abandoned chunks, but not those that are still in use", async () => {
  setFlagsFromString("--expose-gc");
  const collectGarbage = runInNewContext("gc");
  const buffers = new UploadBuffers();
  const [kept] = buffers.hold(new Uint8Array(BLOCK_BYTES).fill(7))!;
  holdAll(buffers);
  const reclaimed: Uint8Array[] = [];
  while (reclaimed.length < BLOCKS_MAX - 1) {
    await sleep(10);
    collectGarbage();
    reclaimed.push(...holdAll(buffers));
  }
  expect(reclaimed).toHaveLength(BLOCKS_MAX - 1);
  expect(kept!.every((byte) => byte === 7)).toBe(true);
});

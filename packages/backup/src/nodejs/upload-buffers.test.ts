import { expect, it, onTestFinished, vi } from "vitest";
import { FREE_BYTES_MAX, TRIM_INTERVAL_MS, UploadBuffers } from "./upload-buffers.ts";

const MIB = 1024 * 1024;

function setUp() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const buffers = new UploadBuffers();
  return { buffers, take: (sizeBytes: number) => buffers.allocate(sizeBytes) };
}

it("poisons a released buffer and reuses it once, even if it is released twice", () => {
  const { buffers, take } = setUp();
  const [bytes, other] = [take(MIB), take(MIB)];
  other.fill(1);
  buffers.release(bytes.subarray(0, 1));
  buffers.release(bytes);
  expect([bytes.every((byte) => byte === 0xdb), other[0]]).toEqual([true, 1]);
  expect([take(MIB), take(MIB)].map(({ buffer }) => buffer === bytes.buffer)).toEqual([true, false]);
});

it.each([0, 1, 16 * MIB + 1])("does not keep a transferred buffer of %i bytes", (sizeBytes) => {
  const { buffers, take } = setUp();
  const sent = take(sizeBytes).buffer as ArrayBuffer;
  const returned = structuredClone(sent, { transfer: [sent] });
  buffers.releaseTransferred(returned);
  expect([returned.byteLength, take(sizeBytes).buffer === returned]).toEqual([sizeBytes, false]);
});

it("frees a buffer that exceeds the limit", () => {
  const { buffers, take } = setUp();
  const all = Array.from({ length: FREE_BYTES_MAX / (16 * MIB) + 1 }, () => take(16 * MIB));
  for (const buffer of all) buffers.release(buffer);
  expect(all.reduce((sum, { byteLength }) => sum + byteLength, 0)).toBe(FREE_BYTES_MAX);
});

it("frees the buffers that a smaller load does not need, and the rest when it is idle", () => {
  const { buffers, take } = setUp();
  const all = [take(MIB), take(MIB), take(MIB)];
  const sizes = () => all.map(({ byteLength }) => byteLength);
  for (const buffer of all.slice(1)) buffers.release(buffer);
  for (const _ of [1, 2]) {
    buffers.release(take(MIB));
    vi.advanceTimersByTime(TRIM_INTERVAL_MS);
  }
  expect(sizes()).toEqual([MIB, 0, MIB]);
  vi.advanceTimersByTime(TRIM_INTERVAL_MS);
  expect([sizes(), vi.getTimerCount()]).toEqual([[MIB, 0, 0], 0]);
});

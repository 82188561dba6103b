import { expect, it, onTestFinished, vi } from "vitest";
import { BUFFER_BYTES, FREE_BYTES_MAX, TRIM_INTERVAL_MS, UploadBuffers } from "./upload-buffers.ts";

const MIB = 1024 * 1024;

function setUp() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const buffers = new UploadBuffers();
  return { buffers, take: (sizeBytes: number) => buffers.allocate(sizeBytes).buffer as ArrayBuffer };
}

it("poisons a released buffer, and gives it to one owner that needs more than half of it", () => {
  const { buffers, take } = setUp();
  const buffer = take(MIB);
  buffers.release(buffer);
  expect(new Uint8Array(buffer).every((byte) => byte === 0xdb)).toBe(true);
  expect([MIB / 2, MIB + 1, MIB / 2 + 1, MIB].map((size) => take(size) === buffer)).toEqual([
    false,
    false,
    true,
    false,
  ]);
});

it.each([0, 1, BUFFER_BYTES.min / 2, BUFFER_BYTES.max + 1])("neither rounds up nor keeps %i bytes", (sizeBytes) => {
  const { buffers, take } = setUp();
  const buffer = take(sizeBytes);
  buffers.release(buffer);
  expect([buffer.byteLength, take(sizeBytes) === buffer]).toEqual([sizeBytes, false]);
});

it("frees a buffer that exceeds the limit", () => {
  const { buffers, take } = setUp();
  const all = Array.from({ length: FREE_BYTES_MAX / BUFFER_BYTES.max + 1 }, () => take(BUFFER_BYTES.max));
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

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { COLLECTED_BYTES_MAX, COLLECTED_BYTES_MIN, FrameCollector } from "./frame-collector.ts";

function frameOf(sizeBytes: number, seed = 0) {
  const frame = Buffer.alloc(sizeBytes, Buffer.from([seed, 1, 2, 3, 4, 5, 6]));
  frame.writeUInt32BE(sizeBytes - 4);
  return frame;
}

function collect() {
  const output: Buffer[] = [];
  const frames: Buffer[] = [];
  const allocated: number[] = [];
  const collector = new FrameCollector({
    allocate(sizeBytes) {
      allocated.push(sizeBytes);
      return new Uint8Array(sizeBytes);
    },
    onFrame(frame) {
      frames.push(Buffer.from(frame));
      output.push(frames.at(-1)!);
    },
    onBytes(bytes) {
      expect(bytes.length).toBeGreaterThan(0);
      output.push(Buffer.from(bytes));
    },
  });
  return { collector, output, frames, allocated };
}

test("the output equals the input, however that is split, read in place or flushed", () => {
  const sizes = fc.array(fc.constantFrom(4, 8, 100, COLLECTED_BYTES_MIN - 1, COLLECTED_BYTES_MIN, 70_000));
  const reads = fc.array(fc.tuple(fc.constantFrom(1, 2, 3, 5, 99, 16_384, 200_000), fc.nat(9)), { maxLength: 60 });
  fc.assert(
    fc.property(sizes, reads, (sizes, reads) => {
      const sent = sizes.map(frameOf);
      const input = Buffer.concat(sent);
      const { collector, output, frames } = collect();
      let at = 0;
      for (const [sizeBytes, choice] of reads) {
        const target = choice > 5 ? collector.receiveBuffer : null;
        const chunk = input.subarray(at, at + Math.min(sizeBytes, target?.length ?? sizeBytes));
        at += chunk.length;
        target?.set(chunk);
        collector.push(target?.subarray(0, chunk.length) ?? chunk);
        if (choice === 0) collector.flush();
      }
      collector.push(input.subarray(at));
      expect(Buffer.concat(output).equals(input)).toBe(true);
      expect(frames.every((frame) => sent.some((each) => each.equals(frame)))).toBe(true);
    }),
  );
});

test("collects the large frames, except the handshake and those beyond the limit", () => {
  const { collector, frames, allocated } = collect();
  const sizes = [50_000, 100, 60_000, COLLECTED_BYTES_MAX + 1, COLLECTED_BYTES_MIN];
  collector.push(Buffer.concat(sizes.map(frameOf)));
  expect(frames.map(({ length }) => length)).toEqual([60_000, COLLECTED_BYTES_MIN]);
  expect(allocated).toEqual([60_000, COLLECTED_BYTES_MIN]);
});

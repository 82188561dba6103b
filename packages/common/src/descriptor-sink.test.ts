import { expect, it, vi } from "vitest";
import { DescriptorSink } from "./descriptor-sink.ts";

/** A pipe that accepts this many bytes until it is read. */
function pipe(capacity: number) {
  const state = { free: capacity, text: "", error: "EAGAIN" };
  const write = (_fd: number, bytes: Uint8Array) => {
    const count = Math.min(state.free, bytes.length);
    if (count === 0) throw Object.assign(new Error(state.error), { code: state.error });
    state.free -= count;
    state.text += Buffer.from(bytes.subarray(0, count)).toString();
    return count;
  };
  return { state, sink: new DescriptorSink({ fd: 1, write }) };
}

it("never blocks, and writes buffered lines in order when the pipe has space", async () => {
  const { state, sink } = pipe(4);
  for (const line of ["one\n", "two\n", "three\n"]) sink.write(line);
  expect(state.text).toBe("one\n");
  state.free = 100;
  await vi.waitFor(() => expect(state.text).toBe("one\ntwo\nthree\n"), { timeout: 10_000 });
});

it("drops the oldest whole lines on overflow and reports how many", () => {
  const { state, sink } = pipe(3);
  const leftOut = vi.fn();
  sink.onLeftOut = leftOut;
  for (let line = 1; line <= 20; line++) sink.write(`${String(line).padEnd(100_000)}\n`);
  state.free = Number.MAX_SAFE_INTEGER;
  sink.flush(1000);
  expect(state.text.split("\n").map((line) => [line.length, Number(line)])).toEqual(
    [1, 12, 13, 14, 15, 16, 17, 18, 19, 20].map((line) => [100_000, line]).concat([[0, 0]]),
  );
  expect(leftOut.mock.calls).toEqual([[10]]);
});

it("times out a flush without a reader, and stops permanently on a closed pipe", () => {
  const { state, sink } = pipe(0);
  sink.write("a\n");
  sink.flush(10);
  state.error = "EPIPE";
  sink.flush(10_000);
  state.free = 100;
  sink.write("b\n");
  expect(state.text).toBe("");
});

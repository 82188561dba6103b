import { EventEmitter } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { forward } from "./forward.ts";

test("disconnects a browser that stops reading, but not one that reads slowly", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const cancel = vi.fn();
  let chunk!: (bytes: Uint8Array, next: () => void) => void;
  const run = (_job: unknown, receiver: { chunk: typeof chunk }) => {
    chunk = receiver.chunk;
    return cancel;
  };
  const events = new EventEmitter();
  const response = Object.assign(events, { write: () => false, destroy: () => events.emit("close") });
  forward({ run } as never, {} as never, response as never, () => false);
  const send = () => chunk(new Uint8Array(1), () => {});
  for (let count = 0; count < 3; count++) {
    send();
    vi.advanceTimersByTime(59_000);
    response.emit("drain");
  }
  expect(cancel).not.toHaveBeenCalled();
  send();
  vi.advanceTimersByTime(60_000);
  expect(cancel).toHaveBeenCalledOnce();
});

test("lets a slow browser finish reading a response that has ended", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const response = Object.assign(new EventEmitter(), { write: () => false, end: vi.fn(), destroy: vi.fn() });
  const run = (_job: unknown, receiver: { chunk(bytes: Uint8Array): void; end(isComplete: boolean): void }) => {
    receiver.chunk(new Uint8Array(1));
    receiver.end(true);
  };
  forward({ run } as never, {} as never, response as never, () => false);
  vi.advanceTimersByTime(120_000);
  expect(response.end).toHaveBeenCalledOnce();
  expect(response.destroy).not.toHaveBeenCalled();
});

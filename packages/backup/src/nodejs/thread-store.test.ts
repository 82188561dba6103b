import { EventEmitter } from "node:events";
import { expect, it, vi } from "vitest";
import { ThreadStore } from "./thread-store.ts";

const SIZE_BYTES = 16 * 1024;

it("gives up the buffer of an upload, and reuses it once its thread returns it", () => {
  const received: ArrayBuffer[] = [];
  const postMessage = (_message: unknown, transfer: ArrayBuffer[]) =>
    received.push(...structuredClone(transfer, { transfer }));
  const thread = Object.assign(new EventEmitter(), { postMessage, unref: vi.fn(), terminate: vi.fn() });
  const location = { kind: "directory", url: "file:///backup", path: "/backup" };
  const store = new ThreadStore(location as never, () => thread as never);
  const bytes = store.allocate(SIZE_BYTES);
  const done = vi.fn();
  store.put("key", { chunks: [bytes] }, done);
  expect(bytes.length).toBe(0);
  thread.emit("message", { id: 0, value: null, buffers: received });
  expect(done).toHaveBeenCalledWith(null);
  const reused = store.allocate(SIZE_BYTES);
  expect(reused.buffer).toBe(received[0]);
  store.release(reused);
  expect(store.allocate(SIZE_BYTES).buffer).toBe(received[0]);
  store.close();
});

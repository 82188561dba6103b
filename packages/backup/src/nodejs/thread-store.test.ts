import { EventEmitter } from "node:events";
import { expect, it, vi } from "vitest";
import { ThreadStore } from "./thread-store.ts";
import { BLOCK_BYTES, BLOCKS_MAX } from "./upload-buffers.ts";

it("keeps the blocks of an aborted upload until its thread has responded", () => {
  const thread = Object.assign(new EventEmitter(), { postMessage: vi.fn(), unref: vi.fn() });
  const location = { kind: "directory", url: "file:///backup", path: "/backup" };
  const store = new ThreadStore(location as never, () => thread as never);
  const block = new Uint8Array(BLOCK_BYTES);
  const held = Array.from({ length: BLOCKS_MAX }, () => store.hold(block)!);
  const done = vi.fn();
  const abort = store.put("key", { chunks: held[0]! }, done);
  abort();
  expect(store.hold(block)).toBeNull();
  thread.emit("message", { id: 0, error: "aborted", isPermanent: false });
  expect(store.hold(block)![0]!.byteOffset).toBe(held[0]![0]!.byteOffset);
  expect(done).not.toHaveBeenCalled();
});

import { EventEmitter } from "node:events";
import { expect, it, vi } from "vitest";
import { StoreNotices } from "./store-notices.ts";
import type { StoreLocation } from "./store-url.ts";
import { type StoreMemory, ThreadStore } from "./thread-store.ts";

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

const DIRECTORY: StoreLocation = { kind: "directory", url: "file:///backup", path: "/backup" };
const BUCKET = { kind: "s3", url: "s3://b", bucket: "b", prefix: "", endpoint: undefined, region: undefined } as const;

/** A store whose thread never responds automatically. */
function fixture(location: StoreLocation, notices?: StoreNotices, memory?: StoreMemory) {
  const thread = Object.assign(new EventEmitter(), { postMessage: vi.fn(), unref: vi.fn(), terminate: vi.fn() });
  const start = vi.fn((_location: StoreLocation) => thread as never);
  return { thread, start, store: new ThreadStore(location, start, notices, memory) };
}

it.each([
  ["its own request to a bucket", BUCKET, [[], [[7]], []]],
  ["all requests to a directory, which wait for each other", DIRECTORY, [[[7]], [[7]], []]],
])("reports progress to %s", (_name, location, expected) => {
  const { thread, store } = fixture(location);
  const listeners = [vi.fn(), vi.fn(), vi.fn()];
  const aborts = listeners.map((onProgress) => store.get("key", { position: 0, size: 9 }, vi.fn(), onProgress));
  aborts[2]!();
  thread.emit("message", { progress: new Map([[1, 7]]) });
  expect(listeners.map(({ mock }) => mock.calls)).toEqual(expected);
});

it("accepts any number of slow uploads, but no more while aborted ones hold too much memory", async () => {
  const { thread, store } = fixture(DIRECTORY);
  const large = { length: 100 * 1024 * 1024 } as Uint8Array;
  const aborts = [1, 2, 3, 4].map(() => store.put("key", { chunks: [large] }, vi.fn()));
  expect(thread.postMessage).toHaveBeenCalledTimes(4);
  for (const abort of aborts) abort();
  expect(await new Promise((done) => store.delete("key", done))).toEqual(
    new Error("earlier requests have not completed"),
  );
  for (const id of [0, 1]) thread.emit("message", { id, value: null });
  store.delete("key", vi.fn());
  expect(thread.postMessage).toHaveBeenLastCalledWith(expect.objectContaining({ operation: "delete" }), []);
});

it("applies a smaller limit on aborted uploads", async () => {
  const { store } = fixture(DIRECTORY, undefined, { abortedUploadBytes: 1_000_000 });
  const abort = store.put("key", { chunks: [new Uint8Array(1_000_001)] }, vi.fn());
  abort();
  expect(await new Promise((done) => store.delete("key", done))).toEqual(
    new Error("earlier requests have not completed"),
  );
});

it("starts further threads for a bucket in the region that one has learned, and logs it once", () => {
  const logger = { info: vi.fn() };
  const notices = new StoreNotices(logger);
  const regions = [BUCKET, { ...BUCKET, prefix: "old/" }, { ...BUCKET, bucket: "other" }].map((location) => {
    const { thread, start, store } = fixture(location, notices);
    store.delete("key", vi.fn());
    if (location.bucket === "b") thread.emit("message", { notice: { message: "moved", region: "eu-west-1" } });
    return (start.mock.calls[0]![0] as { region?: string }).region;
  });
  expect(regions).toEqual([undefined, "eu-west-1", undefined]);
  expect(logger.info.mock.calls).toEqual([["moved", { bucket: "b" }]]);
});

import { crc32c } from "@chronik/crc32c";
import { ManualTime } from "@chronik/testkit";
import type { Task } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import type { ObjectStore, OnProgress } from "../ports.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { Bucket, dataKey } from "./bucket.ts";

const BYTES = Uint8Array.of(1, 2, 3);
const EXTENT = { object: "1-000000000000", position: 0, size: BYTES.length, crc: crc32c(BYTES) };
const KEY = dataKey(EXTENT.object);
const TIMEOUT_MS = 20_000;
const RETRY_LIMIT_MS = 60_000;

/** A bucket with one object, whose requests fail until the outage ends. */
function fixture(outageMs: number, error = new Error("connection reset")) {
  const time = new ManualTime();
  const store = new MemoryStore(time);
  store.set(KEY, [BYTES]);
  store.network = () => ({ delayMs: 1, error: time.elapsedMs < outageMs ? error : undefined });
  const retries: string[] = [];
  const retryPolicy = { limitMs: RETRY_LIMIT_MS, onRetry: (reason: string) => void retries.push(reason) };
  return { time, store, retries, bucket: new Bucket(store, "", TIMEOUT_MS).withRetries(retryPolicy) };
}

it.each<[string, (bucket: Bucket) => Task<unknown>, unknown]>([
  ["read", (bucket) => bucket.read(EXTENT), BYTES],
  ["list", (bucket) => bucket.list("data/"), [KEY]],
  ["delete", (bucket) => bucket.delete(KEY), undefined],
])("repeats a request to %s until an outage ends, and reports each retry", (verb, request, expected) => {
  const { store, bucket, retries } = fixture(30_000);
  expect(store.run(request(bucket))).toEqual(expected);
  expect(retries[0]).toMatch(new RegExp(`^cannot ${verb} memory:/data/.*: connection reset$`));
  expect(retries.length).toBeLessThan(20);
  expect(store.keys()).toEqual(verb === "delete" ? [] : [KEY]);
});

it("gives up at its limit", () => {
  const { time, store, bucket } = fixture(Number.POSITIVE_INFINITY);
  expect(() => store.run(bucket.read(EXTENT))).toThrow(expect.objectContaining({ code: "STORE_FAILED" }));
  expect(time.elapsedMs).toBeGreaterThan(0.9 * RETRY_LIMIT_MS);
  expect(time.elapsedMs).toBeLessThan(1.1 * RETRY_LIMIT_MS);
});

it("counts timeouts toward its limit, and aborts the requests", () => {
  const { time, store, bucket } = fixture(0);
  store.network = () => ({ delayMs: 100 * TIMEOUT_MS });
  expect(() => store.run(bucket.read(EXTENT))).toThrow("no complete response within 20 s");
  expect(store.requests.get).toBe(RETRY_LIMIT_MS / TIMEOUT_MS);
  expect(time.timerCount).toBe(0);
});

/** A bucket whose transfers complete after an hour, and report `stepBytes` every `stepMs` until `stallMs`. */
function slowFixture(stepBytes: number, stepMs: number, stallMs = Number.POSITIVE_INFINITY) {
  const time = new ManualTime();
  const transfer = (done: () => void, onProgress?: OnProgress) => {
    const step = () => {
      if (time.elapsedMs >= 3_600_000) return done();
      timer = time.set(stepMs, step);
      if (time.elapsedMs <= stallMs) onProgress!(stepBytes);
    };
    let timer = time.set(stepMs, step);
    return () => timer.cancel();
  };
  const store: Partial<ObjectStore> = {
    get: (_key, _range, done, onProgress) => transfer(() => done(BYTES), onProgress),
    put: (_key, _content, done, onProgress) => transfer(() => done(null), onProgress),
  };
  const bucket = new Bucket(store as ObjectStore, "", TIMEOUT_MS);
  const run = (task: Task<unknown>) => new MemoryStore(time).run(task);
  return {
    time,
    read: () => run(bucket.read(EXTENT)),
    write: (size: number) => run(bucket.put(KEY, [new Uint8Array(size)])),
  };
}

it("continues a download for as long as it makes progress", () => {
  expect(slowFixture(5000, 1000).read()).toEqual(BYTES);
});

it("ends a download that stalls", () => {
  const { time, read } = slowFixture(100_000, 1000, 60_000);
  expect(read).toThrow("no complete response within 20 s");
  expect(time.elapsedMs).toBe(60_000 + TIMEOUT_MS);
});

it("ends a download that only trickles", () => {
  expect(slowFixture(100, 3000).read).toThrow("only 600 bytes were transferred within 20 s");
});

it("waits for an upload whose progress is hidden by buffers, but not forever", () => {
  const slow = slowFixture(4_000_000, 100_000);
  slow.write(8_000_000);
  expect(slow.time.elapsedMs).toBe(3_600_000);
  expect(() => slowFixture(4_000_000, 1, 1).write(8_000_000)).toThrow("no complete response within 140 s");
  expect(() => slowFixture(3, 1, 1).write(3)).toThrow("within 20 s");
});

it("does not repeat a request after a permanent error", () => {
  const { store, bucket } = fixture(10, Object.assign(new Error("access denied"), { isPermanent: true }));
  expect(() => store.run(bucket.read(EXTENT))).toThrow("access denied");
  expect(store.requests.get).toBe(1);
});

it("does not repeat a write", () => {
  const { store, bucket } = fixture(10);
  expect(() => store.run(bucket.put("other", [BYTES]))).toThrow("cannot write memory:/other: connection reset");
  expect(store.requests.put).toBe(1);
});

it("does not repeat a request by default", () => {
  const { store } = fixture(10);
  expect(() => store.run(new Bucket(store, "").read(EXTENT))).toThrow("connection reset");
  expect(store.requests.get).toBe(1);
});

it("reports damage without waiting", () => {
  const { store, bucket, retries } = fixture(0);
  store.flipBit(KEY, 0);
  expect(() => store.run(bucket.read(EXTENT))).toThrow(expect.objectContaining({ code: "OBJECT_CORRUPT" }));
  store.remove(KEY);
  expect(() => store.run(bucket.read(EXTENT))).toThrow(expect.objectContaining({ code: "OBJECT_MISSING" }));
  expect(retries).toEqual([]);
});

import type { Partition, RemoteFetch } from "@chronik/broker/internal";
import { batchOf } from "@chronik/broker/internal";
import { ManualTime } from "@chronik/testkit";
import { mapTasks, sleep, type Task, wait } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { Bucket } from "../bucket/bucket.ts";
import type { BackupNode } from "../node.ts";
import { backupScope } from "../task-errors.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { batchAt, offsetsBetween, seal } from "../testing/segments.ts";
import { BlockCache, RETRY_MS } from "./block-cache.ts";
import { ConsumerReads, type FoundBlock } from "./consumer-reads.ts";
import { PageCache } from "./page-cache.ts";

const VALUE = "x".repeat(2048);
const BLOCK_RECORDS = 2;
const BLOCK_BYTES = BLOCK_RECORDS * batchAt(0, VALUE).length;
const BLOCKS = 400;
const LATENCY_MS = 80;
const FETCH_WAIT_MS = 500;

const stored = new MemoryStore(new ManualTime());
const offsets = offsetsBetween(0, BLOCKS * BLOCK_RECORDS);
const root = stored.run(seal(new Bucket(stored, ""), { version: 1, offsets, value: VALUE }));
const SOURCE = { spans: root, version: "1", history: -1 };

/** One tiered partition, whose pages are cached, so that every later request is for a block. */
function fixture(cacheBlocks: number, fetchesPerBlock = 1) {
  const time = new ManualTime();
  const store = new MemoryStore(time);
  for (const key of stored.keys()) store.set(key, [stored.bytesOf(key)]);
  const node = {
    bucket: new Bucket(store, ""),
    settings: { cacheBytes: cacheBlocks * BLOCK_BYTES, blockBytes: BLOCK_BYTES },
    host: { ports: { clock: { monotonicMs: () => time.elapsedMs } } },
  } as unknown as BackupNode;
  const scope = backupScope(time);
  const [blocks, pages] = [new BlockCache(node, scope), new PageCache(node, scope)];
  const spans = store.run(pages.leaves(root, 0, Number.POSITIVE_INFINITY));
  store.requests.get = 0;
  store.network = () => ({ delayMs: LATENCY_MS });
  const reads = new ConsumerReads(node, scope, blocks, pages);
  const waiters = new Set<() => void>();
  const wakeFetches = () => {
    for (const wake of [...waiters]) wake();
  };
  const partition = { replica: { logStartOffset: offsets.length }, wakeFetches } as unknown as Partition;
  const find = (fetch: RemoteFetch, block: number) => reads.find(fetch, partition, SOURCE, block * BLOCK_RECORDS);

  /** Like a fetch request, it waits until the partition is woken and has the block, or until its time is up. */
  function fetchBlock(consumer: object, block: number): Task<{ found: FoundBlock | Error | null }> {
    const fetch = { consumer, bytesMax: BLOCK_BYTES };
    return wait((done) => {
      const respond = (found: FoundBlock | Error | null) => {
        timer.cancel();
        waiters.delete(check);
        done({ found });
      };
      const check = () => {
        const found = find(fetch, block);
        if (found !== null) respond(found);
      };
      const timer = time.set(FETCH_WAIT_MS, () => respond(null));
      waiters.add(check);
      check();
    });
  }

  /** Reads blocks, and pauses after each fetch. Returns the longest wait for records. */
  function* consume(first: number, count: number, pauseMs: number, consumer: object = {}): Task<number> {
    const step = BLOCK_RECORDS / fetchesPerBlock;
    let longestMs = 0;
    for (let offset = first * BLOCK_RECORDS; offset < (first + count) * BLOCK_RECORDS; offset += step) {
      const startMs = time.elapsedMs;
      let found: FoundBlock | Error | null = null;
      while (found === null) {
        if (time.elapsedMs - startMs > 60_000) throw new Error(`the consumer starves at offset ${offset}`);
        ({ found } = yield* fetchBlock(consumer, Math.floor(offset / BLOCK_RECORDS)));
      }
      if (found instanceof Error) throw found;
      const bytes = found.block.batchesFrom(found.span, offset, found.onRead).read(BLOCK_BYTES, offset + step);
      if (bytes === null || batchOf(bytes).header.baseOffset !== offset) throw new Error(`offset ${offset} is lost`);
      longestMs = Math.max(longestMs, time.elapsedMs - startMs);
      yield* sleep(pauseMs);
    }
    return longestMs;
  }
  const together = <Value>(...tasks: Task<Value>[]) => store.run(mapTasks(tasks, tasks.length, (task) => task));
  return { time, store, blocks, spans, reads, fetchBlock, consume, together };
}

it("downloads each block of a slow consumer once, while a fast one reads many times the cache", () => {
  const { store, consume, together } = fixture(8, 2);
  const slowKeys = new Set(store.keys().slice(0, 2));
  let slowDownloads = 0;
  store.network = (_, key) => {
    if (slowKeys.has(key)) slowDownloads++;
    return { delayMs: LATENCY_MS };
  };
  together(consume(0, 4, 3000), consume(100, 300, 1));
  expect(slowDownloads).toBe(4);
  // The slow consumer stops with one block read ahead.
  expect(store.requests.get).toBe(4 + 1 + 300);
});

it("downloads only the requested block for a consumer that reads one", () => {
  const { store, reads, consume } = fixture(64);
  store.run(consume(10, 1, 1));
  expect(store.requests.get).toBe(1);
  expect(reads.stats).toEqual({ cacheHits: 0, cacheMisses: 1 });
});

it.each([1, 2])("reads further ahead the longer a fast consumer reads, with %i fetches per block", (fetches) => {
  const { time, store, consume } = fixture(128, fetches);
  const consumer = {};
  const timeOf = (first: number) => {
    const startMs = time.elapsedMs;
    store.run(consume(first, 100, 1, consumer));
    return time.elapsedMs - startMs;
  };
  const [early, , late] = [0, 100, 200].map(timeOf);
  expect(early).toBeLessThan((100 * LATENCY_MS) / 3);
  expect(late).toBeLessThan(early! / 2);
});

it.each([
  ["fast", 1, 100, 1.2],
  ["slow", 200, 100, 1.05],
])("wastes little if a %s consumer stops", (_, pauseMs, count, ratio) => {
  const { time, store, consume } = fixture(128);
  store.run(consume(0, count, pauseMs));
  time.advance(10_000);
  expect(store.requests.get).toBeLessThanOrEqual(ratio * count);
});

it("serves a new consumer at once although a fast one could fill the cache", () => {
  const { consume, together } = fixture(8);
  function* later(): Task<number> {
    yield* sleep(2000);
    return yield* consume(390, 1, 1);
  }
  expect(together(consume(0, 300, 1), later())[1]).toBe(LATENCY_MS);
});

it.each([1, 300, 5000])("serves more consumers than the cache has blocks, if each takes %i ms per fetch", (pauseMs) => {
  const { consume, together } = fixture(2, 2);
  const longestMs = together(...offsetsBetween(0, 8).map((at) => consume(40 * at, 5, pauseMs)));
  expect(Math.max(...longestMs)).toBeLessThan(6000);
});

it("takes the only block from a consumer that has stalled", () => {
  const { store, fetchBlock, consume } = fixture(1);
  store.run(fetchBlock({}, 0));
  expect(store.run(consume(10, 3, 1))).toBeLessThan(2000);
});

it("loads an evicted block again for a consumer that returns to it while its read-ahead fills its share", () => {
  const { time, store, blocks, spans, fetchBlock, consume } = fixture(8);
  const consumer = {};
  store.run(consume(0, 40, 1, consumer));
  // The block is read for a response, and the consumer takes none of its records.
  const found = store.run(fetchBlock(consumer, 40)).found as FoundBlock;
  found.onRead();
  found.readAhead();
  time.advance(1000);
  store.run(consume(200, 10, 1));
  expect(blocks.peek(spans[40]!)).toBeNull();
  expect(store.run(consume(40, 10, 1, consumer))).toBe(LATENCY_MS);
});

it("reports a failed download without repeating it at once, and loads the block later", () => {
  const { time, store, fetchBlock, consume } = fixture(8);
  const consumer = {};
  const { network } = store;
  store.network = () => ({ delayMs: LATENCY_MS, error: new Error("connection reset") });
  for (let count = 0; count < 3; count++) {
    expect(store.run(fetchBlock(consumer, 0)).found).toMatchObject({ code: "STORE_FAILED" });
  }
  expect(store.requests.get).toBe(1);
  store.network = network;
  time.advance(RETRY_MS);
  store.run(fetchBlock(consumer, 0));
  store.run(consume(0, 1, 1, consumer));
  expect(store.requests.get).toBe(2);
});

it.each(["disconnect", "become idle"])("frees the whole cache and stops its timer when its consumers %s", (ending) => {
  const { time, store, blocks, spans, fetchBlock, consume, together } = fixture(16);
  const consumers = [0, 1, 2].map(() => ({ isOver: false }));
  const { network } = store;
  together(...consumers.map((consumer, at) => consume(100 * at, 20, 1, consumer)));
  // One seeks while blocks are loading for it, and one ends with a failure.
  store.run(consume(50, 10, 1, consumers[0]));
  store.network = () => ({ delayMs: LATENCY_MS, error: new Error("connection reset") });
  expect(store.run(fetchBlock(consumers[1]!, 350)).found).toBeInstanceOf(Error);
  store.network = network;
  for (const consumer of consumers) consumer.isOver = ending === "disconnect";
  time.advance(ending === "disconnect" ? 1000 : 61_000);
  expect(time.timerCount).toBe(0);

  const holds = spans.slice(-17).map((span) => blocks.hold(span, () => {}));
  expect(holds.map((hold) => hold !== null)).toEqual([...Array(16).fill(true), false]);
  for (const hold of holds) hold?.release();
  time.advance(1000);
  const timeOf = (node: Pick<ReturnType<typeof fixture>, "time" | "store" | "consume">) => {
    const startMs = node.time.elapsedMs;
    node.store.run(node.consume(250, 100, 1));
    return node.time.elapsedMs - startMs;
  };
  // The next consumer gets the same share as the first one of a node.
  expect(timeOf({ time, store, consume })).toBe(timeOf(fixture(16)));
});

import { batchOf } from "@chronik/broker/internal";
import { ManualTime } from "@chronik/testkit";
import { expect, it } from "vitest";
import { Bucket } from "../bucket/bucket.ts";
import { clip, type Span } from "../bucket/chain.ts";
import { readStoredPage } from "../bucket/chain-reader.ts";
import { isIndexPage, parseSegmentKey } from "../bucket/segment.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { batchAt, offsetsBetween, readValues, type SealOptions, seal } from "../testing/segments.ts";
import { blocksOf } from "./segment-writer.ts";

const SEGMENT_RECORDS = 4;

/** A partition whose segments were sealed one at a time. */
function fixture(segmentCount: number) {
  const store = new MemoryStore(new ManualTime());
  const bucket = new Bucket(store, "");
  const write = (options: SealOptions) => store.run(seal(bucket, options));
  let root: Span[] = [];
  for (let at = 0; at < segmentCount; at++) {
    const offsets = offsetsBetween(at * SEGMENT_RECORDS, (at + 1) * SEGMENT_RECORDS);
    root = write({ version: at + 1, offsets, after: root });
  }
  const valuesOf = (spans: readonly Span[]) => store.run(readValues(bucket, spans));
  const treeOf = (spans: readonly Span[]): Span[] =>
    spans.flatMap((span) => [span, ...(span.isPage ? treeOf(store.run(readStoredPage(bucket, span))) : [])]);
  return {
    store,
    root,
    write,
    valuesOf,
    treeOf,
    all: offsetsBetween(0, segmentCount * SEGMENT_RECORDS),
    offsetsOf: (spans: readonly Span[]) => [...valuesOf(spans).keys()],
    destroyPage({ object, position, size }: Span) {
      for (const copy of [position, position + size]) store.flipBit(object, copy);
    },
  };
}

it("reads all records, or any range, through several levels of the index", () => {
  const { store, root, all, offsetsOf } = fixture(29);
  expect(root).toMatchObject([{ baseOffset: 0, endOffset: all.length, level: 4, maxTimestamp: all.at(-1) }]);
  expect(root[0]!.dataBytes).toBe(all.length * batchAt(0).length);
  expect(store.keys()).toHaveLength(29);
  expect(offsetsOf(root)).toEqual(all);
  expect(offsetsOf(clip(root, 35, 77))).toEqual(offsetsBetween(35, 77));
});

it("writes several segments and a small last one in one change", () => {
  const { store, root, write, offsetsOf } = fixture(2);
  expect(offsetsOf(write({ version: 3, offsets: offsetsBetween(8, 41), after: root }))).toEqual(offsetsBetween(0, 41));
  expect(store.keys().map((key) => parseSegmentKey(key)!.endOffset)).toEqual([
    4, 8, 12, 16, 20, 24, 28, 32, 36, 40, 41,
  ]);
});

it("returns no index if a segment could not be stored", () => {
  const { store, write } = fixture(0);
  store.network = () => ({ delayMs: 1, error: store.requests.put === 2 ? new Error("disk full") : undefined });
  expect(() => write({ version: 1, offsets: offsetsBetween(0, 12) })).toThrow("disk full");
});

it("rejects a gap between blocks", () => {
  const { root, write } = fixture(1);
  expect(() => write({ version: 2, offsets: [5], after: root })).toThrow("sealed records have no gaps");
});

it("loses only the block in which a bit is flipped, and nothing if the bit is elsewhere", () => {
  const { store, root, all, offsetsOf, treeOf } = fixture(3);
  const key = root[0]!.object;
  const intact = store.bytesOf(key);
  const spans = treeOf(root).filter(({ object }) => object === key);
  // The object has blocks, their page, a folded index page, and the root.
  expect(spans.map(({ isPage, level }) => (isPage ? level : "block"))).toEqual([2, 1, 0, "block", "block"]);
  const edges = spans.flatMap(({ position, size }) => [position, position + size - 1]);
  for (const at of offsetsBetween(0, intact.length).filter((each) => each % 13 === 0 || edges.includes(each))) {
    store.flipBit(key, at, at % 8);
    const block = spans.find(({ isPage, position, size }) => !isPage && position <= at && at < position + size);
    const lost = block === undefined ? [] : offsetsBetween(block.baseOffset, block.endOffset);
    expect(offsetsOf(root), `position ${at}`).toEqual(all.filter((offset) => !lost.includes(offset)));
    store.set(key, [intact]);
  }
});

it("rebuilds any index page from the listing if both its copies are corrupt", () => {
  const { store, root, all, offsetsOf, treeOf, destroyPage } = fixture(11);
  const pages = treeOf(root).filter(isIndexPage);
  expect(pages.map(({ level }) => level)).toEqual([3, 2, 1, 1, 1]);
  for (const page of pages) {
    const intact = store.bytesOf(page.object);
    destroyPage(page);
    expect(offsetsOf(root)).toEqual(all);
    store.set(page.object, [intact]);
  }
});

it("loses only the records of a missing segment, even if it has the root or other index pages", () => {
  const { store, root, all, offsetsOf } = fixture(11);
  for (const key of store.keys()) {
    const intact = store.bytesOf(key);
    const { baseOffset, endOffset } = parseSegmentKey(key)!;
    store.remove(key);
    expect(offsetsOf(root), key).toEqual(all.filter((offset) => offset < baseOffset || offset >= endOffset));
    store.set(key, [intact]);
  }
});

it("continues an index whose root is corrupt", () => {
  const { root, write, offsetsOf, destroyPage } = fixture(2);
  destroyPage(root[0]!);
  expect(offsetsOf(write({ version: 3, offsets: [8, 9], after: root }))).toEqual(offsetsBetween(0, 10));
});

it("rebuilds an index from the latest of duplicate segments, but from none that is newer than the index", () => {
  const { root, write, valuesOf, destroyPage } = fixture(2);
  const after = clip(root, 0, 2);
  write({ version: 3, leaderEpoch: 1, offsets: offsetsBetween(2, 10), after, value: "deposed leader" });
  const repaired = write({ version: 3, leaderEpoch: 2, offsets: offsetsBetween(2, 10), after, value: "repaired" });
  write({ version: 4, leaderEpoch: 2, offsets: offsetsBetween(0, 10), value: "later" });
  destroyPage(repaired[0]!);
  expect([...valuesOf(repaired).values()]).toEqual(["x", "x", ...Array(8).fill("repaired")]);
});

it("gives each block the aborted transactions whose markers follow it", () => {
  const batches = offsetsBetween(0, 8).map((offset) => batchOf(batchAt(offset)));
  const blocks = blocksOf(batches, { baseOffset: 0, maxTimestamp: 7, aborts: [[7, 3, 6]] }, 2 * batchAt(0).length);
  expect(blocks.map(({ aborts }) => aborts.length)).toEqual([0, 1, 1, 0]);
});

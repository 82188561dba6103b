import { crc32c } from "@chronik/crc32c";
import { ManualTime, SeededRandom } from "@chronik/testkit";
import { mapTasks, sleep, type Task } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { Bucket, DATA, dataKey, type Extent, objectName, SEGMENTS } from "../bucket/bucket.ts";
import { isPublished, listPoints, type PointName, publishPoint } from "../bucket/catalog.ts";
import { type Chain, clip, emptyChain, encodeChain, encodePage, pageOf, type Span } from "../bucket/chain.ts";
import { deleteHolds, listHolds, placeHold } from "../bucket/holds.ts";
import { Point, type PointHeader, writeListing } from "../bucket/point.ts";
import { parseSegmentKey } from "../bucket/segment.ts";
import { rejected } from "../error.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { writeMetadata } from "../testing/metadata.ts";
import { batchAt, CHAIN_KEY, offsetsBetween, readValues, seal, TOPIC_ID } from "../testing/segments.ts";
import { Sweeper, type SweepInit } from "./sweeper.ts";

const ROUND_MS = 1000;
/** The number of points that are kept unless some are thinned, pinned or in use. */
const KEPT = 4;
const SETTINGS = { ...DEFAULT_TUNING, ageMsMax: 0, cacheBytes: 0, retentionMs: (KEPT - 2) * ROUND_MS };
const OTHER_TOPIC_ID = "b".repeat(32);
const OTHER_KEY = `${OTHER_TOPIC_ID}/0`;

/** Writes a backup as rounds do. Changes become part of the next point. */
class History {
  readonly store = new MemoryStore(new ManualTime());
  readonly bucket = new Bucket(this.store, "");
  readonly chains = new Map<string, Chain>();
  /** The fields that later points repeat. */
  header: Pick<PointHeader, "pins" | "restarts"> = {};
  sweeper = new Sweeper(0);
  head = { round: 0 } as PointName;
  #topicIds: readonly string[] = [TOPIC_ID];
  #metadata: Extent | null = null;
  #nameCount = 0;

  setTopics(...topicIds: string[]): void {
    this.#topicIds = topicIds;
    this.#metadata = null;
    for (const key of this.chains.keys()) if (!topicIds.includes(key.split("/")[0]!)) this.chains.delete(key);
  }

  chain(key = CHAIN_KEY): Chain {
    return this.chains.get(key) ?? emptyChain(0);
  }

  /** Stores an object to which nothing refers yet. */
  pack(bytes: Uint8Array): Extent {
    const object = this.#newName();
    this.store.set(dataKey(object), [bytes]);
    return { object, position: 0, size: bytes.length, crc: crc32c(bytes) };
  }

  /** Appends a record in a pack. */
  append(extent = this.pack(batchAt(this.chain().endOffset))): string {
    const { endOffset: baseOffset, spans } = this.chain();
    const endOffset = baseOffset + 1;
    const span = { ...extent, baseOffset, endOffset, maxTimestamp: 0, level: 0, isPage: false, dataBytes: 1 };
    this.chains.set(CHAIN_KEY, { ...this.chain(), endOffset, spans: [...spans, { ...span, aborts: [] }] });
    return dataKey(extent.object);
  }

  /** Replaces the spans that are not sealed with a page. */
  fold(): void {
    const { spans, sealed, endOffset } = this.chain();
    const last = clip(spans, sealed?.endOffset ?? 0, endOffset);
    if (last.length === 0) return;
    const page = pageOf(last, this.pack(encodePage(last)), 1);
    this.chains.set(CHAIN_KEY, { ...this.chain(), spans: [...spans.slice(0, -last.length), page] });
  }

  /** Writes segments for the next version. Returns a function that commits them. */
  writeSegments(endOffset: number, { key = CHAIN_KEY, fromOffset = -1, leaderEpoch = 0 } = {}): () => void {
    const chain = this.chain(key);
    const baseOffset = Math.max(chain.startOffset, fromOffset < 0 ? (chain.sealed?.endOffset ?? 0) : fromOffset);
    const version = (chain.sealed?.version ?? 0) + 1;
    const options = { key, version, leaderEpoch, round: this.head.round, after: clip(chain.spans, 0, baseOffset) };
    const root = this.store.run(seal(this.bucket, { ...options, offsets: offsetsBetween(baseOffset, endOffset) }));
    return () => this.#commit(key, root, version);
  }

  #commit(key: string, root: readonly Span[], version: number): void {
    const chain = this.chain(key);
    const sealed = { version, endOffset: root[0]!.endOffset };
    const endOffset = Math.max(chain.endOffset, sealed.endOffset);
    const spans = [...clip(root, chain.startOffset, endOffset), ...clip(chain.spans, sealed.endOffset, endOffset)];
    this.chains.set(key, { ...chain, endOffset, sealed, spans });
  }

  deleteBefore(startOffset: number): void {
    const chain = this.chain();
    this.chains.set(CHAIN_KEY, { ...chain, startOffset, spans: clip(chain.spans, startOffset, chain.endOffset) });
  }

  /** Commits points, and returns the last. */
  commit(count = 1, floor?: number): PointName {
    for (let left = count; left > 0; left--) {
      const round = this.head.round + 1;
      this.#metadata ??= this.store.run(writeMetadata(this.bucket, this.#newName(), this.#topicIds));
      const header = { floor: floor ?? round, metadata: this.#metadata, ...this.header };
      const lines = new Map([...this.chains].map(([key, chain]) => [key, encodeChain(chain)]));
      this.head = { round, timeMs: round * ROUND_MS, object: this.#newName(), isComplete: true };
      this.store.run(writeListing(this.bucket, this.head.object, header, lines));
      this.store.run(publishPoint(this.bucket, this.head));
    }
    return this.head;
  }

  /** Sweeps, and checks that every point that is left can be read completely. Returns the rounds of those. */
  sweep(init: Partial<SweepInit> = {}): number[] {
    const { store, bucket } = this;
    this.sweepOnly(init);
    return store.run(listPoints(bucket)).map(({ object, round }) => {
      const point = store.run(Point.read(bucket, object));
      store.run(point.image(bucket));
      for (const key of point.lines.keys()) {
        const { spans, startOffset, endOffset } = point.chain(key);
        const offsets = [...store.run(readValues(bucket, spans)).keys()];
        expect(offsets, `round ${round}`).toEqual(offsetsBetween(startOffset, endOffset));
      }
      return round;
    });
  }

  sweepOnly(init: Partial<SweepInit> = {}): number {
    const { bucket, head } = this;
    const defaults = { bucket, head, settings: SETTINGS, nowMs: () => head.timeMs, inUse: () => new Set<string>() };
    return this.store.run(this.sweeper.sweep({ ...defaults, mayDelete: () => true, *requireOwn() {}, ...init }));
  }

  /** Describes each segment as `<base offset>-<end offset> v<version>`. */
  segments(topicId = TOPIC_ID): string[] {
    const names = this.store.keys(SEGMENTS + topicId).map((key) => parseSegmentKey(key)!);
    return names.map(({ baseOffset, endOffset, version }) => `${baseOffset}-${endOffset} v${version}`);
  }

  #newName(): string {
    return objectName(this.head.round + 1, (this.#nameCount++).toString(16).padStart(12, "0"));
  }
}

it("deletes packs once the last point has expired that was stored before they were sealed", () => {
  const history = new History();
  const packs = [history.append(), history.append()];
  history.fold();
  history.commit(2);
  history.writeSegments(2)();
  history.commit(KEPT - 1);
  expect(history.sweep()).toEqual([2, 3, 4, 5]);
  expect(history.store.keys()).toEqual(expect.arrayContaining(packs));
  history.commit();
  expect(history.sweep()).toEqual([3, 4, 5, 6]);
  // The points and their metadata.
  expect(history.store.keys(DATA)).toHaveLength(KEPT + 1);
});

it("keeps a pack at or above the floor, to which a later point may begin to refer", () => {
  const history = new History();
  const pack = history.pack(batchAt(0));
  history.commit(2 * KEPT, 1);
  history.sweep();
  history.append(pack);
  history.commit();
  expect(history.sweep()).toHaveLength(KEPT);
});

it("deletes the segments before the start of the oldest point", () => {
  const history = new History();
  history.writeSegments(16)();
  history.commit();
  history.deleteBefore(9);
  history.commit(KEPT - 1);
  history.sweep();
  expect(history.segments()).toHaveLength(4);
  history.commit();
  history.sweep({ settings: { ...SETTINGS, auditedSegmentsMax: 0 } });
  expect(history.segments()).toEqual(["8-12 v1", "12-16 v1"]);
});

it("deletes replaced segments once no point needs them", () => {
  const history = new History();
  history.writeSegments(8)();
  history.commit();
  history.writeSegments(8, { fromOffset: 4 })();
  history.commit(KEPT - 1);
  history.sweep();
  expect(history.segments()).toEqual(["0-4 v1", "4-8 v1", "4-8 v2"]);
  history.commit();
  history.sweep();
  expect(history.segments()).toEqual(["0-4 v1", "4-8 v2"]);
});

it("keeps uncommitted segments until their version has been committed, with them or without", () => {
  const history = new History();
  history.writeSegments(4)();
  history.writeSegments(7, { leaderEpoch: 1 });
  const commitSegments = history.writeSegments(8, { leaderEpoch: 2 });
  history.commit(2 * KEPT);
  history.sweep();
  expect(history.segments()).toEqual(["0-4 v1", "4-7 v2", "4-8 v2"]);
  commitSegments();
  history.commit(KEPT);
  history.sweep();
  expect(history.segments()).toEqual(["0-4 v1", "4-8 v2"]);
});

it("deletes the segments of a deleted topic once no point has it", () => {
  const history = new History();
  history.setTopics(TOPIC_ID, OTHER_TOPIC_ID);
  for (const key of [CHAIN_KEY, OTHER_KEY]) history.writeSegments(4, { key })();
  history.commit(2);
  history.setTopics(TOPIC_ID);
  history.commit(KEPT - 1);
  history.sweep();
  expect(history.segments(OTHER_TOPIC_ID)).toHaveLength(1);
  history.commit();
  history.sweep();
  expect([history.segments(), history.segments(OTHER_TOPIC_ID)]).toEqual([["0-4 v1"], []]);
});

it("keeps the segments of a topic that was created after the cut of the only point", () => {
  const history = new History();
  history.commit();
  history.writeSegments(4, { key: OTHER_KEY });
  history.commit();
  expect(history.sweep({ nowMs: () => Number.POSITIVE_INFINITY })).toEqual([2]);
  expect(history.segments(OTHER_TOPIC_ID)).toHaveLength(1);
});

it("keeps the segments of a topic that only points between the oldest and the latest have", () => {
  const history = new History();
  history.commit(KEPT);
  history.setTopics(TOPIC_ID, OTHER_TOPIC_ID);
  history.writeSegments(4, { key: OTHER_KEY })();
  history.commit();
  history.setTopics(TOPIC_ID);
  history.commit();
  expect(history.sweep()).toEqual([3, 4, 5, 6]);
});

/** Returns a history whose first point has segments and a pack that no later point needs. */
function withObsoletePoint() {
  const history = new History();
  history.writeSegments(4)();
  history.append();
  const first = history.commit();
  history.deleteBefore(5);
  return { history, first };
}

it("keeps an expired point while a topic is restored from it", () => {
  const { history, first } = withObsoletePoint();
  history.commit(2 * KEPT);
  expect(history.sweep({ inUse: () => new Set([first.object]) })).toEqual([1, 6, 7, 8, 9]);
  expect(history.sweep()).toEqual([6, 7, 8, 9]);
  expect([history.segments(), history.store.keys(DATA).length]).toEqual([[], KEPT + 1]);
});

it("keeps a pinned point while a kept point borrows from it, directly or through another pinned one", () => {
  const { history, first } = withObsoletePoint();
  const second = history.commit();
  history.header = { pins: { [first.object]: 2, [second.object]: 6 } };
  history.commit(7);
  expect(history.sweep()).toEqual([1, 2, 6, 7, 8, 9]);
  history.commit();
  expect(history.sweep()).toEqual([7, 8, 9, 10]);
  expect(history.segments()).toEqual([]);
});

const HOLDER = { clusterId: "other", host: "host" };

it("keeps a held point, and the point that it pins, until the hold is released", () => {
  const { history, first } = withObsoletePoint();
  const { store, bucket } = history;
  history.header = { pins: { [first.object]: 2 } };
  store.run(placeHold(bucket, history.commit(), HOLDER, 0));
  history.commit(7);
  expect(history.sweep({ nowMs: () => Number.POSITIVE_INFINITY })).toEqual([1, 2, 9]);
  store.run(deleteHolds(bucket, store.run(listHolds(bucket))));
  expect([history.sweep({ nowMs: () => Number.POSITIVE_INFINITY }), history.segments()]).toEqual([[9], []]);
});

it("keeps the segments that are sealed after a held point, which a fork may borrow, but not the later packs", () => {
  const history = new History();
  history.store.run(placeHold(history.bucket, history.commit(), HOLDER, 0));
  history.writeSegments(4)();
  const pack = history.append();
  history.commit();
  history.deleteBefore(5);
  history.commit(2 * KEPT);
  history.sweep();
  expect([history.segments(), history.store.keys(pack)]).toEqual([["0-4 v1"], []]);
});

it("keeps the next point if the held one is gone", () => {
  const { history, first } = withObsoletePoint();
  history.commit(KEPT + 1);
  history.sweep();
  history.store.run(placeHold(history.bucket, first, HOLDER, 0));
  history.commit(2 * KEPT);
  expect(history.sweep()).toEqual([3, 11, 12, 13, 14]);
});

it("either keeps the records of a hold that is placed during a sweep, or lets the borrower find its point gone", () => {
  const outcomes = new Set<boolean>();
  for (let seed = 1; seed <= 40; seed++) {
    const random = new SeededRandom(seed);
    const { history, first } = withObsoletePoint();
    const { store, bucket, sweeper } = history;
    const head = history.commit(2 * KEPT);
    store.network = () => ({ delayMs: 1 + random.below(10) });
    const init = { bucket, head, settings: SETTINGS, nowMs: () => head.timeMs, mayDelete: () => true };
    function* borrow(): Task<boolean> {
      yield* sleep(random.below(25));
      yield* placeHold(bucket, first, HOLDER, 0);
      return yield* isPublished(bucket, first);
    }
    const tasks: Task<unknown>[] = [borrow(), sweeper.sweep({ ...init, inUse: () => new Set(), *requireOwn() {} })];
    const isHeld = store.run(mapTasks(tasks, 2, (task) => task))[0] === true;
    outcomes.add(isHeld);
    history.sweepOnly();
    if (isHeld) expect(history.segments(), `seed ${seed}`).toEqual(["0-4 v1"]);
  }
  expect(outcomes.size).toBe(2);
});

it.each(["a hold cannot be read", "the cluster may be a copy"])("only looks for damage while %s", (cause) => {
  const { history } = withObsoletePoint();
  history.writeSegments(9)();
  history.commit(2 * KEPT);
  const init = { mayDelete: () => cause.includes("hold") };
  if (cause.includes("hold")) history.store.set("holds/unknown", []);
  expect(history.sweepOnly(init)).toBe(0);
  const key = history.store.keys(SEGMENTS).at(-1)!;
  const bytes = history.store.bytesOf(key);
  history.store.remove(key);
  expect(() => history.sweepOnly(init)).toThrow("is missing");
  expect(history.store.requests.delete).toBe(0);
  history.store.set(key, [bytes]);
  history.store.remove("holds/unknown");
  expect([history.sweep(), history.segments()]).toEqual([[6, 7, 8, 9], ["5-9 v2"]]);
});

it("keeps the old objects to which a point refers again after a rollback", () => {
  const { history } = withObsoletePoint();
  const rolledBack = history.store.run(Point.read(history.bucket, history.head.object)).chain(CHAIN_KEY);
  history.commit(2);
  history.chains.set(CHAIN_KEY, rolledBack);
  history.header = { restarts: [history.head.round + 1] };
  history.commit();
  // Neither the oldest kept point nor the head needs the objects.
  history.deleteBefore(5);
  history.commit();
  expect(history.sweep()).toEqual([2, 3, 4, 5]);
  history.commit(KEPT);
  history.sweep();
  expect([history.segments(), history.store.keys(DATA).length]).toEqual([[], KEPT + 1]);
});

it("deletes nothing if another cluster owns the backup, or if the head is missing", () => {
  const { history } = withObsoletePoint();
  history.commit(2 * KEPT);
  const requireOwn = () => {
    throw rejected("it is not this cluster's");
  };
  expect(() => history.sweepOnly({ requireOwn })).toThrow("it is not this cluster's");
  history.store.remove(dataKey(history.head.object));
  expect(() => history.sweepOnly()).toThrow(expect.objectContaining({ code: "OBJECT_MISSING" }));
  expect(history.store.requests.delete).toBe(0);
});

it("reports a missing segment, and keeps the others although its index page is lost with it", () => {
  const history = new History();
  history.writeSegments(16)();
  history.commit(2 * KEPT);
  const missing = history.store.keys(SEGMENTS)[2]!;
  history.store.remove(missing);
  expect(() => history.sweepOnly()).toThrow(`${missing} is missing`);
  expect(history.segments()).toEqual(["0-4 v1", "4-8 v1", "12-16 v1"]);
});

it("makes no more requests for a long unchanged history than for a short one, apart from the audit", () => {
  const requestsAfter = (rounds: number) => {
    const history = new History();
    const retention = { retentionMs: rounds * ROUND_MS, thinningAfterMs: ROUND_MS, thinnedStepMs: 2 * ROUND_MS };
    const settings = { ...SETTINGS, ...retention, auditedSegmentsMax: 0 };
    for (let round = 1; round <= rounds; round++) {
      history.writeSegments(5 * round - 1)();
      history.append();
      history.fold();
      history.commit();
    }
    history.sweepOnly({ settings });
    const total = () => Object.values(history.store.requests).reduce((sum, count) => sum + count);
    const before = total();
    expect(history.sweepOnly({ settings })).toBe(0);
    return total() - before;
  };
  const short = requestsAfter(6);
  expect(short).toBeLessThan(15);
  expect(requestsAfter(60)).toBe(short);
});

it.each([1, 2, 3, 4, 5])(
  "keeps every point readable through random changes, and leaves no garbage (seed %i)",
  (seed) => {
    const random = new SeededRandom(seed);
    const history = new History();
    const settings = {
      ...SETTINGS,
      retentionMs: 12 * ROUND_MS,
      thinningAfterMs: ROUND_MS,
      thinnedStepMs: 4 * ROUND_MS,
    };
    for (let round = 1; round <= 50; round++) {
      history.append();
      const { startOffset, endOffset } = history.chain();
      const someOffset = () => random.between(startOffset, endOffset - 1);
      const fromOffset = Math.min(someOffset(), history.chain().sealed?.endOffset ?? 0);
      if (random.percent(20)) history.pack(batchAt(0));
      if (random.percent(30)) history.fold();
      if (random.percent(10)) history.writeSegments(endOffset, { leaderEpoch: round });
      if (random.percent(30)) history.writeSegments(endOffset, random.percent(30) ? { fromOffset } : {})();
      if (random.percent(10)) history.deleteBefore(someOffset());
      if (random.percent(5)) history.sweeper = new Sweeper(round);
      history.commit();
      if (random.percent(30)) expect(history.sweep({ settings })).toContain(round);
    }
    history.append();
    history.writeSegments(history.chain().endOffset)();
    history.deleteBefore(history.chain().endOffset);
    history.commit(2 * KEPT);
    history.sweep();
    expect([history.segments(), history.store.keys(DATA).length]).toEqual([[], KEPT + 1]);
  },
);

/**
 * Deletes the objects under `segments/`.
 *
 * A segment is written for one version of its partition's sealed records, and no later version begins to refer to it.
 * So if the oldest kept point has that version or a later one, it alone decides whether the segment is needed. Segments
 * before the start of a partition are found by their keys. An audit of some partitions in each sweep finds the others:
 * those that were replaced or never committed, and those that are missing.
 */
import { storedTopics } from "@chronik/broker/internal";
import { mapTasks, type Task } from "@chronik/wal/internal";
import { type Bucket, LIST_LIMIT, SEGMENTS } from "../bucket/bucket.ts";
import type { Span } from "../bucket/chain.ts";
import { readStoredPage } from "../bucket/chain-reader.ts";
import type { Point } from "../bucket/point.ts";
import { isIndexPage, parseSegmentKey, type SegmentName, segmentDirectory } from "../bucket/segment.ts";
import type { Tuning } from "../settings.ts";
import { unlessDamaged } from "../task-errors.ts";
import { REQUESTS_AT_ONCE, type SweepPass } from "./sweep-pass.ts";

const PARTITIONS_AT_ONCE = 16;
/** What the audit of a partition costs besides its segments, in segments. */
const AUDIT_OVERHEAD = 40;

export class SegmentSweep {
  /** By chain key, the start offset before which nothing is left. */
  #expired = new Map<string, number>();
  #nextAudit: number;

  constructor(seed: number) {
    this.#nextAudit = seed;
  }

  *run(pass: SweepPass, { auditedSegmentsMax }: Tuning): Task {
    const anchors = yield* anchorsOf(pass);
    if (anchors === null) return;
    yield* deleteTopics(pass, anchors);
    const keys = [...pass.head.lines].filter(([, line]) => line.includes('"sealed"')).map(([key]) => key);
    this.#expired = new Map([...this.#expired].filter(([key]) => pass.head.lines.has(key)));
    yield* mapTasks(keys, PARTITIONS_AT_ONCE, (key) => this.#deleteExpired(pass, anchors.points, key));
    keys.sort();
    for (let [count, cost] = [0, 0]; count < keys.length && cost < auditedSegmentsMax;) {
      const length = Math.min(PARTITIONS_AT_ONCE, keys.length - count);
      const next = Array.from({ length }, (_, at) => keys[(this.#nextAudit + at) % keys.length]!);
      const sizes = yield* mapTasks(next, length, (key) => audit(pass, anchors.points, key));
      cost += sizes.reduce((sum, size) => sum + size + AUDIT_OVERHEAD, 0);
      count += length;
      this.#nextAudit += length;
    }
  }

  *#deleteExpired(pass: SweepPass, points: readonly Point[], key: string): Task {
    const startOffset = Math.min(...points.map((point) => point.chain(key).startOffset));
    if (startOffset === (this.#expired.get(key) ?? 0)) return;
    const directory = segmentDirectory(key);
    const version = decidedVersion(points, key);
    let isComplete = true;
    // If the store does not list its keys in order, this may miss segments, which the next audit then deletes.
    for (let after = ""; ;) {
      const listed = yield* pass.bucket.list(directory, { after, limit: LIST_LIMIT });
      const names = listed.flatMap((each) => parseSegmentKey(each) ?? []);
      const expired = names.filter(({ endOffset }) => endOffset <= startOffset);
      isComplete &&= expired.every((name) => name.version <= version);
      yield* pass.delete(keysOf(expired.filter((name) => name.version <= version)));
      if (listed.length < LIST_LIMIT || expired.length < names.length) break;
      after = listed.at(-1)!;
    }
    if (isComplete) this.#expired.set(key, startOffset);
  }
}

interface Anchors {
  /** The points that decide for all kept ones: the oldest, the first after each restart, and the head. */
  readonly points: readonly Point[];
  readonly oldestRound: number;
}

/** Returns null if one of them is corrupt. */
function* anchorsOf(pass: SweepPass): Task<Anchors | null> {
  const points = new Set([pass.head]);
  let oldestRound = Number.POSITIVE_INFINITY;
  for (const first of [pass.kept[0]!, ...pass.restarts]) {
    for (const name of pass.kept.slice(pass.kept.indexOf(first))) {
      const point = yield* pass.read(name);
      if (point === "corrupt") return null;
      if (point === "missing") continue;
      points.add(point);
      oldestRound = Math.min(oldestRound, name.round);
      break;
    }
  }
  return { points: [...points], oldestRound };
}

function decidedVersion(points: readonly Point[], key: string): number {
  return Math.min(...points.map((point) => point.chain(key).sealed?.version ?? 0));
}

/** Deletes the segments of the topics that were deleted before the oldest point. */
function* deleteTopics(pass: SweepPass, { points, oldestRound }: Anchors): Task {
  const { bucket } = pass;
  const directories = new Set(yield* bucket.listDirectories(SEGMENTS));
  if (directories.size === 0) return;
  for (const point of points) {
    const image = yield* pass.tolerate(point.image(bucket), point === pass.head);
    if (typeof image === "string") return;
    for (const { topicId } of storedTopics(image)) directories.delete(`${SEGMENTS}${topicId}/`);
  }
  for (const directory of directories) {
    const names = (yield* bucket.list(directory)).flatMap((key) => parseSegmentKey(key) ?? []);
    // The cut of the round that followed a segment may have been taken before the topic was created.
    if (names.some(({ round }) => round + 2 <= oldestRound)) yield* pass.delete(keysOf(names));
  }
}

/** Compares the segments of a partition with its index. Returns their number. */
function* audit(pass: SweepPass, points: readonly Point[], key: string): Task<number> {
  const directory = segmentDirectory(key);
  const names = (yield* pass.bucket.list(directory)).flatMap((each) => parseSegmentKey(each) ?? []);
  const current = yield* pass.tolerate(objectsOf(pass.bucket, pass.head.chain(key).spans, directory), true);
  if (typeof current === "string") return names.length;
  const present = new Set(keysOf(names));
  yield* pass.confirmMissing([...current].filter((each) => !present.has(each)));
  const version = decidedVersion(points, key);
  let garbage = names.filter((name) => name.version <= version && !current.has(name.key));
  for (const point of points.filter((each) => each !== pass.head)) {
    if (garbage.length === 0) break;
    const needed = yield* unlessDamaged(objectsOf(pass.bucket, point.chain(key).spans, directory));
    // Its index was damaged and has been repaired since. The segments wait until the point expires.
    if (needed === null) return names.length;
    garbage = garbage.filter((name) => !needed.has(name.key));
  }
  yield* pass.delete(keysOf(garbage));
  return names.length;
}

/** Returns the objects in a directory to which spans lead. It reads only index pages. */
function* objectsOf(bucket: Bucket, top: readonly Span[], directory: string): Task<Set<string>> {
  const objects = new Set<string>();
  for (let spans = top.filter(({ object }) => object.startsWith(directory)); spans.length > 0;) {
    for (const { object } of spans) objects.add(object);
    const pages = spans.filter(isIndexPage);
    spans = (yield* mapTasks(pages, REQUESTS_AT_ONCE / 8, (page) => readStoredPage(bucket, page))).flat();
  }
  return objects;
}

function keysOf(names: readonly SegmentName[]): string[] {
  return names.map(({ key }) => key);
}

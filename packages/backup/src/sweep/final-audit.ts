/** Looks for missing objects in the final points of deleted topics, whose records no later point has. */
import { mapTasks, type Task } from "@chronik/wal/internal";
import { type Bucket, DATA, dataKey, isSegment, SEGMENTS, sourceOfObject } from "../bucket/bucket.ts";
import { isPublished, type PointName, pointKey, timeText } from "../bucket/catalog.ts";
import type { Span } from "../bucket/chain.ts";
import { readStoredPage } from "../bucket/chain-reader.ts";
import { Point } from "../bucket/point.ts";
import { isIndexPage } from "../bucket/segment.ts";
import { isDamage } from "../error.ts";
import { attempt } from "../task-errors.ts";
import { REQUESTS_AT_ONCE } from "./sweep-pass.ts";

/** Number of points that one sweep checks. The next one continues with the others. */
const POINTS_MAX = 200;

export interface FinalDamage {
  readonly message: string;
  /** The object that publishes the point. */
  readonly url: string;
}

export class FinalAudit {
  /** What the last run has found. */
  damage: FinalDamage | null = null;
  /** The objects of the points that were intact since all were last checked. */
  readonly #intact = new Set<string>();

  /** Stops at the first damaged point, which the next run therefore checks again. */
  *run(bucket: Bucket, points: readonly PointName[]): Task {
    const finals = points.filter(({ finalOf }) => finalOf !== undefined);
    if (finals.every(({ object }) => this.#intact.has(object))) this.#intact.clear();
    const due = finals.filter(({ object }) => !this.#intact.has(object)).slice(0, POINTS_MAX);
    const packs = new Set(due.length === 0 ? [] : yield* bucket.list(DATA));
    for (const name of due) {
      const error = yield* attempt(requireObjects(bucket, name, packs));
      if (error instanceof Error && !isDamage(error)) throw error;
      if (isDamage(error) && (yield* isPublished(bucket, name))) {
        const message = `the final point of a topic that was deleted by ${timeText(name.timeMs)}: ${error.message}`;
        this.damage = { message, url: bucket.urlOf(pointKey(name)) };
        return;
      }
      this.#intact.add(name.object);
    }
    this.damage = null;
  }
}

/** Throws if the store lacks the metadata of a point or records of its deleted topics. */
function* requireObjects(bucket: Bucket, { object }: PointName, packs: ReadonlySet<string>): Task {
  const point = yield* Point.read(bucket, object);
  const unlisted = new Set([dataKey(point.header.metadata.object)]).difference(packs);
  for (const { topicId } of point.header.deleted ?? []) {
    const chains = [...point.lines.keys()].filter((key) => key.startsWith(topicId)).map((key) => point.chain(key));
    const keys = yield* keysOf(
      bucket,
      chains.flatMap(({ spans }) => spans),
    );
    const segments = new Set([...keys].some(isSegment) ? yield* bucket.list(`${SEGMENTS}${topicId}/`) : []);
    for (const key of keys.difference(packs).difference(segments)) unlisted.add(key);
  }
  // A listing may be stale, so only a read proves that an object is missing.
  for (const key of unlisted) yield* bucket.get(key, { position: 0, size: 1 }, () => true);
}

/** Returns the objects of this backup to which spans lead. */
function* keysOf(bucket: Bucket, top: readonly Span[]): Task<Set<string>> {
  const keys = new Set<string>();
  for (let spans = top; spans.length > 0;) {
    const own = spans.filter(({ object }) => sourceOfObject(object) === null);
    for (const { object } of own) keys.add(dataKey(object));
    // The page of a segment's blocks lists no other object.
    const pages = own.filter((span) => (isSegment(span.object) ? isIndexPage(span) : span.isPage));
    spans = (yield* mapTasks(pages, REQUESTS_AT_ONCE, (page) => readStoredPage(bucket, page))).flat();
  }
  return keys;
}

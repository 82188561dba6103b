import { type MetadataImage, type TopicImage, topicNamed } from "@chronik/broker/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { choosePoint, listPoints, type PointName, timeText } from "../bucket/catalog.ts";
import { Point } from "../bucket/point.ts";
import { BackupError, rejected } from "../error.ts";
import type { RestoreTopicRequest } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt, type Task } from "../task.ts";
import { type CommittedProducers, committedProducers } from "./committed-producers.ts";

/** Number of points that are read one by one in search of a deleted topic, before the steps double. */
const DENSE_STEPS = 64;
const NAMESAKE_STEPS = 16;

interface Found {
  readonly name: PointName;
  readonly point: Point;
  readonly image: MetadataImage;
  readonly topic: TopicImage;
  /** The last point of a topic that had the same name shortly before. */
  readonly namesake?: PointName | undefined;
}

export interface FoundTopic extends Found {
  /** The last of the partial points that follow the chosen one. */
  readonly partial: PointName | undefined;
  /** Empty in a dry run. */
  readonly committed: CommittedProducers;
}

/** Reads everything that the plan of a restore needs from the store. */
export function* findTopic({ bucket, host }: BackupNode, request: RestoreTopicRequest): Task<FoundTopic> {
  const all = yield* listPoints(bucket);
  const found = yield* searchPoints(bucket, all, request);
  let partial: PointName | undefined;
  for (const later of request.allowPartial ? [] : all.slice(all.indexOf(found.name) + 1)) {
    if (later.isComplete || later.timeMs > (request.atMs ?? later.timeMs)) break;
    partial = later;
  }
  const from = { ...found, bucket };
  const committed = request.dryRun ? {} : yield* committedProducers(from, [found.topic], host.ports.decompression);
  return { ...found, partial, committed };
}

/** Without a time, finds the last point that has the topic, which is the last one before its deletion. */
function* searchPoints(bucket: Bucket, all: readonly PointName[], request: RestoreTopicRequest): Task<Found> {
  const latest = choosePoint(all, request);
  const points = all.filter(({ isComplete, round }) => (isComplete || request.allowPartial) && round <= latest.round);
  function* read(at: number): Task<Found | null> {
    const name = points[at]!;
    const point = yield* Point.read(bucket, name.object);
    const image = yield* point.image(bucket);
    const topic = topicNamed(image, request.topic);
    return topic === undefined || topic.restore !== undefined ? null : { name, point, image, topic };
  }
  // A producer may have created the topic again just after its deletion.
  function* withNamesake(found: Found): Task<Found> {
    if (!request.dryRun) return found;
    // A damaged point must not prevent the restore of a later one.
    const idAt = function* (at: number): Task<string | undefined> {
      const earlier = yield* attempt(read(at));
      return earlier instanceof BackupError ? undefined : earlier?.topic.topicId;
    };
    let first = points.indexOf(found.name);
    for (let low = 0; low < first; ) {
      const middle = (low + first) >>> 1;
      if ((yield* idAt(middle)) === found.topic.topicId) first = middle;
      else low = middle + 1;
    }
    for (let at = first - 1; at >= Math.max(0, first - NAMESAKE_STEPS); at--) {
      if (((yield* idAt(at)) ?? found.topic.topicId) !== found.topic.topicId) return { ...found, namesake: points[at] };
    }
    return found;
  }
  let lacking = points.length - 1;
  let found = yield* read(lacking);
  if (found !== null) return yield* withNamesake(found);
  if (request.atMs !== undefined) {
    throw rejected(`the restore point of ${timeText(latest.timeMs)} has no topic ${request.topic}`);
  }
  for (let count = 1; lacking > 0; count++) {
    let having = Math.max(0, lacking - 2 ** Math.max(0, Math.floor((count - DENSE_STEPS) / 8)));
    found = yield* read(having);
    while (found !== null && lacking - having > 1) {
      const middle = (having + lacking) >>> 1;
      const later = yield* read(middle);
      if (later === null) lacking = middle;
      else [having, found] = [middle, later];
    }
    if (found !== null) return yield* withNamesake(found);
    lacking = having;
  }
  const flags = points.length < all.length ? "--at or --allow-partial" : "--at";
  throw rejected(
    `no restore point with topic ${request.topic} was found; if it existed only briefly, specify ${flags}`,
  );
}

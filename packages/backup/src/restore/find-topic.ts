import {
  deletedTopicsByName,
  type MetadataImage,
  storedTopic,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import { mapTasks, sleep, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { choosePoint, isPublished, listPoints, type PointName, timeText } from "../bucket/catalog.ts";
import { Point } from "../bucket/point.ts";
import { BackupError, hasCode, rejected } from "../error.ts";
import type { RestoreTopicRequest } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt, unlessDamaged } from "../task-errors.ts";
import { type CommittedProducers, committedProducers } from "./committed-producers.ts";
import { awaitFinalPoints, type FinalPoint, readFinalPoints, withDeletedTopic } from "./deleted-topics.ts";
import { requireSources } from "./earlier-backups.ts";
import { chainsOf } from "./plan.ts";

const POINTS_AT_ONCE = 16;
/** Number of points before the creation of a topic that are searched for another topic of its name. */
const NAMESAKE_STEPS = 16;
/** How long a listing may lack the latest point, which is published after it is committed. */
const LISTING = { retries: 10, delayMs: 200 };

interface Found {
  /** For a deleted topic in its final point, the time is that of the deletion, which selects the topic again. */
  readonly name: PointName;
  readonly point: Point;
  /** Has the topic under its name, even if it was deleted. */
  readonly image: MetadataImage;
  readonly topic: TopicImage;
  /** Selects the last state of an earlier topic of the same name. */
  readonly namesake?: PointName | undefined;
}

export interface FoundTopic extends Found {
  /** The point under the name that it has in the catalog. */
  readonly published: PointName;
  /** Why the point is partial, unless the topic is known to be whole. */
  readonly gaps: readonly string[];
  /** The last of the partial points that follow the chosen one. */
  readonly partial: PointName | undefined;
  /** Empty in a dry run. */
  readonly committed: CommittedProducers;
  readonly warnings: readonly string[];
  /** All points of the backup. */
  readonly points: readonly PointName[];
  /** The deleted topics of the name. */
  readonly finals: readonly FinalPoint[];
}

interface Catalog {
  readonly all: readonly PointName[];
  /** Those of the wanted name. */
  readonly finals: readonly FinalPoint[];
  /** The damaged points that may be final ones of that name. */
  readonly damaged: readonly PointName[];
}

/** Returns the topic that a point has under the wanted name. */
type TopicChoice = (image: MetadataImage) => TopicImage | undefined;

/** Reads everything that the plan of a restore needs from the store. */
export function* findTopic(node: BackupNode, request: RestoreTopicRequest): Task<FoundTopic> {
  const { retryingBucket: bucket, host } = node;
  const warnings = yield* awaitFinalPoints(node, request);
  const all = yield* listThroughHead(node);
  const { finals, damaged } = yield* readFinalPoints(bucket, all, request.topic);
  const found = yield* searchPoints(bucket, { all, finals, damaged }, request);
  const { name, topic } = found;
  const isWhole = topic.deleted !== undefined && finals.some(({ topicId }) => topicId === topic.topicId);
  const lost = damaged.find(({ round, timeMs }) => round > name.round && timeMs <= (request.atMs ?? timeMs));
  if (lost !== undefined && request.atMs !== name.timeMs && (yield* isPublished(bucket, lost))) {
    throw rejected(
      `the restore point of ${timeText(lost.timeMs)} is damaged, and may have the last state of topic ${topic.name}; ` +
        `put it back, or specify --at ${timeText(name.timeMs)} to restore an earlier state`,
    );
  }
  if (!isWhole && request.atMs === undefined && storedTopic(host.image(), topic.topicId) === undefined) {
    const advice = request.allowPartial ? "" : "; if it was discarded, --allow-partial may find some of them";
    warnings.push(`the topic may have had later records, which were not backed up before it was deleted${advice}`);
  }
  let partial: PointName | undefined;
  for (const later of request.allowPartial || isWhole ? [] : all.slice(all.indexOf(name) + 1)) {
    if (later.isComplete || later.timeMs > (request.atMs ?? later.timeMs)) break;
    partial = later;
  }
  const sources = yield* requireSources(bucket, chainsOf(found.point, topic), request.allowPartial === true);
  for (const [url] of [...sources].filter(([, isPresent]) => !isPresent)) {
    warnings.push(
      `there is no backup at ${url}, which has tiered records of this topic; consumers wait for them until it is ` +
        "reachable, or until you run chronik backup repair --give-up with that URL",
    );
  }
  const from = { ...found, bucket };
  const committed = request.dryRun ? {} : yield* committedProducers(from, [topic], host.ports.decompression);
  const published = all.find(({ object }) => object === name.object)!;
  const gaps = isWhole ? [] : found.point.header.gaps;
  return { ...found, published, gaps, partial, committed, warnings, points: all, finals };
}

/** A listing without the latest point could lack a final point too. If the store has lost it, the others still count. */
export function* listThroughHead({ retryingBucket: bucket, head }: BackupNode): Task<PointName[]> {
  for (let retries = 0; ; retries++) {
    const points = yield* listPoints(bucket);
    if ((points.at(-1)?.round ?? 0) >= (head?.round ?? 0) || retries === LISTING.retries) return points;
    yield* sleep(LISTING.delayMs);
  }
}

/** Finds the last state that a topic of the name had, up to the requested time if there is one. */
function* searchPoints(bucket: Bucket, catalog: Catalog, request: RestoreTopicRequest): Task<Found> {
  const { all, finals } = catalog;
  const { atMs, allowPartial } = request;
  const usable = all.filter(({ isComplete }) => isComplete || allowPartial);
  // With --allow-partial, a deleted topic counts before it has a final point.
  const choose = topicChoice(request.topic, finals, allowPartial === true);
  const idIn = topicIdReader(bucket, choose);
  const exact = finals.findLast(({ timeMs }) => timeMs === atMs);
  const final = exact ?? finals.findLast(({ timeMs }) => timeMs <= (atMs ?? timeMs));
  let found: Found | null = null;
  if (allowPartial && atMs !== undefined && exact === undefined && all.length > 0) {
    // The time of its deletion also selects a topic that still waits for its final point.
    const waiting: TopicChoice = (image) =>
      deletedTopicsByName(image)
        .get(request.topic)
        ?.find(({ deleted }) => deleted!.timeMs === atMs);
    found = yield* unlessDamaged(readTopic(bucket, { ...all.at(-1)!, timeMs: atMs }, waiting));
  }
  if (found === null && final === undefined) {
    const latest = choosePoint(all, request);
    found = yield* readTopic(bucket, latest, choose);
    if (found === null && atMs !== undefined) {
      throw rejected(`the restore point of ${timeText(latest.timeMs)} has no topic ${request.topic}`);
    }
  } else if (found === null && final !== undefined && atMs !== undefined && exact === undefined) {
    // A point from before the deletion is used only if it is named by its own time.
    const isSince = ({ timeMs }: PointName) => final.timeMs <= timeMs && timeMs <= atMs;
    const name = usable.findLast(({ timeMs }) => timeMs === atMs) ?? usable.findLast(isSince);
    found = name === undefined ? null : yield* readTopic(bucket, name, choose);
  }
  if (found === null && atMs === undefined) {
    const firstRound = final?.point.round ?? 0;
    const lastRound = yield* lastRoundToSearch(bucket, catalog, { topic: request.topic, firstRound, usable });
    const unread = final === undefined ? usable.slice(0, -1) : usable;
    const between = unread.filter(({ round }) => firstRound <= round && round <= lastRound);
    const name = yield* lastWithTopic(bucket, between, idIn);
    found = name === undefined ? null : yield* readTopic(bucket, name, choose);
  }
  if (found === null && final !== undefined) {
    const { topicId, timeMs, point } = final;
    // What a partial final point lacks belongs to other topics.
    const name = { ...point, timeMs, isComplete: true };
    found = yield* readTopic(bucket, name, (image) => image.deletedTopics?.get(topicId));
  }
  if (found === null) {
    const partial =
      usable.length < all.length ? ". If it is right, --allow-partial searches the partial points too" : "";
    const advice = `check the name with chronik backup list --deleted${partial}`;
    throw rejected(`no restore point with topic ${request.topic} was found; ${advice}`);
  }
  if (!request.dryRun) return found;
  const { name, topic } = found;
  const earlier = finals.findLast(({ topicId, timeMs }) => topicId !== topic.topicId && timeMs <= name.timeMs);
  const namesake = earlier && { ...earlier.point, timeMs: earlier.timeMs };
  return { ...found, namesake: namesake ?? (yield* namesakeOf(found, usable, idIn)) };
}

/** @param acceptsDeleted Whether to choose a deleted topic too, if it has no final point. */
function topicChoice(name: string, finals: readonly FinalPoint[], acceptsDeleted: boolean): TopicChoice {
  const finalIds = new Set(finals.map(({ topicId }) => topicId));
  return (image) => {
    const deleted = acceptsDeleted ? deletedTopicsByName(image).get(name)?.at(-1) : undefined;
    const topic = topicNamed(image, name) ?? (deleted && !finalIds.has(deleted.topicId) ? deleted : undefined);
    return topic?.restore === undefined ? topic : undefined;
  };
}

/**
 * Returns a round after which no point has a topic of the name that lacks a final point. Such a topic either still
 * exists, or is in the last point before a removal or a damaged final point, so only those points are read.
 */
function* lastRoundToSearch(
  bucket: Bucket,
  { all, finals, damaged }: Catalog,
  { topic, firstRound, usable }: { topic: string; firstRound: number; usable: readonly PointName[] },
): Task<number> {
  const removals = (yield* unlessDamaged(Point.read(bucket, all.at(-1)!.object)))?.header.removals;
  if (removals === undefined) return Number.POSITIVE_INFINITY;
  const ends = [...removals.rounds, ...damaged.map(({ round }) => round)];
  const lasts = new Set([usable.at(-1), ...ends.map((end) => all.findLast(({ round }) => round < end))]);
  const points = all.filter((point) => lasts.has(point) && point.round >= Math.max(firstRound, removals.since));
  const last = yield* lastWithTopic(bucket, points, topicIdReader(bucket, topicChoice(topic, finals, true)));
  return last?.round ?? removals.since - 1;
}

function* readTopic(bucket: Bucket, name: PointName, choose: TopicChoice): Task<Found | null> {
  const point = yield* Point.read(bucket, name.object);
  const image = yield* point.image(bucket);
  const topic = choose(image);
  if (topic === undefined) return null;
  return { name, point, image: topic.deleted === undefined ? image : withDeletedTopic(image, topic), topic };
}

/** Returns the id of the topic in a point. */
type TopicIdReader = (name: PointName) => Task<string | undefined>;

/** Most points share their metadata with others, so the reader caches the id for each version. */
function topicIdReader(bucket: Bucket, choose: TopicChoice): TopicIdReader {
  const ids = new Map<string, string | undefined>();
  return function* ({ object }) {
    const point = yield* Point.read(bucket, object);
    const key = JSON.stringify(point.header.metadata);
    if (!ids.has(key)) ids.set(key, choose(yield* point.image(bucket))?.topicId);
    return ids.get(key);
  };
}

/** Returns the last point that has the topic. Sampling could miss a short-lived topic and find an older one instead. */
function* lastWithTopic(
  bucket: Bucket,
  points: readonly PointName[],
  idIn: TopicIdReader,
): Task<PointName | undefined> {
  for (let end = points.length; end > 0; end -= POINTS_AT_ONCE) {
    const names = points.slice(Math.max(0, end - POINTS_AT_ONCE), end).reverse();
    const ids = yield* mapTasks(names, POINTS_AT_ONCE, (name) => attempt(idIn(name)));
    for (const [at, id] of ids.entries()) {
      if (typeof id === "string") return names[at];
      if (id === undefined || (hasCode(id, "OBJECT_MISSING") && !(yield* isPublished(bucket, names[at]!)))) continue;
      const point = `the restore point of ${timeText(names[at]!.timeMs)}`;
      const advice = id.code === "STORE_FAILED" ? "try again" : "specify --at with a time before the topic's deletion";
      throw new BackupError(id.code, `cannot search ${point}: ${id.message}; ${advice}`);
    }
  }
  return undefined;
}

/** Returns the last point of an earlier topic of the same name, which a producer may have re-created at once. */
function* namesakeOf(
  { name, topic }: Found,
  points: readonly PointName[],
  idIn: TopicIdReader,
): Task<PointName | undefined> {
  // A damaged point must not prevent the restore of a later one.
  function* idAt(at: number): Task<string | undefined> {
    const id = yield* attempt(idIn(points[at]!));
    if (hasCode(id, "STORE_FAILED")) throw id;
    return id instanceof BackupError ? undefined : id;
  }
  let first = points.findLastIndex(({ round }) => round <= name.round);
  for (let low = 0; low < first;) {
    const middle = (low + first) >>> 1;
    if ((yield* idAt(middle)) === topic.topicId) first = middle;
    else low = middle + 1;
  }
  for (let at = first - 1; at >= Math.max(0, first - NAMESAKE_STEPS); at--) {
    if (((yield* idAt(at)) ?? topic.topicId) !== topic.topicId) return points[at];
  }
  return undefined;
}

import {
  ALL_NODES,
  deletedTopicsByName,
  encodeBackupImage,
  isProtectedByDefault,
  isTiered,
  type MetadataImage,
  NODE_SYNONYMS,
  SCHEMAS_TOPIC,
  scheduleTarget,
  TOPIC_CONFIGS,
  type TopicImage,
  TRANSACTIONS_TOPIC,
  topicNamed,
} from "@chronik/broker/internal";
import { countOffsets } from "@chronik/kafka-protocol/internal";
import { sameBytes, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { choosePoint, listPoints, type PointChoice, type PointName, timeText } from "../bucket/catalog.ts";
import { type Chain, dataBytesOf, emptyChain } from "../bucket/chain.ts";
import { chainKey, type DeletedTopic, Point } from "../bucket/point.ts";
import { BackupError, hasCode, isDamage, rejected } from "../error.ts";
import { attempt } from "../task-errors.ts";
import { mayBeFinalOf, readFinalPoints } from "./deleted-topics.ts";
import { requireSources } from "./earlier-backups.ts";
import { withRevivedTopics } from "./revived-topics.ts";
import { type Division, divide } from "./tiered-history.ts";

const DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

export interface RestoreChoice extends PointChoice {
  /** The topics to restore, besides their schedule and dead-letter topics, and the internal ones. Default: all. */
  readonly topics?: readonly string[] | undefined;
  /** The topics to leave out. */
  readonly excluded?: readonly string[] | undefined;
  /** Whether tiered records are written to disk too, so that the new cluster never needs the backup. */
  readonly downloadsTiered?: boolean | undefined;
  /** Whether the time of a deletion selects its final point even if that is partial, as in the restore of a topic. */
  readonly acceptsPartialFinal?: boolean | undefined;
  /** The object of a point that was chosen earlier. */
  readonly object?: string | undefined;
}

export interface RestorePlan {
  readonly bucket: Bucket;
  readonly name: PointName;
  readonly point: Point;
  /** Has only the chosen topics. */
  readonly image: MetadataImage;
  /** Those with `deleted` are revived. See {@link withRevivedTopics}. */
  readonly topics: readonly TopicImage[];
  /** The time of the deletion that has selected the point, if one has. */
  readonly deletedMs: number | undefined;
  /** The later topics whose names revived topics take. They are left out. */
  readonly displaced: readonly TopicImage[];
  /** The topics that were themselves being restored. They are left out. */
  readonly unfinished: readonly string[];
  /** The other deleted topics whose records the point has. They are left out too. */
  readonly deleted: readonly TopicImage[];
  /** The topics that were deleted from `deletedMs` on, but whose final points precede this one, which lacks them. */
  readonly purged: readonly DeletedTopic[];
  /** The points that are newer, and within the requested time. */
  readonly skipped: readonly PointName[];
  /** Whether users, tokens, ACLs or quotas differ in the latest point, or may because that is damaged. */
  readonly hasOutdatedAccess: boolean;
  readonly downloadsTiered: boolean;
}

/** Chooses a point and reads its metadata. The exact time of a deletion chooses the final point of that topic. */
export function* planRestore(bucket: Bucket, choice: RestoreChoice): Task<RestorePlan> {
  const points = yield* listPoints(bucket);
  const name =
    choice.object === undefined
      ? ((yield* chooseFinalPoint(bucket, points, choice)) ?? choosePoint(points, choice))
      : findPoint(points, choice.object);
  const point = yield* withAdvice(name, Point.read(bucket, name.object));
  const original = yield* withAdvice(name, point.image(bucket));
  const deletedMs = point.header.deleted?.find(({ timeMs }) => timeMs === choice.atMs)?.timeMs;
  const stored = deletedMs === undefined ? original : withRevivedTopics(original, point, deletedMs);
  const { topics: chosen, excluded = [] } = choice;
  const unknown = [...(chosen ?? []), ...excluded].find((topic) => topicNamed(stored, topic) === undefined);
  if (unknown !== undefined) {
    const timeMs = deletedTopicsByName(stored).get(unknown)?.at(-1)?.deleted?.timeMs;
    const advice = timeMs === undefined ? "" : `, which was deleted at ${timeText(timeMs)}; specify that time`;
    throw rejected(`the restore point has no topic ${unknown}${advice}`);
  }
  const all = [...stored.topics.values()].sort((one, other) => (one.name < other.name ? -1 : 1));
  const needed = all.find((topic) => isProtectedByDefault(topic) && excluded.includes(topic.name));
  if (needed !== undefined) throw rejected(`topic ${needed.name} cannot be excluded, because the cluster needs it`);
  // The share group of a queue has the name of its topic by default. Any other group may read any topic.
  const deadLettersOf = (topic: string) =>
    [...stored.groupConfigs]
      .filter(([group]) => group === topic || topicNamed(stored, group) === undefined)
      .map(([, { configs }]) => configs.get(DEAD_LETTER_TOPIC));
  const deadLetters = new Set(chosen?.flatMap(deadLettersOf));
  const belongsTo = (topic: string, { name, configs }: TopicImage) =>
    topic === name || topic === scheduleTarget(configs) || deadLetters.has(name);
  const isChosen = (topic: TopicImage) =>
    !excluded.includes(topic.name) && (chosen?.some((each) => belongsTo(each, topic)) ?? true);
  const wanted = all.filter((topic) => isProtectedByDefault(topic) || isChosen(topic));
  const topics = wanted.filter(({ restore }) => restore === undefined);
  const latest = points.at(-1) === name ? stored : yield* latestImage(bucket, points.at(-1)!);
  const image = withCounters(withOnly(stored, topics), latest ?? stored, point);
  const unfinished = wanted.filter(({ restore }) => restore !== undefined).map((topic) => topic.name);
  const skipped = points.filter(({ round, timeMs }) => round > name.round && timeMs <= (choice.atMs ?? timeMs));
  const hasOutdatedAccess = latest === null || (latest !== stored && !haveSameAccess(stored, latest));
  const isLeftOut = ({ topicId }: TopicImage) => !stored.topics.has(topicId);
  return {
    bucket,
    name,
    point,
    image,
    topics,
    deletedMs,
    displaced: [...original.topics.values()].filter(isLeftOut),
    unfinished,
    deleted: [...(original.deletedTopics?.values() ?? [])].filter(isLeftOut),
    purged: deletedMs === undefined ? [] : yield* purgedSince(bucket, points, name, original, deletedMs),
    skipped,
    hasOutdatedAccess,
    downloadsTiered: choice.downloadsTiered === true,
  };
}

/** Returns the URLs of the earlier backups that a plan needs too. See {@link requireSources}. */
export function* earlierBackupsOf(plan: RestorePlan, allowsAbsent: boolean): Task<string[]> {
  const chains = plan.topics.flatMap((topic) => restoredChains(plan, topic));
  return [...(yield* requireSources(plan.bucket, chains, allowsAbsent)).keys()];
}

function haveSameAccess(one: MetadataImage, other: MetadataImage): boolean {
  const rest = withOnly(other, []);
  return sameBytes(encodeBackupImage({ ...rest, access: one.access }), encodeBackupImage(rest));
}

/** Returns the final point of a topic that was deleted at exactly the requested time, if there is one. */
function* chooseFinalPoint(
  bucket: Bucket,
  points: readonly PointName[],
  { atMs, allowPartial, acceptsPartialFinal }: RestoreChoice,
): Task<PointName | undefined> {
  for (const name of points.filter((each) => atMs !== undefined && mayBeFinalOf(each, atMs))) {
    const { header } = yield* withAdvice({ timeMs: atMs! }, Point.read(bucket, name.object));
    const topic = header.deleted?.find(({ timeMs }) => timeMs === atMs);
    if (topic === undefined) continue;
    if (name.isComplete || allowPartial || acceptsPartialFinal) return name;
    throw rejected(
      `the final point of the deleted topic ${topic.name} has all of that topic, but is partial for others: ` +
        `${header.gaps.join("; ")}; chronik restore accepts it with --allow-partial`,
    );
  }
  return undefined;
}

/** Returns the topics that were deleted from `atMs` on, and that the chosen point no longer has. */
function* purgedSince(
  bucket: Bucket,
  points: readonly PointName[],
  chosen: PointName,
  image: MetadataImage,
  atMs: number,
): Task<DeletedTopic[]> {
  const between = points.filter(({ round, timeMs }) => round < chosen.round && timeMs >= atMs);
  const { finals } = yield* readFinalPoints(bucket, between);
  const purged = finals.filter(({ topicId, timeMs }) => timeMs >= atMs && !image.deletedTopics?.has(topicId));
  // A topic has two final points if the controller failed before it had purged it.
  return [...new Map(purged.map((topic) => [topic.topicId, topic])).values()];
}

function findPoint(points: readonly PointName[], object: string): PointName {
  const found = points.find((point) => point.object === object);
  if (found === undefined) throw rejected("the restore point has expired; remove the directory, and start again");
  return found;
}

/** Returns null if the point is damaged, which may be why an earlier one is restored. */
function* latestImage(bucket: Bucket, { object }: PointName): Task<MetadataImage | null> {
  const point = yield* attempt(Point.read(bucket, object));
  const image = point instanceof BackupError ? point : yield* attempt(point.image(bucket));
  if (hasCode(image, "STORE_FAILED")) throw image;
  return image instanceof BackupError ? null : image;
}

function withOnly({ deletedTopics: _, ...image }: MetadataImage, topics: readonly TopicImage[]): MetadataImage {
  const kept = new Set(topics);
  let { topics: byId, topicIdByName, topicNameByMetricName } = image;
  for (const topic of image.topics.values()) {
    if (kept.has(topic)) continue;
    byId = byId.without(topic.topicId);
    topicIdByName = topicIdByName.without(topic.name);
  }
  for (const [metricName, name] of image.topicNameByMetricName) {
    if (!topicIdByName.has(name)) topicNameByMetricName = topicNameByMetricName.without(metricName);
  }
  return { ...image, topics: byId, topicIdByName, topicNameByMetricName };
}

/** Takes the counters of the latest point, so that no id that was issued after the restored one is issued again. */
function withCounters(image: MetadataImage, latest: MetadataImage, { header }: Point): MetadataImage {
  const ids = [image.highestSchemaId, latest.highestSchemaId].filter((id) => id !== undefined);
  // The built-in registry may have issued its first ids after the last point.
  if (header.hasSchemaRegistry && topicNamed(latest, SCHEMAS_TOPIC) === undefined) ids.push(0);
  return {
    ...image,
    nextProducerId: Math.max(image.nextProducerId, latest.nextProducerId),
    ...(ids.length > 0 && { highestSchemaId: Math.max(...ids) }),
  };
}

export function chainsOf(point: Point, { topicId, partitions }: TopicImage): Chain[] {
  return partitions.map(({ partition }) => point.chain(chainKey({ topicId, partition })));
}

/**
 * Whether a new cluster gets the topic without its records. It must forget all transactional ids, or a producer that
 * has outlived the original could commit a transaction without the records that it wrote after the point.
 */
export function isRestoredEmpty(topic: TopicImage): boolean {
  return topic.internal === true && topic.name === TRANSACTIONS_TOPIC;
}

/** Returns the backed-up data that each partition of the topic has in a restored cluster. */
function restoredChains(plan: RestorePlan, topic: TopicImage): Chain[] {
  return isRestoredEmpty(topic) ? topic.partitions.map(() => emptyChain(0)) : chainsOf(plan.point, topic);
}

export function restoredPartitions(plan: RestorePlan, topic: TopicImage): Division[] {
  const borrows = isTiered(topic.configs) && !plan.downloadsTiered;
  return restoredChains(plan, topic).map((chain) => (borrows ? divide(chain) : { local: chain, borrowed: null }));
}

type TopicSize = Record<"partitions" | "offsets" | "dataBytes", number>;

export function describeTopic(point: Point, topic: TopicImage): TopicSize {
  return sizeOf(topic, chainsOf(point, topic));
}

export function describeRestoredTopic(plan: RestorePlan, topic: TopicImage): TopicSize & { borrowedBytes: number } {
  const borrowed = restoredPartitions(plan, topic).flatMap((each) => each.borrowed?.spans ?? []);
  return { ...sizeOf(topic, restoredChains(plan, topic)), borrowedBytes: dataBytesOf(borrowed) };
}

function sizeOf({ partitions }: TopicImage, chains: readonly Chain[]): TopicSize {
  const counts = chains.map((chain, at) =>
    countOffsets(partitions[at]!.restoreGaps, chain.startOffset, chain.endOffset),
  );
  return {
    partitions: chains.length,
    offsets: counts.reduce((sum, count) => sum + count, 0),
    dataBytes: chains.reduce((sum, { spans }) => sum + dataBytesOf(spans), 0),
  };
}

/** What topics inherit, by the names of the node configurations. */
export type Defaults = Readonly<Record<string, string>>;

/** Dynamic defaults take precedence over those of the nodes' files. */
export function defaultsOf({ nodeConfigs }: MetadataImage, fromFiles: Defaults): Defaults {
  return { ...fromFiles, ...Object.fromEntries(nodeConfigs.get(ALL_NODES) ?? []) };
}

export function originalDefaults({ point, image }: Pick<RestorePlan, "point" | "image">): Defaults {
  return defaultsOf(image, point.header.topicDefaults);
}

/** The effective value of a configuration of a topic. */
export function configOf(defaults: Defaults, topic: TopicImage, name: keyof typeof NODE_SYNONYMS): string {
  return topic.configs.get(name) ?? defaults[NODE_SYNONYMS[name]] ?? TOPIC_CONFIGS[name].default;
}

/** Names the topics in which `retention.bytes` would delete restored records at once. */
export function sizeWarnings(
  plan: Pick<RestorePlan, "point" | "image" | "topics">,
  defaults: Defaults = originalDefaults(plan),
): string[] {
  return plan.topics.flatMap((topic) => {
    if (isProtectedByDefault(topic) || !configOf(defaults, topic, "cleanup.policy").includes("delete")) return [];
    const sizeBytes = Number(configOf(defaults, topic, "retention.bytes"));
    if (sizeBytes < 0 || chainsOf(plan.point, topic).every(({ spans }) => dataBytesOf(spans) <= sizeBytes)) return [];
    return `topic ${topic.name} exceeds its retention.bytes=${sizeBytes}, so its oldest records may be deleted`;
  });
}

/** Adds advice if the task finds a part of the chosen point damaged. */
function* withAdvice<Value>({ timeMs }: Pick<PointName, "timeMs">, task: Task<Value>): Task<Value> {
  try {
    return yield* task;
  } catch (error) {
    if (!isDamage(error)) throw error;
    const advice =
      "put it back, run chronik backup now if the cluster is running, or specify a time before " +
      `${timeText(timeMs)} to use an earlier restore point`;
    throw new BackupError(error.code, `${error.message}; ${advice}`);
  }
}

/** Finds a topic in the cluster's backup, and creates the topic into which it is restored. */
import {
  isCoordinatorTopic,
  isProtectedByDefault,
  isTiered,
  isTopicConfigName,
  type MetadataImage,
  SCHEMAS_TOPIC,
  scheduleTarget,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import { SCHEDULE_SOURCE } from "@chronik/kafka-protocol/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { choosePoint, listPoints, type PointName, timeText } from "../bucket/catalog.ts";
import { Point } from "../bucket/point.ts";
import { BackupError, rejected } from "../error.ts";
import type { RestoreTopicRequest, TopicRestorePlan } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt, type Task } from "../task.ts";
import { type CommittedProducers, committedProducers } from "./committed-producers.ts";
import { keptDefaults } from "./kept-defaults.ts";
import { defaultsOf, describeTopic, expiryWarnings, originalDefaults } from "./plan.ts";

/** Number of points that are read one by one in search of a deleted topic, before the steps double. */
const DENSE_STEPS = 64;
const NAMESAKE_STEPS = 16;

/** The value of `TopicImage.restore`. */
export interface TopicSource {
  /** The object of the point. */
  readonly point: string;
  readonly topicId: string;
  readonly committed: CommittedProducers;
  readonly plan: TopicRestorePlan;
}

export function sourceOf({ restore }: TopicImage): TopicSource | null {
  return restore === undefined ? null : (JSON.parse(restore) as TopicSource);
}

export function sourcesInUse({ topics }: MetadataImage): Set<string> {
  return new Set([...topics.values()].flatMap((topic) => sourceOf(topic)?.point ?? []));
}

/**
 * Returns the plan, and starts the restore unless this is a dry run. Repeating the request is harmless.
 *
 * @param onPropose Called when the topic is proposed. From then on, it may be restored even if this throws.
 */
export function* beginTopicRestore(
  node: BackupNode,
  request: RestoreTopicRequest,
  onPropose: (plan: TopicRestorePlan) => void,
): Task<TopicRestorePlan> {
  const { host, bucket } = node;
  const { name } = request;
  yield* node.syncMetadata();
  const existing = topicNamed(host.image(), name);
  const running = existing === undefined ? null : sourceOf(existing);
  if (existing !== undefined && running === null) {
    throw rejected(`topic ${name} exists; restore it under another name with --as, or delete it first`);
  }
  const { name: pointName, point, image, topic, namesake, partial } = yield* findTopic(bucket, request);
  if (running !== null) {
    const state = `topic ${name} is being restored from ${timeText(running.plan.timeMs)}`;
    if (running.topicId !== topic.topicId || (request.atMs !== undefined && running.point !== pointName.object)) {
      throw rejected(`${state}; delete it to start over`);
    }
    const other = Object.entries(request.configs).find(([key, value]) => existing!.configs.get(key) !== value);
    if (other === undefined) return { ...running.plan, topicId: existing!.topicId };
    throw rejected(`${state} without ${other.join("=")}; set that with chronik topics alter, or delete the topic`);
  }
  // The metadata keeps marks of its own among the configurations. A schedule topic delivers to one name only.
  const stored = [...topic.configs].filter(
    ([key]) => isTopicConfigName(key) && (key !== SCHEDULE_SOURCE || name === topic.name),
  );
  const defaults = defaultsOf(host.image(), host.topicDefaults());
  const ofNodes = Array.from(host.image().nodeConfigs.values(), (own) => ({ ...defaults, ...Object.fromEntries(own) }));
  const inherited = [...keptDefaults(topic, originalDefaults({ point, image }), [defaults, ...ofNodes])].filter(
    ([key]) => !Object.hasOwn(request.configs, key),
  );
  const configs = new Map([...stored, ...inherited, ...Object.entries(request.configs)]);
  if (isProtectedByDefault(topic) || [topic.configs, configs].some((each) => scheduleTarget(each) !== undefined)) {
    throw rejected(`topic ${topic.name} holds the state of a coordinator or a schedule; restore the whole cluster`);
  }
  if (isCoordinatorTopic(name) || name === SCHEMAS_TOPIC)
    throw rejected(`the name ${name} is reserved; choose another`);
  const { partitions, offsets, dataBytes } = describeTopic(point, topic);
  const nowMs = host.ports.clock.nowMs();
  const expiring = expiryWarnings({ point, image, topics: [{ ...topic, configs }] }, nowMs, defaults);
  const warnings = expiring.map(({ config, message }) => `${message}; add --config ${config}=-1 to keep them`);
  for (const [key, value] of inherited) {
    warnings.push(`the current default would delete more records, so the topic gets ${key}=${value}`);
  }
  if (isTiered(topic.configs)) warnings.push("each replica needs disk space for its tiered records during the restore");
  if (namesake !== undefined) {
    warnings.push(`this topic was re-created; to restore the previous one, add --at ${timeText(namesake.timeMs)}`);
  }
  if (partial !== undefined) {
    const newer = `a partial restore point of ${timeText(partial.timeMs)} is newer, and may have a later state of the topic`;
    warnings.push(`${newer}; add --allow-partial to accept it`);
  }
  const plan = { timeMs: pointName.timeMs, gaps: point.header.gaps, partitions, offsets, dataBytes, warnings };
  const from = { bucket, name: pointName, point, image };
  const committed = request.dryRun ? {} : yield* committedProducers(from, [topic], host.ports.decompression);
  const source: TopicSource = { point: pointName.object, topicId: topic.topicId, committed, plan };
  const command = {
    ...({ kind: "createTopic", name, topicId: host.ports.random.uuid(), assignments: null } as const),
    ...{ partitionCount: partitions, placementSeed: host.ports.random.below(2 ** 31), restore: JSON.stringify(source) },
    replicationFactor: topic.partitions.reduce((most, { replicasWanted = 1 }) => Math.max(most, replicasWanted), 1),
    replicationFactorMin: 1,
    ...([...host.image().nodes.values()].some(({ rack }) => rack !== null) && { overRacks: true as const }),
    configs: Array.from(configs, ([key, value]) => ({ name: key, value })),
  };
  const problem = host.validate(command);
  if (problem !== null) throw rejected(problem);
  if (request.dryRun) return plan;
  onPropose(plan);
  yield* node.propose(command);
  // A sweep may have removed the point meanwhile. From now on, sweeps keep it.
  const listed = yield* attempt(listPoints(bucket, pointName.round));
  // The restore has begun, and its progress reports both a failing store and a missing object.
  if (!(listed instanceof BackupError || listed.some(({ object }) => object === pointName.object))) {
    const kept = (yield* attempt(node.propose({ kind: "deleteTopic", topicId: command.topicId }))) instanceof Error;
    const advice = `${kept ? `delete topic ${name}, and ` : ""}choose a later one`;
    throw rejected(`the restore point of ${timeText(pointName.timeMs)} has just expired; ${advice}`);
  }
  return { ...plan, topicId: command.topicId };
}

interface Found {
  readonly name: PointName;
  readonly point: Point;
  readonly image: MetadataImage;
  readonly topic: TopicImage;
  /** The last point of a topic that had the same name shortly before. */
  readonly namesake?: PointName | undefined;
}

/** `partial` is the last of the partial points that follow the chosen one. */
function* findTopic(
  bucket: Bucket,
  request: RestoreTopicRequest,
): Task<Found & { readonly partial: PointName | undefined }> {
  const all = yield* listPoints(bucket);
  const found = yield* searchPoints(bucket, all, request);
  let partial: PointName | undefined;
  for (const later of request.allowPartial ? [] : all.slice(all.indexOf(found.name) + 1)) {
    if (later.isComplete || later.timeMs > (request.atMs ?? later.timeMs)) break;
    partial = later;
  }
  return { ...found, partial };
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
    if (request.atMs !== undefined) return found;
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

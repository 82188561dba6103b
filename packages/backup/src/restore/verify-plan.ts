/** Decides what `chronik backup verify` reads. */
import { isCoordinatorTopic, storedTopics, type TopicImage } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { isPublished, type PointName, timeText } from "../bucket/catalog.ts";
import { type Chain, clip, type Span } from "../bucket/chain.ts";
import { type DeletedTopic, Point } from "../bucket/point.ts";
import { isDamage } from "../error.ts";
import { chainsOf, isRestoredEmpty, type RestorePlan } from "./plan.ts";
import { isFinalPointOf } from "./revived-topics.ts";

/** The backup of one partition in one point. */
export interface VerifiedLog {
  /** Says which topic of its name it is, and which point has it. */
  readonly topic: string;
  readonly partition: number;
  readonly point: PointName;
  /** Whether the cluster may still have the records, so that it can repair them. */
  readonly isRepairable: boolean;
  /** Without the first records if an earlier log of the verification has them in the same objects. */
  readonly chain: Chain;
}

export interface Verification {
  readonly logs: readonly VerifiedLog[];
  /** The deleted topics whose final points are among the logs. */
  readonly deleted: readonly DeletedTopic[];
  /** Why the logs of some points are not known. */
  readonly problems: readonly string[];
}

/**
 * Lists the logs of a plan's point, and those of further points. Of a final point, it takes only what the restore of
 * its deleted topics reads, unless the point is newer than the plan's.
 */
export function* planVerification(plan: RestorePlan, further: readonly PointName[] = []): Task<Verification> {
  const { bucket } = plan;
  const logs: VerifiedLog[] = [];
  const deleted = new Map<string, DeletedTopic>();
  const problems: string[] = [];
  const seen = new Set<string>();
  const add = (name: PointName, point: Point, topics: readonly TopicImage[]): void => {
    for (const topic of point.header.deleted ?? []) deleted.set(topic.topicId, topic);
    for (const topic of topics) {
      const isRepairable = name.round >= plan.name.round && !isFinalPointOf(point, topic);
      const label = labelOf(topic, name === plan.name ? null : name);
      for (const [partition, whole] of chainsOf(point, topic).entries()) {
        const startOffset = whole.spans.find((span) => !seen.has(idOf(span)))?.baseOffset;
        if (startOffset === undefined) continue;
        const spans = clip(whole.spans, startOffset, whole.endOffset);
        for (const span of spans) seen.add(idOf(span));
        logs.push({ topic: label, partition, point: name, isRepairable, chain: { ...whole, startOffset, spans } });
      }
    }
  };
  add(plan.name, plan.point, [...plan.topics, ...plan.deleted]);
  // The oldest points may expire meanwhile, so the objects that several points share count for the newest.
  for (const name of further.toReversed()) {
    try {
      const point = yield* Point.read(bucket, name.object);
      const isNeeded = (topic: TopicImage) =>
        name.round > plan.name.round ||
        isFinalPointOf(point, topic) ||
        (isCoordinatorTopic(topic.name) && !isRestoredEmpty(topic));
      add(name, point, [...storedTopics(yield* point.image(bucket))].filter(isNeeded));
    } catch (error) {
      if (!isDamage(error)) throw error;
      const problem = `the restore point of ${timeText(name.timeMs)} cannot be read: ${error.message}`;
      if (yield* isPublished(bucket, name)) problems.push(problem);
    }
  }
  return { logs, deleted: [...deleted.values()].sort((one, other) => one.timeMs - other.timeMs), problems };
}

/** Several deleted topics and a current one can have the same name. */
function labelOf({ name, deleted }: TopicImage, point: PointName | null): string {
  const details = [deleted && `deleted ${timeText(deleted.timeMs)}`, point && `point of ${timeText(point.timeMs)}`];
  return details.some(Boolean) ? `${name} (${details.filter(Boolean).join(", ")})` : name;
}

function idOf({ object, position, baseOffset, endOffset }: Span): string {
  return `${object} ${position} ${baseOffset} ${endOffset}`;
}

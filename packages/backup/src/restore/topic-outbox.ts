/**
 * Keeps a restore from repeating the last deliveries of a schedule topic (ADR 52).
 *
 * The outbox of a schedule topic has the batches that its target had not confirmed. The target may have appended them
 * all the same. Its producer state shows that only for a while, and only to the same log, so a restore looks for them
 * in the target's backup. A batch that is not found there is sent again.
 */
import {
  type Batch,
  batchOf,
  encodeOutbox,
  type OutboxBatch,
  outboxIn,
  type Partition,
  type StoredOutbox,
  scheduleSource,
  scheduleTarget,
  storedTopic,
  storedTopics,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import { nextTurn, rethrowViolation, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { listPoints } from "../bucket/catalog.ts";
import type { Chain, Span } from "../bucket/chain.ts";
import { batchesOf, readPage, readSpan } from "../bucket/chain-reader.ts";
import { chainKey, Point } from "../bucket/point.ts";
import { BackupError, isDamage } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { readFinalPoints } from "./deleted-topics.ts";
import { type Division, divide } from "./tiered-history.ts";
import { append } from "./topic-filler.ts";
import { sourceOf } from "./topic-source.ts";

/** More than the clocks of two leaders differ, and than a request to the target is in flight. */
const MARGIN_MS = 120_000;
const BATCHES_PER_TURN = 500;

interface LastOutbox extends StoredOutbox {
  /** No batch of it has reached the target with an earlier timestamp. */
  readonly sinceMs: number;
}

/** Each restore has its own `Point`, which its partitions share. */
const sourceOutboxes = new WeakMap<Point, LastOutbox | null>();

/** A topic in a restore point that may have received the batches of an outbox. */
interface Receiver {
  readonly point: Point;
  readonly topicId: string;
}

/**
 * Removes the batches that were delivered from the outbox of a restored schedule topic, by appending one record to its
 * filled log. Does nothing for another topic, or if an earlier leader has appended that record.
 *
 * @param endOffset The end of the filled log.
 */
export function* settleOutbox(
  node: BackupNode,
  restored: TopicImage,
  partition: Partition,
  point: Point,
  endOffset: number,
): Task {
  if (scheduleTarget(restored.configs) === undefined) return;
  const { bucket, host } = node;
  const chain = point.chain(chainKey({ topicId: sourceOf(restored)!.topicId, partition: 0 }));
  if (partition.replica.logEndOffset > endOffset) return;
  const outbox = yield* readLastOutbox(bucket, chain);
  if (outbox === null) return;
  const unsent = new Set(outbox.batches);
  function* removeDelivered(receivers: readonly Receiver[]): Task {
    for (const receiver of receivers) {
      for (const batch of unsent)
        if ((yield* findDelivery(bucket, receiver, batch, outbox!)) !== null) unsent.delete(batch);
    }
  }
  try {
    const image = yield* point.image(bucket);
    const target = scheduleTarget(storedTopic(image, sourceOf(restored)!.topicId)!.configs)!;
    const targets = [...storedTopics(image)].filter(({ name }) => name === target);
    yield* removeDelivered(targets.map(({ topicId }) => ({ point, topicId })));
    if (unsent.size > 0) yield* removeDelivered(yield* otherReceivers(node, restored, target, outbox));
  } catch (error) {
    if (!isDamage(error)) throw error;
    const fields = { topic: restored.name, reason: error.message };
    host.ports.logger.warn(
      "cannot read the backup of a schedule topic's target; its last jobs may be repeated",
      fields,
    );
  }
  if (unsent.size === outbox.batches.length) return;
  const bytes = encodeOutbox({ ...outbox, batches: [...unsent] }, endOffset, Math.floor(host.ports.clock.nowMs()));
  yield* append(partition, [batchOf(bytes)]);
}

/**
 * Returns the targets that were deleted before the schedule topic's restored state, and a later state of the topic to
 * which it delivers now, because a batch in flight may have been committed after the point.
 *
 * A later state of any other topic does not count. The new target may be restored from an earlier point than that, and
 * the batch would then be in neither topic.
 */
function* otherReceivers(node: BackupNode, restored: TopicImage, target: string, outbox: LastOutbox): Task<Receiver[]> {
  const { bucket, host } = node;
  const { timeMs } = sourceOf(restored)!.plan;
  const points = (yield* listPoints(bucket)).filter((each) => each.timeMs >= outbox.sinceMs);
  const finals = (yield* readFinalPoints(bucket, points, target)).finals.filter((each) => each.timeMs <= timeMs);
  const named = finals.map(({ point, topicId }) => ({ point, topicId }));
  const current = topicNamed(host.image(), scheduleTarget(restored.configs)!);
  const later = points.find((each) => each.isComplete && each.timeMs > timeMs + MARGIN_MS) ?? points.at(-1);
  if (current !== undefined && later !== undefined) named.push({ point: later, topicId: current.topicId });
  const receivers: Receiver[] = [];
  for (const { point, topicId } of named) receivers.push({ point: yield* Point.read(bucket, point.object), topicId });
  return receivers;
}

/**
 * Like {@link divide}, but does not borrow a batch that the topic's schedule topic may send again. A partition knows
 * only the producers of the batches in its own log.
 *
 * Every leader must reach the same result, so this throws if the schedule topic's backup is damaged.
 */
export function* divideBeforeOutbox(
  bucket: Bucket,
  restored: TopicImage,
  partition: number,
  point: Point,
): Task<Division> {
  const { topicId, keepsDeliveries, withGroups } = sourceOf(restored)!;
  const chain = point.chain(chainKey({ topicId, partition }));
  const usual = divide(chain);
  if (usual.borrowed === null || !keepsDeliveries || !withGroups) return usual;
  if (!sourceOutboxes.has(point)) sourceOutboxes.set(point, yield* readSourceOutbox(bucket, point, topicId));
  const outbox = sourceOutboxes.get(point);
  const batch = outbox?.batches.find((each) => each.partition === partition);
  const offset = batch === undefined ? null : yield* findDelivery(bucket, { point, topicId }, batch, outbox!);
  const endOffset = usual.borrowed.spans.find((span) => offset !== null && offset < span.endOffset)?.baseOffset;
  if (endOffset === undefined) return usual;
  if (endOffset === chain.startOffset) return { local: chain, borrowed: null };
  return divide({ ...chain, sealed: { version: 0, ...chain.sealed, endOffset } });
}

/** Returns the outbox of the schedule topic that delivers to a topic. */
function* readSourceOutbox(bucket: Bucket, point: Point, topicId: string): Task<LastOutbox | null> {
  const image = yield* point.image(bucket);
  const schedule = topicNamed(image, scheduleSource(storedTopic(image, topicId)!.configs) ?? "");
  if (schedule === undefined || scheduleTarget(schedule.configs) === undefined) return null;
  return yield* readLastOutbox(bucket, point.chain(chainKey({ topicId: schedule.topicId, partition: 0 })));
}

function* readLastOutbox(bucket: Bucket, chain: Chain): Task<LastOutbox | null> {
  const last = yield* findLast(bucket, chain.spans, Number.NEGATIVE_INFINITY, ({ header, bytes }) => {
    try {
      const outbox = outboxIn(header, bytes);
      return outbox && { ...outbox, sinceMs: Math.min(outbox.dueMs, header.maxTimestamp) - MARGIN_MS };
    } catch (error) {
      rethrowViolation(error);
      const place = `at offset ${header.baseOffset} of a schedule topic`;
      throw new BackupError("OBJECT_CORRUPT", `${place}, ${(error as Error).message}`);
    }
  });
  return last ?? null;
}

/** Returns the offset at which the receiver has the batch, or null. */
function* findDelivery(
  bucket: Bucket,
  { point, topicId }: Receiver,
  { partition, bytes }: OutboxBatch,
  { sinceMs }: LastOutbox,
): Task<number | null> {
  const { producerId, baseSequence } = batchOf(bytes).header;
  const { spans } = point.chain(chainKey({ topicId, partition }));
  const offset = yield* findLast(bucket, spans, sinceMs, ({ header }) => {
    if (header.producerId !== producerId || header.baseSequence > baseSequence) return undefined;
    return header.baseSequence === baseSequence ? header.baseOffset : null;
  });
  return offset ?? null;
}

/** Visits the batches from the last to the first until `visit` returns a result. Skips the spans before `sinceMs`. */
function* findLast<Result>(
  bucket: Bucket,
  spans: readonly Span[],
  sinceMs: number,
  visit: (batch: Batch) => Result | undefined,
): Task<Result | undefined> {
  for (const span of spans.toReversed().filter(({ maxTimestamp }) => maxTimestamp >= sinceMs)) {
    if (span.isPage) {
      const result = yield* findLast(bucket, yield* readPage(bucket, span), sinceMs, visit);
      if (result !== undefined) return result;
      continue;
    }
    for (const [at, batch] of batchesOf(span, yield* readSpan(bucket, span))
      .reverse()
      .entries()) {
      if (at % BATCHES_PER_TURN === 0) yield* nextTurn();
      const result = visit(batch);
      if (result !== undefined) return result;
    }
  }
  return undefined;
}

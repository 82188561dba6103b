/** The leader's side of `chronik backup repair`. */
import type { Partition } from "@chronik/broker/internal";
import { type Scope, sleep, type Task } from "@chronik/wal/internal";
import { sourceOfObject } from "../bucket/bucket.ts";
import { clip, dataBytesOf, emptyChain, type Span } from "../bucket/chain.ts";
import { chainKey, Point } from "../bucket/point.ts";
import type { OffsetSpan } from "../bucket/segment.ts";
import { BackupError, isDamage } from "../error.ts";
import type { Failure, OffsetRange, PeerRequest, ResponseTo } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { indexUnsealedTier } from "../sealed/borrowed.ts";
import { requireOwnStore } from "../sealed/own-store.ts";
import { SealedChange } from "../sealed/sealed-change.ts";
import { isBorrowed, sealedIndexOf } from "../sealed/sealed-index.ts";
import type { Sealer } from "../sealed/sealer.ts";
import { attempt } from "../task-errors.ts";
import type { Tier } from "../tiering/tier.ts";
import { type Damaged, findDamage, overlaps } from "./find-damage.ts";
import { FROM_LOG, type Recovered, recover, uncovered } from "./recover.ts";
import { allSpans, emptyBlocks, replaceBlocks, rewriteIndex } from "./replace-span.ts";
import { requireBorrowed, SourceCheck } from "./source-check.ts";

type Request = Extract<PeerRequest, { kind: "repair" }>;
type Report = ResponseTo<Request>;

const EVERYTHING: OffsetSpan = { baseOffset: 0, endOffset: Number.POSITIVE_INFINITY };
/** How long the result of a repair is kept for a command that is interrupted and run again. */
const RESULT_MS = 24 * 3_600_000;
const RETRY_MS = 1000;
const TRIES_MAX = 10;

interface Job {
  /** The ids of the requests that have asked for it. */
  readonly ids: Set<string>;
  readonly report: Report;
  error: string | null;
}

/** Uploads the damaged part of some sealed records again, which the log still has. */
export function* resealFromLog(sealer: Sealer, partition: Partition, range: OffsetSpan): Task {
  function* find(change: SealedChange): Task<Span[]> {
    const { damaged } = yield* findDamage(change.node.bucket, change.before.spans, [range]);
    return damaged.map(({ span }) => span);
  }
  for (const damaged of clip(yield* sealer.change(partition, find), range.baseOffset, range.endOffset)) {
    for (let offset = damaged.baseOffset; offset < damaged.endOffset;) {
      offset = yield* sealer.change(partition, function* (change) {
        const span = remainderOf(change, damaged, Math.max(offset, partition.replica.logStartOffset));
        if (span === undefined) return damaged.endOffset;
        const { bucket } = change.node;
        const sources = new SourceCheck(bucket, []);
        const { found, endOffset } = yield* recover({ change, bucket, cache: null, sources }, span);
        yield* replaceBlocks(change, blocksIn(found), false);
        return endOffset;
      });
    }
  }
}

/** Returns the part of a damaged span, from an offset on, that retention or a full backup has not removed since. */
function remainderOf(change: SealedChange, damaged: Span, offset: number): Span | undefined {
  const spans = allSpans(change);
  return clip([damaged], Math.max(offset, spans[0]?.baseOffset ?? 0), spans.at(-1)?.endOffset ?? 0)[0];
}

export class Repairs {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #sealer: Sealer;
  readonly #tier: Tier;
  readonly #jobs = new Map<string, Job>();

  constructor(node: BackupNode, scope: Scope, sealer: Sealer, tier: Tier) {
    this.#node = node;
    this.#scope = scope;
    this.#sealer = sealer;
    this.#tier = tier;
  }

  /** Starts a repair, or returns the state of the one that an earlier request has started. */
  handle(request: Request): Report | Failure {
    const { id, topicId, dryRun, gaps } = request;
    const key = JSON.stringify([topicId, request.partition, dryRun, gaps, request.lostBackups]);
    const partition = this.#node.host
      .partitions()
      .find((each) => each.key.topicId === topicId && each.key.partition === request.partition);
    if (partition?.leadingEpoch === undefined) return { error: "it does not lead the partition", isTransient: true };
    const known = this.#jobs.get(key);
    const job =
      known !== undefined && (known.ids.has(id) || !known.report.isDone) ? known : this.#start(key, partition, request);
    job.ids.add(id);
    // A command that is run again retries.
    if (job.error !== null) this.#jobs.delete(key);
    return job.error === null ? job.report : { error: job.error };
  }

  #start(key: string, partition: Partition, request: Request): Job {
    const counts = { checkedBytes: 0, totalBytes: 0 };
    const results = { repaired: [], lost: [], recorded: [], needsFullBackup: false };
    const report: Report = { isDone: false, ...counts, ...results, problem: null };
    const job: Job = { ids: new Set(), report, error: null };
    this.#jobs.set(key, job);
    const forget = () => this.#jobs.get(key) === job && this.#jobs.delete(key);
    this.#scope.runCatching(this.#repair(partition, request, report), (result) => {
      report.isDone = true;
      if (result instanceof Error) job.error = this.#node.describe(result);
      // The client's next request starts over, here or on the new leader.
      if (result instanceof Error && partition.leadingEpoch === undefined) forget();
      this.#scope.run(sleep(RESULT_MS), forget);
    });
    return job;
  }

  *#repair(partition: Partition, { dryRun, gaps, lostBackups = [] }: Request, report: Report): Task {
    const node = this.#node;
    // A request with gaps follows one without, and its own earlier gaps may have ended the borrowing.
    if (gaps.length === 0) requireBorrowed(lostBackups, node.host.image(), node.host.clusterId);
    const onRetry = (reason: string) => {
      report.problem = reason;
    };
    const bucket = node.bucket.withRetries({ limitMs: 10 * node.settings.retryLimitMs, onRetry });
    const onRead = (bytes: number) => {
      report.checkedBytes += bytes;
      report.problem = null;
    };
    const change = <Value>(make: (change: SealedChange) => Task<Value>) =>
      repeated(partition, onRetry, () => this.#sealer.change(partition, make));
    // Otherwise a missing mount would make every record appear to be lost.
    if (node.head !== null) yield* requireOwnStore(node);
    if (!dryRun) {
      const error = yield* attempt(change(indexUnsealedTier));
      if (error instanceof BackupError && !isDamage(error)) throw error;
    }
    const accepted = gaps.map(({ firstOffset, endOffset }) => ({ baseOffset: firstOffset, endOffset }));
    const spans = allSpans(new SealedChange(node, partition));
    const tail = gaps.length === 0 ? yield* this.#unsealedSpans(partition) : [];
    report.totalBytes = dataBytesOf([...spans, ...(tail ?? [])]);
    const ranges = gaps.length === 0 ? [EVERYTHING] : accepted;
    const sources = new SourceCheck(bucket, lostBackups);
    const failing: Span[] = [];
    for (const span of spans) if (!(yield* sources.canRead(span))) failing.push(span);
    const readable = spans.filter((span) => !failing.includes(span));
    const survey = yield* findDamage(bucket, readable, ranges, onRead);
    for (const span of failing.filter((each) => ranges.some((range) => overlaps(each, range)))) {
      survey.damaged.push({ span, reason: `the backup at ${sourceOfObject(span.object)} was given up` });
    }
    survey.damaged.sort((one, other) => one.span.baseOffset - other.span.baseOffset);
    // The recovery checks again, but its failures are retried for a minute.
    const ofEachSource = new Map(survey.damaged.map(({ span }) => [sourceOfObject(span.object), span]));
    for (const span of ofEachSource.values()) yield* sources.requirePresent(span);
    const cache = this.#tier.blocks;
    /** Returns the offset up to which it has dealt with the span. */
    function* repairPart(change: SealedChange, damaged: Damaged, offset: number): Task<number> {
      const span = remainderOf(change, damaged.span, offset);
      if (span === undefined) return damaged.span.endOffset;
      if (dryRun && span.baseOffset >= partition.replica.logStartOffset) {
        report.repaired = merged(report.repaired, span, { source: FROM_LOG });
        return span.endOffset;
      }
      const part = yield* recover({ change, bucket, cache, sources }, span);
      const lacking = uncovered(part, part.found);
      const given = lacking.filter((range) => accepted.some((gap) => contains(gap, range)));
      const lost = lacking.filter((range) => !given.includes(range));
      const blocks = [
        ...blocksIn(part.found),
        ...given.flatMap((range) => emptyBlocks(change, range, span.maxTimestamp)),
      ];
      blocks.sort((one, other) => one.baseOffset - other.baseOffset);
      change.gapOffset = given[0]?.baseOffset;
      if (!dryRun && blocks.length > 0) yield* replaceBlocks(change, blocks, lacking.length > 0);
      report.repaired = part.found.reduce((all, { block, source }) => merged(all, block, { source }), report.repaired);
      report.lost = lost.reduce((all, range) => merged(all, range, { reason: damaged.reason }), report.lost);
      report.recorded = given.reduce((all, range) => merged(all, range, {}), report.recorded);
      return part.endOffset;
    }
    for (const damaged of survey.damaged) {
      for (let offset = damaged.span.baseOffset; offset < damaged.span.endOffset;) {
        offset = yield* change((each) => repairPart(each, damaged, offset));
      }
    }
    const pages = survey.rebuilt.filter((page) => !isBorrowed(page, partition));
    const isChanged = !dryRun && report.repaired.length + report.recorded.length > 0;
    if ((pages.length > 0 || isChanged) && (dryRun || (yield* change((each) => rewriteIndex(each, bucket))))) {
      const source = "the segments, whose index was damaged";
      const intact = pages.filter((page) => !survey.damaged.some(({ span }) => overlaps(span, page)));
      report.repaired = intact.reduce((all, page) => merged(all, page, { source }), report.repaired);
    }
    report.needsFullBackup =
      tail === null || (yield* findDamage(bucket, tail, [EVERYTHING], onRead)).damaged.length > 0;
    if (dryRun) return;
    this.#log(partition, report);
    if (report.lost.length === 0) this.#tier.repaired(partition);
  }

  /** Returns the spans of the latest point that the log could replace, or null if that point is damaged. */
  *#unsealedSpans(partition: Partition): Task<Span[] | null> {
    const node = this.#node;
    const point = node.head === null ? null : yield* attempt(node.point(node.head.object));
    if (isDamage(point)) return null;
    if (point instanceof BackupError) throw point;
    const chain = point instanceof Point ? point.chain(chainKey(partition.key)) : emptyChain(0);
    const fromOffset = Math.max(sealedIndexOf(node, partition).endOffset, partition.replica.logStartOffset);
    return clip(chain.spans, fromOffset, chain.endOffset);
  }

  #log({ topic, key }: Partition, { repaired, recorded }: Report): void {
    const { logger } = this.#node.host.ports;
    const fieldsOf = ({ firstOffset, endOffset }: OffsetRange) => {
      return { topic, partition: key.partition, firstOffset, lastOffset: endOffset - 1 };
    };
    for (const range of repaired) logger.info("repaired the backup", { ...fieldsOf(range), source: range.source });
    for (const range of recorded) logger.error("recorded lost tiered records as a gap", fieldsOf(range));
  }
}

/** Repeats a change that has failed because of the store or the cluster. */
function* repeated<Value>(
  partition: Partition,
  onRetry: (reason: string) => void,
  taskOf: () => Task<Value>,
): Task<Value> {
  for (let tries = 1; ; tries++) {
    const result = yield* attempt(taskOf());
    if (!(result instanceof BackupError)) return result;
    if (isDamage(result) || partition.leadingEpoch === undefined || tries === TRIES_MAX) throw result;
    onRetry(result.message);
    yield* sleep(tries * RETRY_MS);
  }
}

function blocksIn(found: readonly Recovered[]): Recovered["block"][] {
  return found.map(({ block }) => block);
}

function contains(one: OffsetSpan, other: OffsetSpan): boolean {
  return one.baseOffset <= other.baseOffset && other.endOffset <= one.endOffset;
}

/** Appends a range, or extends the last one if it is adjacent and has the same details. */
function merged<Details extends object>(
  ranges: readonly (OffsetRange & Details)[],
  { baseOffset, endOffset }: OffsetSpan,
  details: Details,
): (OffsetRange & Details)[] {
  const last = ranges.at(-1);
  const isSame = Object.entries(details).every(([name, value]) => last?.[name as keyof Details] === value);
  if (last?.endOffset === baseOffset && isSame) return [...ranges.slice(0, -1), { ...last, endOffset }];
  return [...ranges, { firstOffset: baseOffset, endOffset, ...details }];
}

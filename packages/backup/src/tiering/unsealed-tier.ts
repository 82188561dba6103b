/**
 * Finds tiered records in the latest restore point. That is needed until the leader has added the records that an
 * earlier version has tiered to the partition's index.
 */
import type { Partition } from "@chronik/broker/internal";
import { type Scope, sleep, type Task } from "@chronik/wal/internal";
import { type Chain, clip, emptyChain, type Span } from "../bucket/chain.ts";
import { chainKey, type Point } from "../bucket/point.ts";
import type { OffsetSpan } from "../bucket/segment.ts";
import { BackupError, isDamage } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { predatesLoss, readableEnd, survivingEnd } from "../upload/cut-log.ts";
import { gapText } from "../upload/log-reader.ts";
import { RETRY_MS } from "./block-cache.ts";
import type { Source } from "./consumer-reads.ts";

/** How long reads fail immediately after the latest restore point was found missing or corrupt. */
const HEAD_DAMAGE_MS = 10_000;

export class UnsealedTier {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #onFailure: (partition: Partition, error: Error) => void;
  /** The last point that was loaded. It serves reads while a newer one is loading. */
  #loaded: { readonly object: string; readonly point: Point } | null = null;
  #headFailure: { readonly object: string; readonly error: Error; readonly atMs: number } | null = null;
  /** The partitions that wait for the head; null unless it is loading. */
  #awaitingHead: Set<Partition> | null = null;

  constructor(node: BackupNode, scope: Scope, onFailure: (partition: Partition, error: Error) => void) {
    this.#node = node;
    this.#scope = scope;
    this.#onFailure = onFailure;
  }

  /** Returns the partition's chain in the latest point. */
  *chainOf({ key }: Partition): Task<Chain> {
    const { head } = this.#node;
    if (head === null) return emptyChain(0);
    const { clock } = this.#node.host.ports;
    const failed = this.#headFailure;
    // Every tiered partition asks for the head.
    if (failed?.object === head.object && clock.monotonicMs() - failed.atMs < RETRY_MS) throw failed.error;
    const point = yield* attempt(this.#node.point(head.object));
    if (point instanceof BackupError) {
      this.#headFailure = { object: head.object, error: point, atMs: clock.monotonicMs() };
      throw point;
    }
    this.#loaded = { object: head.object, point };
    return point.chain(chainKey(key));
  }

  /** Throws if the latest point lacks some of the offsets. */
  *spansOf(partition: Partition, { baseOffset, endOffset }: OffsetSpan): Task<Span[]> {
    const chain = yield* this.chainOf(partition);
    const lacking = baseOffset < chain.startOffset ? baseOffset : Math.max(baseOffset, survivingEnd(partition, chain));
    if (lacking < endOffset) throw gap(partition, chain, lacking);
    return clip(chain.spans, baseOffset, endOffset);
  }

  /** Returns spans that have the offset, or null if the caller should try again. */
  sourceOf(partition: Partition, offset: number): Source | Error | null {
    // First, because it replaces `#loaded` at once if the point is cached.
    if (this.#loaded?.object !== this.#node.head?.object) this.#loadHead(partition);
    const isCurrent = this.#loaded?.object === this.#node.head?.object;
    const chain = this.#loaded?.point.chain(chainKey(partition.key)) ?? emptyChain(0);
    // Only the log or a later point knows the outcome of later transactions, and whether later records were lost.
    const endOffset = readableEnd(partition, chain);
    const hasOffset = chain.startOffset <= offset && offset < endOffset && !chain.isCompacted;
    if (hasOffset && (isCurrent || !predatesLoss(partition, chain))) {
      const history = partition.image.unclean?.last?.leaderEpoch ?? -1;
      return { spans: clip(chain.spans, chain.startOffset, endOffset), version: this.#loaded!.object, history };
    }
    if (!isCurrent) return this.#headDamage();
    // A follower may have deleted its records before it has applied the commit of their location in the store.
    return partition.leadingEpoch === undefined ? null : gap(partition, chain, offset);
  }

  /** Returns the error if the latest restore point was recently found missing or corrupt. An outage returns null. */
  #headDamage(): Error | null {
    const failed = this.#headFailure;
    if (failed === null || failed.object !== this.#node.head?.object || !isDamage(failed.error)) return null;
    return this.#node.host.ports.clock.monotonicMs() - failed.atMs < HEAD_DAMAGE_MS ? failed.error : null;
  }

  #loadHead(partition: Partition): void {
    if (this.#awaitingHead !== null) return void this.#awaitingHead.add(partition);
    const waiting = new Set([partition]);
    this.#awaitingHead = waiting;
    const end = () => {
      this.#awaitingHead = null;
      for (const each of waiting) each.wakeFetches();
    };
    // The caller is in the middle of a fetch, so it must not be woken synchronously.
    this.#scope.runCatching(this.chainOf(partition), (chain) => {
      if (chain instanceof Error) this.#onFailure(partition, chain);
      this.#scope.run(sleep(chain instanceof Error ? RETRY_MS : 0), end);
    });
  }
}

function gap(partition: Partition, chain: Chain, offset: number): BackupError {
  const endOffset = offset < chain.startOffset ? chain.startOffset : partition.replica.logStartOffset;
  return new BackupError("OBJECT_MISSING", gapText(offset, endOffset));
}

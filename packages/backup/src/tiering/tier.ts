import {
  type BatchSearch,
  type Finding,
  type IsExpired,
  ONLY_EMPTY,
  type Partition,
  type RemoteBatches,
  type RemoteFetch,
  type RemoteTier,
  type RetentionLimit,
} from "@chronik/broker/internal";
import { type Scope, sleep, type Task } from "@chronik/wal/internal";
import { clip, type Span } from "../bucket/chain.ts";
import { hasCode } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { borrowedFindings } from "../sealed/borrowed.ts";
import { sealedIndexOf } from "../sealed/sealed-index.ts";
import { BlockCache, RETRY_MS } from "./block-cache.ts";
import { ConsumerReads, type Source } from "./consumer-reads.ts";
import { joinedBatches } from "./joined-batches.ts";
import { PageCache } from "./page-cache.ts";
import { TierFailures } from "./tier-failures.ts";
import { type LocalRemoval, TieredRetention } from "./tiered-retention.ts";
import { UnsealedTier } from "./unsealed-tier.ts";

/** Number of spans of empty batches that are skipped for one response. */
const SKIPPED_SPANS_MAX = 16;

/** Serves the records of tiered partitions that are only in the backup. No read waits for the store. */
export class Tier implements RemoteTier<Partition> {
  readonly blocks: BlockCache;
  readonly pages: PageCache;
  readonly reads: ConsumerReads;
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #retention: TieredRetention;
  readonly #unsealed: UnsealedTier;
  readonly #canWrite: boolean;
  /** The partitions that are woken shortly, to repeat a request that has failed. */
  readonly #retrying = new Set<Partition>();
  readonly #failures: TierFailures;
  readonly #sources = new WeakMap<Partition["image"], Source>();

  /** @param removal Null if the node has no backup of its own. */
  constructor(node: BackupNode, scope: Scope, removal: LocalRemoval | null) {
    this.#node = node;
    this.#scope = scope;
    this.#canWrite = removal !== null;
    this.blocks = new BlockCache(node, scope);
    this.pages = new PageCache(node, scope);
    this.reads = new ConsumerReads(node, scope, this.blocks, this.pages);
    this.#failures = new TierFailures(node);
    this.#unsealed = new UnsealedTier(node, scope, (partition, error) => this.#failures.add(partition, error));
    this.#retention = new TieredRetention({
      node,
      scope,
      removal,
      pages: this.pages,
      chainOf: (partition) => this.#unsealed.chainOf(partition),
      onChecked: (partition, error) => this.#failures.checked(partition, error),
    });
  }

  read(
    partition: Partition,
    offset: number,
    fetch: RemoteFetch,
    skipped = 0,
  ): RemoteBatches | typeof ONLY_EMPTY | Error | null {
    const source = this.#sealedSource(partition, offset) ?? this.#unsealed.sourceOf(partition, offset);
    if (source === null) this.#retryLater(partition);
    const found =
      source === null || source instanceof Error ? source : this.reads.find(fetch, partition, source, offset);
    if (found === null) return null;
    if (found instanceof Error) {
      this.#failures.add(partition, found);
      if (!hasCode(found, "STORE_FAILED")) return found;
      // An error would make clients give up on the whole fetch, or repeat it at once.
      this.#retryLater(partition);
      return null;
    }
    const { block } = found;
    this.#failures.succeeded(partition, offset);
    const { logStartOffset } = partition.replica;
    const span = { ...found.span, endOffset: Math.min(found.span.endOffset, logStartOffset) };
    const firstOffset = block.skipEmpty(span, offset);
    if (firstOffset === logStartOffset && logStartOffset < partition.lastStableOffset) return ONLY_EMPTY;
    if (firstOffset === span.endOffset && firstOffset < logStartOffset && skipped < SKIPPED_SPANS_MAX) {
      return this.read(partition, firstOffset, fetch, skipped + 1);
    }
    return joinedBatches({ ...found, span }, firstOffset < span.endOffset ? firstOffset : offset, logStartOffset);
  }

  findBatch(partition: Partition, search: BatchSearch, done: (batch: Uint8Array | null | Error) => void): void {
    this.#run(partition, this.#search(partition, search), done);
  }

  uploadedEndOffset(partition: Partition, done: (offset: number | Error) => void): void {
    const { startOffset, replica } = partition;
    const tieredOffset = startOffset < replica.logStartOffset ? replica.logStartOffset : 0;
    done(Math.max(sealedIndexOf(this.#node, partition).endOffset, tieredOffset));
  }

  applyRetention(partition: Partition, expiry: (ageMs: number) => IsExpired, limit?: RetentionLimit): void {
    this.#retention.add(partition, expiry, limit);
  }

  /** Forgets the damage that reads of the partition have found. */
  repaired(partition: Partition): void {
    this.#failures.repaired(partition);
  }

  *findings(): Iterable<Finding> {
    yield* this.#failures.findings();
    yield* borrowedFindings(this.#node.host.image(), this.#node.directory, this.#canWrite);
  }

  #run<Value>(partition: Partition, task: Task<Value>, done: (result: Value | Error) => void): void {
    this.#scope.runCatching(task, (result) => {
      if (result instanceof Error) this.#failures.add(partition, result);
      else this.#failures.succeeded(partition);
      done(result);
    });
  }

  /** Returns null unless the offset is sealed. */
  #sealedSource(partition: Partition, offset: number): Source | null {
    const { image } = partition;
    if (!this.#sources.has(image)) {
      const { spans, version } = sealedIndexOf(this.#node, partition);
      this.#sources.set(image, { spans, version: `${version}`, history: image.unclean?.last?.leaderEpoch ?? -1 });
    }
    const source = this.#sources.get(image)!;
    return source.spans.some(({ baseOffset, endOffset }) => baseOffset <= offset && offset < endOffset) ? source : null;
  }

  #retryLater(partition: Partition): void {
    if (this.#retrying.has(partition)) return;
    this.#retrying.add(partition);
    this.#scope.run(sleep(RETRY_MS), () => {
      this.#retrying.delete(partition);
      partition.wakeFetches();
    });
  }

  *#search(partition: Partition, search: BatchSearch): Task<Uint8Array | null> {
    const fromOffset = Math.max(search.fromOffset, partition.startOffset);
    if (fromOffset >= search.endOffset) return null;
    const sealed = clip(this.#sealedSource(partition, fromOffset)?.spans ?? [], fromOffset, search.endOffset);
    const rest = { baseOffset: sealed.at(-1)?.endOffset ?? fromOffset, endOffset: search.endOffset };
    const spans =
      rest.baseOffset < rest.endOffset ? [...sealed, ...(yield* this.#unsealed.spansOf(partition, rest))] : sealed;
    const { blocks, pages } = this;
    let best: { readonly timestamp: number; readonly offset: number; readonly bytes: Uint8Array } | undefined;
    const mayImprove = (timestamp: number, offset: number) => {
      if (best === undefined) return timestamp >= search.timestampMs;
      return search.isLatest === true && (timestamp - best.timestamp || best.offset - offset) > 0;
    };
    function* visit(spans: Span[]): Task {
      if (search.isLatest) spans.sort((one, other) => other.maxTimestamp - one.maxTimestamp);
      for (const span of spans) {
        const { maxTimestamp, baseOffset: offset } = span;
        if (!mayImprove(maxTimestamp, offset)) continue;
        if (span.isPage) yield* visit([...(yield* pages.read(span))]);
        else {
          yield* blocks.lookUp(span, (block) => {
            for (const batch of block.search(span, (each) => mayImprove(each, offset))) best = { ...batch, offset };
          });
        }
      }
    }
    yield* visit(spans);
    return best?.bytes ?? null;
  }
}

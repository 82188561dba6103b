/**
 * Decides which blocks are downloaded for which consumer.
 *
 * - A block that was downloaded for a consumer stays in the cache until the consumer has read it or has moved on,
 *   however slow the consumer is. Its read-ahead never keeps it from loading an earlier block.
 * - A consumer holds no more than one response can carry, plus its read-ahead, and no more than its share of the cache
 *   and of the downloads. One share is kept free for the next consumer.
 * - The read-ahead starts at zero. It grows only when the consumer has had to wait, and stays a fraction of what the
 *   consumer has read, so that little is wasted if it stops.
 * - A response continues with the blocks that have been read ahead, as far as they fit. Otherwise a partition with
 *   small blocks would take a fetch for each.
 * - A new connection that begins exactly where another has stopped takes over its read-ahead. It is usually the same
 *   client, or the next member of its group.
 * - If there are more consumers than the cache has blocks, they take turns.
 */
import type { Partition, RemoteFetch } from "@chronik/broker/internal";
import { type Scope, sleep } from "@chronik/wal/internal";
import type { Span } from "../bucket/chain.ts";
import { BackupError, isDamage } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { Block } from "./block.ts";
import { type BlockCache, bytesOf, type Hold, keyOf, RETRY_MS } from "./block-cache.ts";
import type { PageCache } from "./page-cache.ts";
import { isSmallSegment } from "./small-segment.ts";

const LOADS = { node: 96, consumerMax: 48 };
/** The limit of the read-ahead: this many blocks, and this share of what the consumer has read. */
const AHEAD = { blocks: 4, shareOfRead: 1 / 8 };
/** A consumer that has not fetched for this long loses its blocks. */
const IDLE_MS = 60_000;
/** How long a consumer may keep a block while another one has none. */
const TURN_MS = 1000;
const POLL_MS = 50;

/** The records from which a partition is read. */
export interface Source {
  readonly spans: readonly Span[];
  /** Differs if an offset may have another record than before, or if the spans have changed. */
  readonly version: string;
  /** Differs only in the first case. */
  readonly history: number;
}

export interface FoundBlock {
  readonly span: Span;
  readonly block: Block;
  /** Call this when the last batch of the span has been read. */
  readonly onRead: () => void;
  /** Returns the consumer's next block if it is loaded. */
  readonly next: () => FoundBlock | null;
  /**
   * Call this if a response has used up the read-ahead as far as this block. Otherwise even a slow consumer would have
   * to wait in its next fetch, and its read-ahead would keep growing.
   */
  readonly readAhead: () => void;
}

interface Consumer {
  readonly cursors: Map<Partition, Cursor>;
  fetch: RemoteFetch | null;
  /** Counts its fetches. */
  turn: number;
  fetchedMs: number;
  heldBytes: number;
  loads: number;
  readBytes: number;
  /** The size of the block that it has read last. */
  lastBlockBytes: number;
  /** The value of `readBytes` when the read-ahead last grew. */
  grownAtBytes: number;
  aheadBytes: number;
  /** What has happened in the current fetch. */
  current: { hasWaited: boolean; wasServed: boolean };
  /** The last fetch in which a partition got no block because of the consumer's limits. */
  deniedTurn: number;
}

/** The end of the block that was read last in a partition, and the state of its reader. */
interface Trail {
  readonly endOffset: number;
  readonly atMs: number;
  readonly progress: Pick<Consumer, "readBytes" | "lastBlockBytes" | "grownAtBytes" | "aheadBytes" | "current">;
}

/** One consumer's position in one partition. */
interface Cursor {
  readonly consumer: Consumer;
  readonly partition: Partition;
  turn: number;
  /** Consecutive blocks and small segments. The first is the one that was requested last. */
  leaves: Span[];
  /** The last small segment that could not be read as one block. */
  opened: string;
  source: Source;
  readonly holds: Map<string, Hold>;
  /** The block that has been counted as a hit or a miss. */
  counted: string;
  locating: "idle" | "running" | { readonly error: Error; readonly atMs: number };
}

export class ConsumerReads {
  readonly stats = { cacheHits: 0, cacheMisses: 0 };
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #blocks: BlockCache;
  readonly #pages: PageCache;
  readonly #consumers = new Map<object, Consumer>();
  /** For each consumer that holds nothing because the cache is full, the cursor that is served first. */
  readonly #queue = new Map<Consumer, Cursor>();
  readonly #trails = new WeakMap<Partition, Trail>();
  /** Number of consumers that hold blocks. */
  #activeCount = 0;
  #isPolling = false;

  constructor(node: BackupNode, scope: Scope, blocks: BlockCache, pages: PageCache) {
    this.#node = node;
    this.#scope = scope;
    this.#blocks = blocks;
    this.#pages = pages;
  }

  /** Returns null until the block with the offset is loaded, and then wakes the partition's fetches. */
  find(fetch: RemoteFetch, partition: Partition, source: Source, offset: number): FoundBlock | Error | null {
    const cursor = this.#cursorOf(fetch, partition, source, offset);
    const { consumer } = cursor;
    const isFirst = cursor.turn !== consumer.turn;
    cursor.turn = consumer.turn;
    const found = this.#find(cursor, source, offset);
    if (isFirst && found === null) consumer.current.hasWaited = true;
    if (isFirst && found !== null) consumer.current.wasServed = true;
    return found;
  }

  #find(cursor: Cursor, source: Source, offset: number): FoundBlock | Error | null {
    const at = cursor.leaves.findIndex(({ baseOffset, endOffset }) => baseOffset <= offset && offset < endOffset);
    const isStale = cursor.source.history !== source.history;
    for (const span of cursor.leaves.splice(0, at < 0 || isStale ? Infinity : at)) this.#release(cursor, keyOf(span));
    if (cursor.leaves.length === 0) {
      const error = this.#locate(cursor, source, offset);
      if (cursor.leaves.length === 0) return error;
    }
    const span = cursor.leaves[0]!;
    const key = keyOf(span);
    const hold = cursor.holds.get(key) ?? this.#demand(cursor, span);
    if (span.isPage && hold?.result instanceof BackupError && hold.result.code !== "STORE_FAILED") {
      this.#release(cursor, key);
      cursor.opened = key;
      cursor.leaves = [];
      return this.#find(cursor, source, offset);
    }
    if (hold?.result instanceof Error) return this.#failed(cursor, hold, source);
    if (hold === null) return null;
    if (cursor.counted !== key) this.stats[hold.result === null ? "cacheMisses" : "cacheHits"]++;
    cursor.counted = key;
    this.#readAhead(cursor, source, 0);
    return this.#loaded(cursor, source, 0);
  }

  /** Returns one of the cursor's leaves if it is held and loaded. */
  #loaded(cursor: Cursor, source: Source, at: number): FoundBlock | null {
    const span = cursor.leaves[at];
    const hold = span && cursor.holds.get(keyOf(span));
    if (span === undefined || !(hold?.result instanceof Block)) return null;
    const key = keyOf(span);
    // Another fetch of the same connection may move the cursor before this one reads.
    const isInPlace = () => cursor.leaves[at] === span;
    const onRead = () => {
      if (!cursor.holds.has(key)) return;
      const { consumer, partition } = cursor;
      consumer.readBytes += hold.sizeBytes;
      consumer.lastBlockBytes = hold.sizeBytes;
      const { readBytes, lastBlockBytes, grownAtBytes, current } = consumer;
      const progress = { readBytes, lastBlockBytes, grownAtBytes, current, aheadBytes: this.#aheadOf(consumer) };
      this.#trails.set(partition, { endOffset: span.endOffset, atMs: this.#nowMs(), progress });
      this.#release(cursor, key, true);
      if (at > 0) this.stats.cacheHits++;
    };
    const next = () => (isInPlace() ? this.#loaded(cursor, source, at + 1) : null);
    const readAhead = () => {
      if (isInPlace()) this.#readAhead(cursor, source, at);
    };
    return { span, block: hold.result, onRead, next, readAhead };
  }

  /** Looks the block up again, at once if a repair or a copy may have replaced it. */
  #failed(cursor: Cursor, hold: Hold, source: Source): Error | null {
    const isUnchanged = cursor.source.version === source.version;
    if (isUnchanged && this.#nowMs() - hold.loadedMs < RETRY_MS) return hold.result as Error;
    for (const [key, { result }] of cursor.holds) if (result instanceof Error) this.#release(cursor, key);
    cursor.leaves = [];
    // A consumer that fetches less often than a failure is remembered must still receive it.
    if (isUnchanged && isDamage(hold.result)) return hold.result;
    this.#scope.timers.defer(() => cursor.partition.wakeFetches());
    return null;
  }

  /**
   * Appends to the cursor's spans, synchronously if the pages are cached. Returns a recent failure.
   *
   * @param onAppended Called if spans were added.
   */
  #locate(cursor: Cursor, source: Source, offset: number, onAppended?: () => void): Error | null {
    const { consumer, partition, locating } = cursor;
    if (locating === "running") return null;
    const failure = locating !== "idle" && cursor.source.version === source.version ? locating : null;
    if (failure !== null && this.#nowMs() - failure.atMs < RETRY_MS) return failure.error;
    if (consumer.loads >= this.#loadsMax) return null;
    if (cursor.leaves.length === 0) cursor.source = source;
    cursor.locating = "running";
    consumer.loads++;
    let isWaiting = false;
    // A consumer that fetches less often than a failure is remembered must still receive it.
    let result = failure?.error ?? null;
    const before = cursor.leaves.at(-1);
    const isReadWhole = (page: Span) =>
      isSmallSegment(page, this.#node.settings.blockBytes) && keyOf(page) !== cursor.opened;
    const task = this.#pages.leaves(source.spans, offset, this.#aheadOf(consumer), isReadWhole);
    this.#scope.runCatching(task, (leaves) => {
      consumer.loads--;
      cursor.locating = leaves instanceof Error ? { error: leaves, atMs: this.#nowMs() } : "idle";
      if (!(leaves instanceof Error) && cursor.leaves.at(-1) === before) {
        cursor.leaves = [...cursor.leaves, ...leaves];
        const wanted = new Set(cursor.leaves.map(keyOf));
        for (const key of cursor.holds.keys()) if (!wanted.has(key)) this.#release(cursor, key);
        if (leaves.length > 0) onAppended?.();
      }
      if (isWaiting) this.#scope.timers.defer(() => partition.wakeFetches());
      else result = leaves instanceof Error ? leaves : null;
    });
    isWaiting = true;
    return result;
  }

  /**
   * Holds the block that the consumer waits for, if necessary at the expense of the cursor's read-ahead. A consumer may
   * return to a block that it has read: a share fetch often acquires only some of the records that were read for it. If
   * that block has been evicted and later ones fill the consumer's share, it could neither load it nor get past it.
   */
  #demand(cursor: Cursor, span: Span): Hold | null {
    for (;;) {
      const hold = this.#holdOrQueue(cursor, span);
      const last = hold === null ? cursor.leaves.findLast((leaf) => cursor.holds.has(keyOf(leaf))) : undefined;
      if (last === undefined) return hold;
      this.#release(cursor, keyOf(last));
    }
  }

  #holdOrQueue(cursor: Cursor, span: Span): Hold | null {
    const { consumer } = cursor;
    const isCached = this.#blocks.peek(span) !== null;
    if (consumer.heldBytes > 0 && !this.#mayHold(consumer, span)) {
      consumer.deniedTurn = consumer.turn;
      if (!isCached) return null;
    }
    const hold = this.#queue.size === 0 || isCached ? this.#hold(cursor, span) : null;
    if (hold === null && consumer.heldBytes === 0 && !this.#queue.has(consumer)) this.#queue.set(consumer, cursor);
    return hold;
  }

  /** @param position The index of the leaf that the consumer has reached. */
  #readAhead(cursor: Cursor, source: Source, position: number): void {
    const { consumer, leaves } = cursor;
    // The consumer's other partitions come first.
    if (consumer.deniedTurn >= consumer.turn - 1) return;
    const aheadBytes = this.#aheadOf(consumer);
    for (let at = position + 1, bytesLeft = aheadBytes; bytesLeft > 0; at++) {
      const span = leaves[at];
      const { endOffset } = leaves[at - 1]!;
      if (endOffset >= Math.min(cursor.partition.replica.logStartOffset, source.spans.at(-1)!.endOffset)) return;
      // A block in each of many partitions would exceed the total.
      if (aheadBytes < bytesOf(span ?? leaves[at - 1]!) / 2) return;
      if (span === undefined) {
        // If this waited for the next fetch, a slow consumer would wait at every page, and its read-ahead would grow.
        return void this.#locate(cursor, source, endOffset, () => {
          const reached = cursor.leaves.indexOf(leaves[position]!);
          this.#readAhead(cursor, source, Math.max(0, reached));
        });
      }
      const isHeld = cursor.holds.has(keyOf(span)) || (this.#mayHold(consumer, span) && this.#hold(cursor, span));
      if (!isHeld) return;
      bytesLeft -= bytesOf(span);
    }
  }

  /** The read-ahead in each of the consumer's partitions. */
  #aheadOf({ aheadBytes, cursors }: Consumer): number {
    return aheadBytes / Math.max(1, cursors.size);
  }

  #mayHold({ heldBytes, loads, fetch, aheadBytes }: Consumer, span: Span): boolean {
    const share = this.#node.settings.cacheBytes / (this.#activeCount + 1);
    const fits = heldBytes + bytesOf(span) <= Math.min(share, fetch!.bytesMax + aheadBytes);
    return fits && loads < this.#loadsMax && this.#queue.size === 0;
  }

  get #loadsMax(): number {
    return Math.min(LOADS.consumerMax, Math.ceil(LOADS.node / Math.max(1, this.#activeCount)));
  }

  #hold(cursor: Cursor, span: Span): Hold | null {
    const { consumer, partition, holds } = cursor;
    const hold = this.#blocks.hold(span, () => {
      consumer.loads--;
      if (cursor.leaves[0] !== undefined && keyOf(cursor.leaves[0]) === keyOf(span)) partition.wakeFetches();
    });
    if (hold === null) return null;
    holds.set(keyOf(span), hold);
    if (consumer.heldBytes === 0) this.#activeCount++;
    consumer.heldBytes += hold.sizeBytes;
    if (hold.result === null) consumer.loads++;
    return hold;
  }

  #release({ consumer, holds }: Cursor, key: string, isRead = false): void {
    const hold = holds.get(key);
    if (hold === undefined) return;
    holds.delete(key);
    hold.release(isRead);
    consumer.heldBytes -= hold.sizeBytes;
    if (consumer.heldBytes === 0) this.#activeCount--;
    if (hold.result === null) consumer.loads--;
  }

  #cursorOf(fetch: RemoteFetch, partition: Partition, source: Source, offset: number): Cursor {
    const consumer = this.#consumers.getOrInsertComputed(fetch.consumer, () => this.#createConsumer(partition, offset));
    if (consumer.fetch !== fetch) this.#beginTurn(consumer, fetch);
    consumer.fetchedMs = this.#nowMs();
    this.#poll();
    const { cursors } = consumer;
    if (!cursors.has(partition)) {
      const position = { turn: 0, leaves: [], opened: "", source, counted: "", locating: "idle" as const };
      cursors.set(partition, { consumer, partition, holds: new Map(), ...position });
    }
    return cursors.get(partition)!;
  }

  #createConsumer(partition: Partition, offset: number): Consumer {
    const trail = this.#trails.get(partition);
    if (trail?.endOffset !== offset || this.#nowMs() - trail.atMs >= IDLE_MS) return newConsumer();
    this.#trails.delete(partition);
    return { ...newConsumer(), ...trail.progress };
  }

  #beginTurn(consumer: Consumer, fetch: RemoteFetch): void {
    const { hasWaited, wasServed } = consumer.current;
    if (hasWaited && !wasServed) {
      const { blockBytes } = this.#node.settings;
      const limit = AHEAD.blocks * blockBytes + AHEAD.shareOfRead * consumer.readBytes;
      // With small blocks, one wait must not add the hundreds that the consumer has read since the last.
      const stepBytes = Math.min(blockBytes, Math.max(consumer.lastBlockBytes, consumer.aheadBytes));
      const recentBytes = Math.min(stepBytes, consumer.readBytes - consumer.grownAtBytes);
      consumer.aheadBytes = Math.min(limit, consumer.aheadBytes + Math.max(recentBytes, consumer.aheadBytes / 2));
      consumer.grownAtBytes = consumer.readBytes;
    }
    consumer.current = { hasWaited: false, wasServed: false };
    consumer.fetch = fetch;
    consumer.turn++;
    // A client leaves a partition out of a fetch or two while it has records of it in its buffer.
    for (const cursor of consumer.cursors.values()) if (cursor.turn < consumer.turn - 3) this.#close(cursor);
  }

  #close(cursor: Cursor): void {
    for (const key of cursor.holds.keys()) this.#release(cursor, key);
    cursor.leaves = [];
    cursor.consumer.cursors.delete(cursor.partition);
  }

  /** Runs while there are consumers. */
  #poll(): void {
    if (this.#isPolling || this.#consumers.size === 0) return;
    this.#isPolling = true;
    this.#scope.run(sleep(POLL_MS), () => {
      this.#isPolling = false;
      for (const [id, consumer] of this.#consumers) {
        if (this.#nowMs() - consumer.fetchedMs < IDLE_MS && !("isOver" in id && id.isOver)) continue;
        for (const cursor of consumer.cursors.values()) this.#close(cursor);
        this.#consumers.delete(id);
      }
      this.#serveQueue();
      this.#poll();
    });
  }

  #serveQueue(): void {
    for (const [consumer, cursor] of this.#queue) {
      const [span] = cursor.leaves;
      while (span !== undefined && consumer.heldBytes === 0 && this.#hold(cursor, span) === null) {
        if (!this.#takeBlock()) return;
      }
      this.#queue.delete(consumer);
      cursor.partition.wakeFetches();
    }
  }

  /** Releases the last block that the consumer with the most would read. Returns false if no turn is over. */
  #takeBlock(): boolean {
    const consumers = [...this.#consumers.values()].sort((one, other) => other.heldBytes - one.heldBytes);
    for (const cursor of consumers.flatMap(({ cursors }) => [...cursors.values()])) {
      const isOver = ([, { result, loadedMs }]: [string, Hold]) =>
        result !== null && this.#nowMs() - loadedMs > TURN_MS;
      const [key] = [...cursor.holds].findLast(isOver) ?? [];
      if (key === undefined) continue;
      this.#release(cursor, key);
      return true;
    }
    return false;
  }

  #nowMs(): number {
    return this.#node.host.ports.clock.monotonicMs();
  }
}

function newConsumer(): Consumer {
  const current = { hasWaited: false, wasServed: false };
  const counters = { turn: 0, fetchedMs: 0, heldBytes: 0, loads: 0, readBytes: 0, aheadBytes: 0, deniedTurn: -2 };
  return { cursors: new Map(), fetch: null, current, grownAtBytes: 0, lastBlockBytes: 0, ...counters };
}

import { type Scope, sleep, type Task, wait } from "@chronik/wal/internal";
import type { Span } from "../bucket/chain.ts";
import { readSpan } from "../bucket/chain-reader.ts";
import { rejected } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { Block } from "./block.ts";

const LOADS_MAX = 8;
const LOAD_TRIES_MAX = 4;
/** A block is not evicted this soon after its last use, unless it was read to its end. */
const IN_USE_MS = 1000;
/** How long a failure is remembered before the block is loaded again. */
export const RETRY_MS = 1000;
/** A queued block for which no caller has asked for this long is not loaded. */
const ABANDONED_MS = 30_000;
const EVICTION_POLL_MS = 50;
/** The least that a block counts for, which covers its overhead. */
const BLOCK_BYTES_MIN = 4096;
const NEVER = Number.NEGATIVE_INFINITY;

/** Is notified once, when a block is loaded or has failed. */
export interface Waiter {
  wakeFetches(): void;
}

interface Entry {
  readonly key: string;
  readonly span: Span;
  readonly waiters: Set<Waiter>;
  result: Block | Error | null;
  usedMs: number;
  /** Like `usedMs`, but only for fetches, which need several turns to read a block. A lookup does not reset it. */
  fetchedMs: number;
}

/**
 * A bounded cache of spans. If more readers are active than it has blocks for, they wait their turn, in order, instead
 * of evicting each other's blocks.
 */
export class BlockCache {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  /** The blocks that are loaded or loading, least recently used first. */
  readonly #entries = new Map<string, Entry>();
  readonly #queue = new Map<string, Entry>();
  #bytes = 0;
  #loads = 0;
  #isPolling = false;

  constructor(node: BackupNode, scope: Scope) {
    this.#node = node;
    this.#scope = scope;
  }

  /** Returns null if the block is not loaded yet. Without a waiter, it is loaded only if the cache has capacity. */
  get(span: Span, waiter: Waiter | null): Block | Error | null {
    const entry = this.#use(span, waiter);
    if (entry !== null) entry.fetchedMs = entry.usedMs;
    return entry?.result ?? null;
  }

  #use(span: Span, waiter: Waiter | null): Entry | null {
    const key = keyOf(span);
    const nowMs = this.#nowMs();
    const known = this.#entries.get(key);
    if (known?.result instanceof Error) {
      if (nowMs - known.usedMs < RETRY_MS) return known;
      this.#evict(known);
    }
    const entry = this.#entries.get(key) ?? this.#queue.get(key) ?? this.#create(key, span, waiter !== null);
    if (entry === null) return null;
    entry.usedMs = nowMs;
    if (this.#entries.delete(key)) this.#entries.set(key, entry);
    if (waiter !== null && entry.result === null) entry.waiters.add(waiter);
    return entry;
  }

  /** Passes a block to `read`, after which it may be evicted. Throws if the block cannot be loaded. */
  *lookUp<Value>(span: Span, read: (block: Block) => Value): Task<Value> {
    const value = read(yield* this.#load(span));
    const entry = this.#entries.get(keyOf(span));
    if (entry !== undefined) entry.usedMs = NEVER;
    this.#startQueued();
    return value;
  }

  *#load(span: Span): Task<Block> {
    // A waiter is also woken if its block is abandoned in the queue.
    for (let tries = 0; tries < LOAD_TRIES_MAX; tries++) {
      let result = null as Block | Error | null;
      yield* wait((done) => {
        result = this.#use(span, { wakeFetches: () => done() })!.result;
        if (result !== null) done();
      });
      result ??= this.#entries.get(keyOf(span))?.result ?? null;
      if (result instanceof Error) throw result;
      if (result !== null) return result;
    }
    throw rejected("the cache of remote records is too small, or the store is too slow, for all its readers");
  }

  /** Allows a block that a fetch has read to be evicted at once. */
  release(span: Span): void {
    const entry = this.#entries.get(keyOf(span));
    if (entry?.result instanceof Block) Object.assign(entry, { usedMs: NEVER, fetchedMs: NEVER });
    this.#startQueued();
  }

  #create(key: string, span: Span, isNeeded: boolean): Entry | null {
    const entry: Entry = { key, span, waiters: new Set(), result: null, usedMs: this.#nowMs(), fetchedMs: NEVER };
    if (this.#queue.size === 0 && this.#tryLoad(entry)) return entry;
    if (!isNeeded) return null;
    this.#queue.set(key, entry);
    this.#poll();
    return entry;
  }

  #startQueued(): void {
    for (const entry of this.#queue.values()) {
      const isAbandoned = this.#nowMs() - entry.usedMs > ABANDONED_MS;
      if (!isAbandoned && !this.#tryLoad(entry)) return this.#poll();
      this.#queue.delete(entry.key);
      if (isAbandoned) this.#scope.run(sleep(0), () => wake(entry));
    }
  }

  #poll(): void {
    if (this.#isPolling) return;
    this.#isPolling = true;
    this.#scope.run(sleep(EVICTION_POLL_MS), () => {
      this.#isPolling = false;
      this.#startQueued();
    });
  }

  #tryLoad(entry: Entry): boolean {
    const { span } = entry;
    if (this.#loads >= LOADS_MAX || !this.#makeSpace(bytesOf(span))) return false;
    this.#entries.set(entry.key, entry);
    this.#bytes += bytesOf(span);
    this.#loads++;
    this.#scope.runCatching(this.#read(span), (result) => {
      this.#loads--;
      entry.result = result;
      entry.usedMs = this.#nowMs();
      if (entry.fetchedMs !== NEVER) entry.fetchedMs = entry.usedMs;
      wake(entry);
      this.#startQueued();
    });
    return true;
  }

  *#read(span: Span): Task<Block> {
    return yield* Block.decode(yield* readSpan(this.#node.bucket, span), span);
  }

  /** A block that is larger than the cache is loaded when the cache is empty. */
  #makeSpace(bytes: number): boolean {
    const fits = () => this.#bytes === 0 || this.#bytes + bytes <= this.#node.settings.cacheBytes;
    const nowMs = this.#nowMs();
    for (const entry of this.#entries.values()) {
      if (fits()) break;
      const isInUse = entry.waiters.size > 0 || nowMs - Math.max(entry.usedMs, entry.fetchedMs) < IN_USE_MS;
      if (entry.result !== null && !isInUse) this.#evict(entry);
    }
    return fits();
  }

  #evict({ key, span, result }: Entry): void {
    if (result instanceof Block) this.#node.bucket.free(result.evict());
    this.#entries.delete(key);
    this.#bytes -= bytesOf(span);
  }

  #nowMs(): number {
    return this.#node.host.ports.clock.monotonicMs();
  }
}

/** The remaining waiters keep the block in the cache, although an earlier one releases it. */
function wake({ waiters }: Entry): void {
  for (const waiter of waiters) {
    waiters.delete(waiter);
    waiter.wakeFetches();
  }
}

function keyOf({ object, position }: Span): string {
  return `${object} ${position}`;
}

function bytesOf({ size }: Span): number {
  return Math.max(BLOCK_BYTES_MIN, size);
}

import type { Span } from "../bucket/chain.ts";
import { rejected } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { type Scope, sleep, type Task, wait } from "../task.ts";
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
    const key = keyOf(span);
    const nowMs = this.#nowMs();
    const known = this.#entries.get(key);
    if (known?.result instanceof Error) {
      if (nowMs - known.usedMs < RETRY_MS) return known.result;
      this.#evict(known);
    }
    const entry = this.#entries.get(key) ?? this.#queue.get(key) ?? this.#create(key, span, waiter !== null);
    if (entry === null) return null;
    entry.usedMs = nowMs;
    if (this.#entries.delete(key)) this.#entries.set(key, entry);
    if (waiter !== null && entry.result === null) entry.waiters.add(waiter);
    return entry.result;
  }

  /** Throws if the block cannot be loaded. The block may be evicted once the caller yields or calls {@link release}. */
  *load(span: Span): Task<Block> {
    // A waiter is also woken if its block is abandoned in the queue.
    for (let tries = 0; tries < LOAD_TRIES_MAX; tries++) {
      let result = null as Block | Error | null;
      yield* wait((done) => {
        result = this.get(span, { wakeFetches: () => done() });
        if (result !== null) done();
      });
      result ??= this.#entries.get(keyOf(span))?.result ?? null;
      if (result instanceof Error) throw result;
      if (result !== null) return result;
    }
    throw rejected("the cache of remote records is overloaded; raise remote.fetch.cache.bytes");
  }

  /** Allows a block to be evicted at once. */
  release(span: Span): void {
    const entry = this.#entries.get(keyOf(span));
    if (entry?.result instanceof Block) entry.usedMs = Number.NEGATIVE_INFINITY;
    this.#startQueued();
  }

  #create(key: string, span: Span, isNeeded: boolean): Entry | null {
    const entry: Entry = { key, span, waiters: new Set(), result: null, usedMs: this.#nowMs() };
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
    this.#scope.run(this.#read(span), (result) => {
      this.#loads--;
      entry.result = result;
      entry.usedMs = this.#nowMs();
      wake(entry);
      this.#startQueued();
    });
    return true;
  }

  *#read(span: Span): Task<Block> {
    return yield* Block.decode(yield* this.#node.bucket.read(span), span);
  }

  /** A block that is larger than the cache is loaded when the cache is empty. */
  #makeSpace(bytes: number): boolean {
    const fits = () => this.#bytes === 0 || this.#bytes + bytes <= this.#node.settings.cacheBytes;
    const nowMs = this.#nowMs();
    for (const entry of this.#entries.values()) {
      if (fits()) break;
      if (entry.result !== null && entry.waiters.size === 0 && nowMs - entry.usedMs >= IN_USE_MS) this.#evict(entry);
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

import { type Scope, sleep, type Task } from "@chronik/wal/internal";
import type { Span } from "../bucket/chain.ts";
import { readSpan } from "../bucket/chain-reader.ts";
import type { BackupNode } from "../node.ts";
import { Semaphore } from "../semaphore.ts";
import { Block } from "./block.ts";
import { downloadSizeOf, readSmallSegment } from "./small-segment.ts";

/** How long a failure is remembered before the block is loaded again. */
export const RETRY_MS = 1000;
const LOOKUPS_MAX = 16;
/** The least that a block counts for, which covers its overhead. */
const BLOCK_BYTES_MIN = 4096;

/** A block that stays in the cache until it is released. */
export interface Hold {
  readonly sizeBytes: number;
  /** Null while it is loading. */
  readonly result: Block | Error | null;
  /** When it was loaded, by the monotonic clock. */
  readonly loadedMs: number;
  /** @param isRead Whether the holder has read all of it, so that it may be evicted before others. */
  release(isRead?: boolean): void;
}

interface Entry {
  readonly key: string;
  /** For a small segment, the span of its page until the block is loaded. */
  span: Span;
  readonly sizeBytes: number;
  /** Each is called once the block is loaded or has failed. */
  readonly holders: Set<() => void>;
  result: Block | Error | null;
  loadedMs: number;
}

/** A bounded cache of blocks. It never evicts one that is held; `consumer-reads.ts` decides who may hold which. */
export class BlockCache {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #entries = new Map<string, Entry>();
  /** The loaded blocks that are not held, in the order of their eviction. */
  readonly #idle = { read: new Set<Entry>(), unread: new Set<Entry>() };
  readonly #lookups = new Semaphore(LOOKUPS_MAX);
  #bytes = 0;

  constructor(node: BackupNode, scope: Scope) {
    this.#node = node;
    this.#scope = scope;
  }

  /** Returns a block if it is loaded. It may be evicted in any later turn. */
  peek(span: Span): Block | null {
    const result = this.#entries.get(keyOf(span))?.result;
    return result instanceof Block ? result : null;
  }

  /** Returns copies of the loaded blocks whose spans match. */
  copies(matches: (span: Span) => boolean): { readonly span: Span; readonly stored: Uint8Array }[] {
    return [...this.#entries.values()].flatMap(({ span, result }) =>
      result instanceof Block && matches(span) ? { span, stored: result.copy() } : [],
    );
  }

  /**
   * Loads a block or a small segment unless it is cached. Returns null if there is no space. `onLoaded` is called
   * asynchronously.
   */
  hold(span: Span, onLoaded: () => void): Hold | null {
    const entry = this.#entries.get(keyOf(span)) ?? this.#load(span);
    if (entry === null) return null;
    const holder = () => onLoaded();
    entry.holders.add(holder);
    for (const idle of Object.values(this.#idle)) idle.delete(entry);
    return {
      sizeBytes: entry.sizeBytes,
      get result() {
        return entry.result;
      },
      get loadedMs() {
        return entry.loadedMs;
      },
      release: (isRead = false) => {
        if (entry.holders.delete(holder)) this.#retire(entry, isRead);
      },
    };
  }

  /** Passes a block to `read`, without holding it. Throws if the block cannot be loaded. */
  lookUp<Value>(span: Span, read: (block: Block) => Value): Task<Value> {
    return this.#lookups.run(this.#lookUp(span, read));
  }

  *#lookUp<Value>(span: Span, read: (block: Block) => Value): Task<Value> {
    const cached = this.peek(span);
    if (cached !== null) return read(cached);
    const block = yield* this.#read(span);
    // A consumer usually continues with the records that it has looked up.
    const entry = this.#entries.has(keyOf(span)) ? null : this.#insert(span);
    if (entry !== null) this.#retire(Object.assign(entry, { result: block }), false);
    return read(block);
  }

  #load(span: Span): Entry | null {
    const entry = this.#insert(span);
    if (entry === null) return null;
    this.#scope.runCatching(span.isPage ? this.#readSmall(entry) : this.#read(span), (result) =>
      this.#scope.timers.defer(() => {
        entry.result = result;
        entry.loadedMs = this.#node.host.ports.clock.monotonicMs();
        // Its holders keep the error. So does the cache for a moment, for a client that uses a new connection each
        // time.
        if (result instanceof Error) this.#scope.run(sleep(RETRY_MS), () => this.#evict(entry));
        else this.#retire(entry, false);
        for (const onLoaded of [...entry.holders]) onLoaded();
      }),
    );
    return entry;
  }

  *#read(span: Span): Task<Block> {
    return yield* Block.decode(yield* readSpan(this.#node.bucket, span));
  }

  *#readSmall(entry: Entry): Task<Block> {
    const { span, bytes, aborts } = yield* readSmallSegment(this.#node.bucket, entry.span);
    entry.span = span;
    return yield* Block.decode(bytes, aborts);
  }

  /** A block that is larger than the cache is loaded when the cache is empty. */
  #insert(span: Span): Entry | null {
    const sizeBytes = bytesOf(span);
    const fits = () => this.#bytes === 0 || this.#bytes + sizeBytes <= this.#node.settings.cacheBytes;
    for (const idle of Object.values(this.#idle)) {
      for (const entry of idle) {
        if (fits()) break;
        this.#evict(entry);
      }
    }
    if (!fits()) return null;
    const entry: Entry = { key: keyOf(span), span, sizeBytes, holders: new Set(), result: null, loadedMs: 0 };
    this.#entries.set(entry.key, entry);
    this.#bytes += sizeBytes;
    return entry;
  }

  #retire(entry: Entry, isRead: boolean): void {
    if (entry.holders.size === 0 && entry.result instanceof Block) this.#idle[isRead ? "read" : "unread"].add(entry);
  }

  #evict(entry: Entry): void {
    if (entry.result instanceof Block) this.#node.bucket.free(entry.result.evict());
    for (const idle of Object.values(this.#idle)) idle.delete(entry);
    this.#entries.delete(entry.key);
    this.#bytes -= entry.sizeBytes;
  }
}

export function keyOf({ object, position, size }: Span): string {
  return `${object} ${position} ${size}`;
}

export function bytesOf(span: Span): number {
  return Math.max(BLOCK_BYTES_MIN, downloadSizeOf(span));
}

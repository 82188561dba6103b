import type { Timers } from "../../ports.ts";
import type { FetchMemory } from "./fetch-memory.ts";
import type { FetchedPartition } from "./fetched-partition.ts";

/**
 * Maximum number of fetches that read from disk concurrently, each one partition at a time. Each occupies one of the
 * four pool threads, which the journal also needs for fsync. The limit also bounds the data that is read but not yet
 * sent.
 */
const FETCHES_MAX = 2;
/** Maximum number of disk reads per response. The client fetches the other partitions again. */
const PARTITIONS_MAX = 64;

/** A fetch that has enough data available and is ready to read. */
export interface ReadingFetch {
  /** Default: no memory is reused. */
  readonly memory?: FetchMemory | undefined;
  /** Refreshes the state of the partitions. Drops data read from a partition whose leadership has changed since. */
  refresh(parts: Iterable<FetchedPartition>): void;
  /** Called when all reads are complete. */
  respond(): void;
}

class DiskFetch {
  readonly #fetch: ReadingFetch;
  readonly #parts: readonly FetchedPartition[];
  /** Null unless the fetch is one of those that may read from disk. */
  readonly #ended: (() => void) | null;
  #bytesLeft: number;
  #isFirst = true;
  #at = 0;
  #diskReads = 0;
  #hasWaited = false;
  /** Set once a batch has not fit. Those of further partitions probably do not either, and are not worth a wait. */
  #isNearlyFull = false;

  constructor(
    fetch: ReadingFetch,
    parts: readonly FetchedPartition[],
    { bytesMax, ended }: { readonly bytesMax: number; readonly ended: (() => void) | null },
  ) {
    this.#fetch = fetch;
    this.#parts = parts;
    this.#bytesLeft = bytesMax;
    this.#ended = ended;
  }

  resume(): void {
    const mayReadDisk = this.#ended !== null;
    while (this.#at < this.#parts.length && (this.#bytesLeft > 0 || this.#isFirst)) {
      const part = this.#parts[this.#at++]!;
      const loaded = (): void => this.#continueWith(part);
      const allowance = { bytesLeft: this.#bytesLeft, owner: this.#fetch.memory?.reading };
      if (!mayReadDisk || part.isRecent) {
        if (this.#hasWaited) this.#fetch.refresh([part]);
        if (!this.#isNearlyFull && part.loadRecent(allowance, loaded)) return;
        this.#read(part);
      } else if (this.#diskReads++ < PARTITIONS_MAX) return part.load(allowance, loaded);
    }
    if (mayReadDisk || this.#hasWaited) this.#fetch.refresh(this.#parts);
    this.#fetch.respond();
    this.#ended?.();
  }

  #continueWith(part: FetchedPartition): void {
    this.#hasWaited = true;
    this.#fetch.refresh([part]);
    this.#read(part);
    this.resume();
  }

  #read(part: FetchedPartition): void {
    const { memory } = this.#fetch;
    const sizeBytes = part.read({ bytesLeft: this.#bytesLeft, isFirst: this.#isFirst, owner: memory?.reading });
    if (memory !== undefined) part.records = memory.keep(part.records);
    if (sizeBytes === 0 && !this.#isFirst) this.#isNearlyFull = true;
    this.#bytesLeft -= sizeBytes;
    if (sizeBytes > 0) this.#isFirst = false;
  }
}

/** Reads partitions whose records are in memory or in the page cache. Responds at once unless a read is large. */
export function readRecent(fetch: ReadingFetch, parts: readonly FetchedPartition[], bytesMax: number): void {
  new DiskFetch(fetch, parts, { bytesMax, ended: null }).resume();
}

/**
 * Queues fetches for records that are not in the page cache and reads them asynchronously, so that other requests are
 * not blocked. Partitions are revalidated before the response is sent.
 */
export class DiskFetches {
  readonly #timers: Timers;
  readonly #waiting: (() => void)[] = [];
  #running = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** @param parts The partitions with records, in the order in which they may use the response's byte budget. */
  read(fetch: ReadingFetch, parts: readonly FetchedPartition[], bytesMax: number): void {
    SIMULATION: globalThis.chronikSometimes?.("a fetch reads from the disk");
    const begin = () => new DiskFetch(fetch, parts, { bytesMax, ended: () => this.#end() }).resume();
    if (this.#running === FETCHES_MAX) {
      this.#waiting.push(begin);
      return;
    }
    this.#running++;
    begin();
  }

  #end(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#running--;
    else this.#timers.defer(next);
  }
}

import type { TimerHandle } from "@chronik/wal";
import type { ConnectionLifetime, Timers } from "../../ports.ts";
import type { Partition } from "../replica/partition.ts";
import type { FetchWaiter } from "../replica/read/fetch-waiters.ts";
import type { FetchedPartition } from "./fetched-partition.ts";

/** A fetch that does not have enough data yet. */
export interface WaitingFetch {
  readonly parts: readonly FetchedPartition[];
  /** Refreshes the state of the partitions. Returns true if the fetch should respond. */
  refresh(parts: Iterable<FetchedPartition>): boolean;
  /** Called when the wait ends. */
  onWaitEnded(): void;
  readAndRespond(): void;
  /** Called instead of `readAndRespond` if the connection closes. */
  abandon(): void;
}

/**
 * Delays a fetch until enough data is available, it times out or its connection closes. Only changed partitions are
 * rechecked, once at the end of the event loop turn, however often they changed.
 */
export class FetchWait implements FetchWaiter<Partition> {
  /** Null after the response: idle partitions retain this object for a while and must not retain the request. */
  #fetch: WaitingFetch | null;
  readonly #timers: Timers;
  #connection: ConnectionLifetime | undefined;
  readonly #onClosed = (): void => this.#end().abandon();
  readonly #moved = new Set<Partition>();
  #timer: TimerHandle | null = null;
  /** Built when the first partition changes. */
  #parts: Map<Partition, FetchedPartition> | null = null;

  constructor(fetch: WaitingFetch, timers: Timers, connection: ConnectionLifetime | undefined) {
    this.#fetch = fetch;
    this.#timers = timers;
    this.#connection = connection;
  }

  get isOver(): boolean {
    return this.#fetch === null;
  }

  begin(maxWaitMs: number): void {
    this.#connection?.atEnd.add(this.#onClosed);
    for (const { partition } of this.#fetch!.parts) partition?.addFetchWaiter(this);
    this.#timer = this.#timers.set(maxWaitMs, () => {
      SIMULATION: globalThis.chronikSometimes?.("a waiting fetch times out");
      if (!this.#recheck()) this.#complete();
    });
  }

  wake(partition: Partition): void {
    this.#moved.add(partition);
    if (this.#moved.size === 1) this.#timers.defer(() => this.#recheck());
  }

  /** Returns true if the fetch completed. */
  #recheck(): boolean {
    const fetch = this.#fetch;
    if (fetch === null || this.#moved.size === 0) return false;
    this.#parts ??= new Map(fetch.parts.map((part) => [part.partition!, part]));
    const moved = Array.from(this.#moved, (partition) => this.#parts!.get(partition)!);
    this.#moved.clear();
    if (!fetch.refresh(moved)) return false;
    SIMULATION: globalThis.chronikSometimes?.("a fetch that waited is satisfied");
    this.#complete();
    return true;
  }

  #complete(): void {
    this.#end().readAndRespond();
  }

  #end(): WaitingFetch {
    const fetch = this.#fetch!;
    this.#fetch = null;
    this.#timer?.cancel();
    this.#parts = null;
    this.#connection?.atEnd.delete(this.#onClosed);
    this.#connection = undefined;
    fetch.onWaitEnded();
    return fetch;
  }
}

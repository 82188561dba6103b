import { errorCodes } from "@chronik/kafka-protocol";
import { assert, rethrowViolation, Scope } from "@chronik/wal/internal";
import type { CoordinatorKind, CoordinatorShard } from "./coordinator-kind.ts";
import { partitionOfKey } from "./partition-of-key.ts";
import type { CoordinatorDirectory, LedPartition, RuntimePorts } from "./ports.ts";
import { type LoadOutcome, ShardLoader } from "./shard-loader.ts";
import type { ShardState } from "./shard-state.ts";
import { ShardWriter } from "./shard-writer.ts";

/** A partition of the internal topic that this node leads. */
type Slot<Stored, Shard> =
  | { readonly at: LedPartition; readonly state: "loading"; readonly scope: Scope }
  | { readonly at: LedPartition; readonly state: "active"; readonly shard: Shard; readonly writer: ShardWriter<Stored> }
  | { readonly at: LedPartition; readonly state: "failed" };

/**
 * Manages one shard for each partition of the internal topic that this node leads.
 *
 * The owner reports leadership changes ({@link becameLeader}, {@link resigned}) in metadata log order. A shard lookup
 * returns COORDINATOR_LOAD_IN_PROGRESS while the partition is loading, and NOT_COORDINATOR if this node does not lead
 * it or loading failed.
 */
export class CoordinatorRuntime<Stored, State extends ShardState<Stored>, Shard extends CoordinatorShard> {
  readonly #kind: CoordinatorKind<Stored, State, Shard>;
  readonly #ports: RuntimePorts;
  readonly #directory: Pick<CoordinatorDirectory, "partitionCount">;
  readonly #slots = new Map<number, Slot<Stored, Shard>>();

  constructor(options: {
    kind: CoordinatorKind<Stored, State, Shard>;
    ports: RuntimePorts;
    directory: Pick<CoordinatorDirectory, "partitionCount">;
  }) {
    this.#kind = options.kind;
    this.#ports = options.ports;
    this.#directory = options.directory;
  }

  /** Whether any partition is still loading. */
  get isLoading(): boolean {
    return [...this.#slots.values()].some(({ state }) => state === "loading");
  }

  /** Starts loading a partition that this node now leads. Ignores an epoch that is not newer than the known one. */
  becameLeader(partition: number, leaderEpoch: number): void {
    const known = this.#slots.get(partition);
    if (known !== undefined && known.at.leaderEpoch >= leaderEpoch) return;
    this.resigned(partition);
    const at: LedPartition = { partition, leaderEpoch };
    const { log, timers, logger } = this.#ports;
    const loader = new ShardLoader({ at, kind: this.#kind, log, logger });
    const scope = new Scope(timers);
    scope.run(loader.load(), (outcome) => this.#loaded(at, outcome));
    this.#slots.set(partition, { at, state: "loading", scope });
  }

  /** Unloads a partition that this node no longer leads and fails its pending requests. */
  resigned(partition: number): void {
    const slot = this.#slots.get(partition);
    this.#slots.delete(partition);
    if (slot?.state === "loading") {
      this.#kind.onLoadCancelled?.();
      slot.scope.close();
    } else if (slot?.state === "active") {
      slot.writer.close();
      slot.shard.close();
    }
  }

  close(): void {
    for (const partition of [...this.#slots.keys()]) this.resigned(partition);
  }

  /** The shard that the key belongs to, or an error code. */
  shardOf(key: string): Shard | number {
    const partitionCount = this.#directory.partitionCount();
    return partitionCount === 0 ? errorCodes.NOT_COORDINATOR : this.shard(partitionOfKey(key, partitionCount));
  }

  /** The shard of a partition, or an error code. */
  shard(partition: number): Shard | number {
    const slot = this.#slots.get(partition);
    if (slot?.state === "active") return slot.shard;
    return slot?.state === "loading" ? errorCodes.COORDINATOR_LOAD_IN_PROGRESS : errorCodes.NOT_COORDINATOR;
  }

  /** Yields the loaded shards. */
  *shards(): IterableIterator<Shard> {
    for (const slot of this.#slots.values()) if (slot.state === "active") yield slot.shard;
  }

  #loaded(at: LedPartition, outcome: LoadOutcome<State>): void {
    if (outcome.kind === "lost") return this.resigned(at.partition);
    if (outcome.kind === "failed") return this.#failed(at, outcome.error);
    assert(this.#slots.get(at.partition)?.at === at, "a shard becomes active only in the epoch that loaded it");
    const { state } = outcome;
    const { log, timers, clock } = { ...this.#ports, ...this.#ports.writing };
    const onLost = () => this.#lost(at);
    const writer = new ShardWriter({ at, encode: this.#kind.encode, log, clock, timers, state, onLost });
    try {
      const shard = this.#kind.makeShard({ at, state, writer, onLost });
      this.#slots.set(at.partition, { at, state: "active", shard, writer });
    } catch (error) {
      rethrowViolation(error);
      this.#failed(at, error instanceof Error ? error : new Error(String(error)));
    }
  }

  #failed(at: LedPartition, error: Error): void {
    const { things, topic } = this.#kind;
    this.#ports.logger.error(`${things} are unavailable: their ${topic} partition cannot be read`, {
      ...at,
      reason: error.message,
    });
    this.#slots.set(at.partition, { at, state: "failed" });
  }

  /** The log can detect the loss of leadership before the runtime is notified. */
  #lost(at: LedPartition): void {
    if (this.#slots.get(at.partition)?.at === at) this.resigned(at.partition);
  }
}

import type { CoordinatorRecord, LedPartition } from "./ports.ts";
import type { ShardState } from "./shard-state.ts";
import type { ShardWriter } from "./shard-writer.ts";

/** The coordinator for one partition and leader epoch. After `close`, nothing is written and no request is pending. */
export interface CoordinatorShard {
  /** Called on loss of leadership or shutdown, after the shard's writer has been closed. */
  close(): void;
}

/** The dependencies of a shard. */
export interface ShardSetup<Stored, State> {
  readonly at: LedPartition;
  /** The committed content of the log. Updated as `writer` commits records. */
  readonly state: State;
  readonly writer: ShardWriter<Stored>;
  /** Called if the shard detects the loss of leadership before the runtime is notified. */
  readonly onLost: () => void;
}

/** The parts that differ between the group and transaction coordinators. */
export interface CoordinatorKind<Stored, State extends ShardState<Stored>, Shard extends CoordinatorShard> {
  /** The internal topic that holds the records. */
  readonly topic: string;
  /** Plural name of the coordinated entities, for log messages. */
  readonly things: string;
  encode(record: Stored): CoordinatorRecord;
  /** Returns null for an unknown record type. Throws for a corrupt record. */
  decode(record: CoordinatorRecord): Stored | null;
  makeState(): State;
  /** Throws if the records are inconsistent. */
  makeShard(setup: ShardSetup<Stored, State>): Shard;
  /** Called for logging after a partition is loaded, before its shard is created. */
  onLoaded(loaded: { readonly at: LedPartition; readonly state: State; readonly recordCount: number }): void;
  /** Called if the leadership ends during loading. */
  onLoadCancelled?(): void;
}

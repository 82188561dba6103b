import type { LoggedEnd, TransactionalProducer } from "./ports.ts";

/**
 * The state built from a shard's committed records.
 *
 * Invariant: the state changes only through {@link apply} and {@link applyEnd}, in log order, both during loading and
 * for later writes. It therefore always equals the state that a new coordinator would load (KAFKA-15784).
 */
export interface ShardState<Stored> {
  /** `producer` is null for a non-transactional record. The offset of its batch is given only during loading. */
  apply(record: Stored, producer: TransactionalProducer | null, offset?: number): void;
  /** Commits or discards the records of the producer's transaction. */
  applyEnd(end: LoggedEnd): void;
  /** Called during loading, before a batch from which compaction has removed records. */
  applyGap?(): void;
}

import type { TransactionMetadata } from "./transaction-metadata.ts";

/** Filters of ListTransactions. An empty or null filter matches everything. */
export interface TransactionFilters {
  readonly producerIds: ReadonlySet<number>;
  readonly statuses: ReadonlySet<string>;
  /** Matches transactions that started more than this long ago. */
  readonly longerThanMs: number | null;
}

export interface ListedTransaction {
  readonly transactionalId: string;
  readonly metadata: TransactionMetadata;
}

export function selectTransactions(
  transactions: ReadonlyMap<string, TransactionMetadata>,
  filters: TransactionFilters,
  nowMs: number,
): ListedTransaction[] {
  const { producerIds, statuses, longerThanMs } = filters;
  const isAskedFor = ({ producerId, status, startedMs }: TransactionMetadata) =>
    (producerIds.size === 0 || producerIds.has(producerId)) &&
    (statuses.size === 0 || statuses.has(status)) &&
    (longerThanMs === null || nowMs - startedMs > longerThanMs);
  const selected: ListedTransaction[] = [];
  for (const [transactionalId, metadata] of transactions) {
    if (isAskedFor(metadata)) selected.push({ transactionalId, metadata });
  }
  return selected;
}

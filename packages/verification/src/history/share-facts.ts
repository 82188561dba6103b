/* Indexes the history of a share group by record, for the share checks. */
import type { Evidence, ShareEvidence } from "./evidence.ts";
import type { OperationOf, PolledRecord } from "./operation.ts";
import { isDiscarded } from "./partition-facts.ts";
import type {
  AcknowledgeType,
  Acquisition,
  ShareAcknowledgeValue,
  ShareFetchValue,
  SharePartition,
} from "./share-operation.ts";

export interface Delivery {
  readonly fetch: OperationOf<ShareFetchValue>;
  readonly acquisition: Acquisition;
  readonly deliveryCount: number;
  /** Undefined if the offset was acquired without a record. */
  readonly record: PolledRecord | undefined;
}

export interface Acknowledgement {
  readonly operation: OperationOf<ShareAcknowledgeValue>;
  readonly type: AcknowledgeType;
}

/** Everything that happened to one offset between two resets. */
export interface OffsetFacts extends SharePartition {
  readonly offset: number;
  /** `topic-partition@offset`. */
  readonly name: string;
  readonly deliveries: Delivery[];
  /** Those that were confirmed or have an unknown outcome. */
  readonly acknowledgements: Acknowledgement[];
}

/** The time before the first reset, or after a reset. */
export interface Round {
  /** Null if `share.auto.offset.reset` applies. */
  readonly startOffsets: readonly number[] | null;
  /** By {@link offsetKey}. */
  readonly offsets: Map<string, OffsetFacts>;
}

export interface ShareFacts extends ShareEvidence {
  /** Never empty. Only the last one has drained. */
  readonly rounds: readonly Round[];
  /** The fetches whose result no worker saw. */
  readonly lostFetches: readonly OperationOf<ShareFetchValue>[];
  /** For each session, a time at which it is known to have been open. It may have ended right afterwards. */
  readonly openUntilMs: ReadonlyMap<string, number>;
}

export function offsetKey({ topicId, partition }: SharePartition, offset: number): string {
  return `${topicId}-${partition}@${offset}`;
}

/** Returns a predicate for the items that belong to this partition. */
export function inPartition(where: SharePartition): (other: SharePartition) => boolean {
  return ({ topicId, partition }) => topicId === where.topicId && partition === where.partition;
}

/** Omits the offsets that a loss has reused, which can stand for several records. See `reused-offsets.ts`. */
export function shareFacts(share: ShareEvidence, evidence: Evidence): ShareFacts {
  const rounds: Round[] = [{ startOffsets: null, offsets: new Map() }];
  const lostFetches: OperationOf<ShareFetchValue>[] = [];
  const openUntilMs = new Map<string, number>();
  const factsOf = (where: SharePartition, offset: number): OffsetFacts | null => {
    if (isDiscarded(where, offset, evidence)) return null;
    const { offsets } = rounds.at(-1)!;
    const key = offsetKey(where, offset);
    return offsets.getOrInsertComputed(key, () => untouched(where, offset));
  };
  const addDeliveries = (fetch: OperationOf<ShareFetchValue>, acquisition: Acquisition) => {
    const records = new Map(acquisition.records.map((record) => [record.offset, record]));
    for (const { firstOffset, lastOffset, deliveryCount } of acquisition.ranges) {
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        factsOf(acquisition, offset)?.deliveries.push({
          fetch,
          acquisition,
          deliveryCount,
          record: records.get(offset),
        });
      }
    }
  };
  for (const operation of evidence.history.operations) {
    if (!("group" in operation) || operation.group !== share.group || operation.type === "fail") continue;
    if ("session" in operation && operation.type === "ok") openUntilMs.set(operation.session, operation.invokedAtMs);
    if (operation.f === "share-reset") {
      rounds.push({ startOffsets: operation.startOffsets, offsets: new Map() });
    } else if (operation.f === "share-fetch") {
      if (operation.type !== "ok") lostFetches.push(operation);
      for (const acquisition of operation.acquired ?? []) addDeliveries(operation, acquisition);
    } else if (operation.f === "share-acknowledge") {
      for (const { offset, type } of operation.acknowledgements) {
        factsOf(operation, offset)?.acknowledgements.push({ operation, type });
      }
    }
  }
  return { ...share, rounds, lostFetches, openUntilMs };
}

/** Returns the facts of an offset that no worker has seen. */
export function untouched({ topic, topicId, partition }: SharePartition, offset: number): OffsetFacts {
  const name = `${topic}-${partition}@${offset}`;
  return { topic, topicId, partition, offset, name, deliveries: [], acknowledgements: [] };
}

import { acknowledgeTypes } from "@chronik/kafka-protocol";
import type { AcknowledgeType, ShareAcknowledgeValue, SharePartition } from "../../history/share-operation.ts";

/** A worker's decision about an acquired offset. */
export interface HeldRecord {
  readonly offset: number;
  readonly type: Exclude<AcknowledgeType, "renew">;
  /** When the handler finishes. */
  readonly doneAtMs: number;
  /** Interval between renewals of the lock until then; infinite for none. */
  readonly renewMs: number;
}

export interface DueAcknowledgements {
  readonly where: SharePartition;
  readonly acknowledgements: ShareAcknowledgeValue["acknowledgements"];
}

interface HeldPartition {
  readonly where: SharePartition;
  readonly records: Map<number, HeldRecord & { renewAtMs: number }>;
}

export function partitionKey({ topicId, partition }: Pick<SharePartition, "topicId" | "partition">): string {
  return `${topicId}-${partition}`;
}

/** The records that a share session has acquired and not yet acknowledged. Their locks may have expired. */
export class HeldRecords {
  readonly #partitions = new Map<string, HeldPartition>();

  get count(): number {
    return [...this.#partitions.values()].reduce((sum, { records }) => sum + records.size, 0);
  }

  get partitions(): SharePartition[] {
    return [...this.#partitions.values()].map(({ where }) => where);
  }

  /** When the next acknowledgement is due; infinite if no record is held. */
  get nextDueMs(): number {
    let dueMs = Number.POSITIVE_INFINITY;
    for (const { records } of this.#partitions.values()) {
      for (const { doneAtMs, renewAtMs } of records.values()) dueMs = Math.min(dueMs, doneAtMs, renewAtMs);
    }
    return dueMs;
  }

  /** A record that is delivered again replaces the earlier decision. */
  add(where: SharePartition, added: readonly HeldRecord[], nowMs: number): void {
    const held: HeldPartition = this.#partitions.get(partitionKey(where)) ?? { where, records: new Map() };
    for (const record of added) held.records.set(record.offset, { ...record, renewAtMs: nowMs + record.renewMs });
    if (held.records.size > 0) this.#partitions.set(partitionKey(where), held);
  }

  /** Returns the acknowledgements that are due. Only renewed records remain held. */
  takeDue(nowMs: number): DueAcknowledgements[] {
    const due: DueAcknowledgements[] = [];
    for (const [key, { where, records }] of this.#partitions) {
      const acknowledgements: { offset: number; type: AcknowledgeType }[] = [];
      for (const [offset, record] of records) {
        if (record.doneAtMs <= nowMs) {
          records.delete(offset);
          acknowledgements.push({ offset, type: record.type });
        } else if (record.renewAtMs <= nowMs) {
          record.renewAtMs = nowMs + record.renewMs;
          acknowledgements.push({ offset, type: "renew" });
        }
      }
      if (records.size === 0) this.#partitions.delete(key);
      acknowledgements.sort((one, other) => one.offset - other.offset);
      if (acknowledgements.length > 0) due.push({ where, acknowledgements });
    }
    return due;
  }
}

/** Builds the `topics` of a ShareFetch or ShareAcknowledge. Consecutive offsets form one batch. */
export function requestTopics(partitions: readonly DueAcknowledgements[]) {
  return byTopic(partitions, ({ where, acknowledgements }) => {
    const batches: { firstOffset: number; lastOffset: number; acknowledgeTypes: number[] }[] = [];
    for (const { offset, type } of acknowledgements) {
      if (batches.at(-1)?.lastOffset !== offset - 1) {
        batches.push({ firstOffset: offset, lastOffset: offset, acknowledgeTypes: [] });
      }
      const batch = batches.at(-1)!;
      batch.lastOffset = offset;
      batch.acknowledgeTypes.push(acknowledgeTypes[type]);
    }
    // A single type applies to the whole batch.
    for (const { acknowledgeTypes: types } of batches) if (new Set(types).size === 1) types.length = 1;
    return { partitionIndex: where.partition, acknowledgementBatches: batches };
  });
}

export function byTopic<Item extends { readonly where: SharePartition }, Entry>(
  items: readonly Item[],
  entryOf: (item: Item) => Entry,
): { topicId: string; partitions: Entry[] }[] {
  return [...new Set(items.map(({ where }) => where.topicId))].map((topicId) => ({
    topicId,
    partitions: items.filter(({ where }) => where.topicId === topicId).map(entryOf),
  }));
}

import { errorCodes, type FetchResponse } from "@chronik/kafka-protocol";
import { committedRecords, type PolledRecord } from "../records.ts";

/** What the source has sent to the mirror for one partition. */
export interface ServedPartition {
  /** The committed records, as JSON. After a loss at the source, an offset can have several. */
  readonly records: Set<string>;
  /** By leader epoch of the last batch, the highest end of a response. */
  readonly endOffsets: Map<number, number>;
  /** The highest log start offset. */
  startOffset: number;
}

/** The records that a consumer would have received from the responses to the mirror's fetches. */
export class ServedRecords {
  readonly #partitions = new Map<string, ServedPartition>();

  of(topicId: string, partition: number): ServedPartition {
    const create = () => ({ records: new Set<string>(), endOffsets: new Map(), startOffset: 0 });
    return this.#partitions.getOrInsertComputed(`${topicId} ${partition}`, create);
  }

  has(topicId: string, partition: number, record: PolledRecord): boolean {
    return this.of(topicId, partition).records.has(JSON.stringify(record));
  }

  add({ responses }: FetchResponse): void {
    for (const { topicId, partitions } of responses) {
      for (const response of partitions.filter(({ errorCode }) => errorCode === errorCodes.NONE)) {
        const served = this.of(topicId, response.partitionIndex);
        const { records, nextOffset, lastEpoch } = committedRecords(response, 0);
        for (const record of records) served.records.add(JSON.stringify(record));
        served.endOffsets.set(lastEpoch, Math.max(nextOffset, served.endOffsets.get(lastEpoch) ?? 0));
        served.startOffset = Math.max(served.startOffset, response.logStartOffset);
      }
    }
  }
}

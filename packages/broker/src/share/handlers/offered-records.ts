import type { PartitionLookup } from "../../partitions/index.ts";
import { FetchedPartition, type FetchRules } from "../../partitions/index.ts";
import type { Offer, SharePartition } from "../delivery/share-partition.ts";
import type { SessionPartition } from "../delivery/share-session.ts";

/** The read of one share partition's offer. */
export class OfferedRecords extends FetchedPartition {
  readonly source: SessionPartition;
  readonly share: SharePartition;
  readonly #rules: FetchRules;

  /** @param recordsMax Number of records that the fetch still wants. */
  constructor(source: SessionPartition, share: SharePartition, offer: Offer, recordsMax: number, rules: FetchRules) {
    const { topicId, partition } = source.key;
    const partitionMaxBytes = share.readSize.bytesFor(Math.min(recordsMax, offer.countMax));
    const unused = { currentLeaderEpoch: -1, lastFetchedEpoch: -1, logStartOffset: -1 };
    const wanted = { partition, fetchOffset: offer.offset, partitionMaxBytes, ...unused };
    super({ topic: share.topic, topicId }, wanted as FetchedPartition["wanted"]);
    this.source = source;
    this.share = share;
    this.#rules = rules;
    this.refresh();
  }

  /** Drops the records if the share partition has been closed. */
  refresh(): void {
    const { partition, closeError } = this.share;
    const { image } = partition;
    const found: PartitionLookup = closeError === null ? { partition, image } : { error: closeError, image };
    this.update(found, this.#rules);
  }
}

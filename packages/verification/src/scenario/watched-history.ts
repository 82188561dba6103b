import { awaitsCommit, History, type OperationOf, type OperationValue } from "../history/index.ts";
import { demand } from "../invariants/index.ts";

/** The actual state of the cluster, by partition of the clients' topic. */
export interface Watched {
  /** Returns the highest offset that was ever committed, in the clients' topic unless `topicId` names another. */
  committedEndOffset(partition: number, topicId?: string): number;
  /** Like {@link committedEndOffset}, for the last stable offset that the logs' batches imply. */
  stableOffset(partition: number, topicId?: string): number;
  readonly isShareGroupReadCommitted: boolean;
  /** Called when a client requests the deletion of records before an offset. */
  deletionRequested(partition: number, offset: number): void;
  /** Called when that deletion is acknowledged. */
  deletionPromised(partition: number, offset: number): void;
  /** Returns the offset below which records of any topic may have been deleted. */
  deletedOffset(key: { readonly topicId: string; readonly partition: number }): number;
}

/**
 * A history that checks results immediately instead of at the end of the run. A client must never be told that a record
 * is committed, or be given a record, unless a high watermark has covered it. With `read_committed`, its transaction
 * must also be decided.
 */
export class WatchedHistory extends History {
  recordsAcked = 0;
  recordsConsumed = 0;
  shareDeliveries = 0;
  shareAcknowledged = 0;
  readonly #watched: Watched;

  constructor(time: { readonly nowMs: number }, watched: Watched) {
    super(time);
    this.#watched = watched;
  }

  override invoke<Value extends OperationValue>(process: string, value: Value): OperationOf<Value> {
    if (value.f === "delete-records") this.#watched.deletionRequested(value.partition, value.offset);
    return super.invoke(process, value);
  }

  override ok<Value extends OperationValue>(operation: OperationOf<Value>, result?: Partial<Value>): void {
    super.ok(operation, result);
    this.#check(operation);
  }

  #check(operation: OperationValue): void {
    if (operation.f === "send") {
      this.recordsAcked++;
      const { partition, value } = operation;
      const offset = operation.offset ?? null;
      if (!awaitsCommit(operation) || offset === null) return;
      const endOffset = this.#watched.committedEndOffset(partition);
      demand(
        offset >= 0 && offset < endOffset,
        "an uncommitted record is acknowledged",
        () => `${value} at offset ${offset} of partition ${partition}, of which ${endOffset} are committed`,
      );
    } else if (operation.f === "delete-records") {
      this.#watched.deletionPromised(operation.partition, operation.offset);
    } else if (operation.f === "share-fetch") {
      for (const acquisition of operation.acquired ?? []) {
        this.shareDeliveries += acquisition.records.length;
        const offset = acquisition.ranges.at(-1)!.lastOffset;
        const endOffset = this.#watched.committedEndOffset(acquisition.partition, acquisition.topicId);
        demand(
          offset < endOffset,
          "an uncommitted record is acquired",
          () =>
            `offset ${offset} of ${acquisition.topic}-${acquisition.partition}, of which ${endOffset} are committed`,
        );
        if (this.#watched.isShareGroupReadCommitted) this.#requireStable(offset, acquisition);
      }
    } else if (operation.f === "share-acknowledge") {
      this.shareAcknowledged += operation.acknowledgements.filter(
        ({ type }) => type === "accept" || type === "reject",
      ).length;
      operation.deletedOffset = this.#watched.deletedOffset(operation);
    } else if (operation.f === "poll") {
      this.recordsConsumed += operation.records.length;
      const { partition, records } = operation;
      const offset = records.at(-1)?.offset ?? -1;
      const endOffset = this.#watched.committedEndOffset(partition);
      demand(
        offset < endOffset,
        "an uncommitted record is read",
        () => `offset ${offset} of partition ${partition}, of which ${endOffset} are committed`,
      );
      if (operation.readCommitted === true) this.#requireStable(offset, operation);
    }
  }

  #requireStable(offset: number, where: { topic: string; partition: number; topicId?: string }): void {
    const stableOffset = this.#watched.stableOffset(where.partition, where.topicId);
    demand(
      offset < stableOffset,
      "a read_committed client passes an open transaction",
      () => `offset ${offset} of ${where.topic}-${where.partition}, which is stable up to ${stableOffset}`,
    );
  }
}

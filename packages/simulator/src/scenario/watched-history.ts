import { History, type OperationOf, type OperationValue } from "../history/index.ts";
import { demand } from "../invariants/index.ts";

/** The actual state of the cluster, by partition of the clients' topic. */
export interface Watched {
  /** Returns the highest offset that was ever committed. */
  committedEndOffset(partition: number): number;
  /** Called when a client requests the deletion of records before an offset. */
  deletionRequested(partition: number, offset: number): void;
  /** Called when that deletion is acknowledged. */
  deletionPromised(partition: number, offset: number): void;
}

/**
 * A history that checks results immediately instead of at the end of the run. A client must never be told that a record
 * is committed, or be given a record, unless a high watermark has covered it.
 */
export class WatchedHistory extends History {
  recordsAcked = 0;
  recordsConsumed = 0;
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
      const { acks, partition, value } = operation;
      const offset = operation.offset ?? null;
      if (acks !== -1 || offset === null) return;
      const endOffset = this.#watched.committedEndOffset(partition);
      demand(
        offset >= 0 && offset < endOffset,
        "an uncommitted record is acknowledged",
        () => `${value} at offset ${offset} of partition ${partition}, of which ${endOffset} are committed`,
      );
    } else if (operation.f === "delete-records") {
      this.#watched.deletionPromised(operation.partition, operation.offset);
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
    }
  }
}

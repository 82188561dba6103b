/** Records as text, which keeps comparisons and failures readable. */
import { type BatchInput, encodeBatch } from "@chronik/kafka-protocol";
import { FetchedRecords, type FetchPartitionData } from "../client/fetched-records.ts";
import { recordBytes } from "../client/record-text.ts";
import type { PolledRecord } from "../history/operation.ts";
import { Violation } from "../invariants/index.ts";

export type { PolledRecord };

export interface TextRecord {
  readonly key?: string;
  /** Null for a tombstone, which is read as an empty text. */
  readonly value: string | null;
  /** The value is padded to this size. */
  readonly bytesMin?: number;
  /** Sent as a header. */
  readonly id?: string;
  readonly timestamp?: number;
}

export type BatchOptions = Omit<BatchInput, "records">;

export function textBatch(records: readonly TextRecord[], nowMs: number, options: BatchOptions = {}): Uint8Array {
  const encoded = records.map(({ key, value, bytesMin = 0, id, timestamp = Math.floor(nowMs) }) => ({
    timestamp,
    key: key === undefined ? null : recordBytes(key, 0),
    value: value === null ? null : recordBytes(value, bytesMin),
    headers: id === undefined ? [] : [{ key: "id", value: recordBytes(id, 0) }],
  }));
  return encodeBatch({ ...options, records: encoded });
}

const COMMITTED = new FetchedRecords(true, (name, detail) => {
  throw new Violation(name, detail);
});

/** Decodes what a `read_committed` consumer receives, without the mirror's code. */
export function committedRecords(
  response: FetchPartitionData,
  fromOffset: number,
): ReturnType<FetchedRecords["decode"]> {
  return COMMITTED.decode(response, fromOffset);
}

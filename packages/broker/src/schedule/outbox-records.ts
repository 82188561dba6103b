/** Reads and writes the outbox in the batches of a schedule topic, for the restore of a topic. */
import { type BatchHeader, encodeBatch } from "@chronik/kafka-protocol";
import {
  decodeText,
  decodeValue,
  encodeKey,
  encodeValue,
  KEYS,
  type StoredOutbox,
  visitRecords,
} from "./stored-records.ts";

/** Returns the outbox that the batch stores, null if it deletes the outbox, or undefined. Throws if it is malformed. */
export function outboxIn(header: BatchHeader, bytes: Uint8Array): StoredOutbox | null | undefined {
  let outbox: StoredOutbox | null | undefined;
  visitRecords(bytes, { header, position: 0 }, (_offset, key, value) => {
    if (key.length !== KEYS.outbox.length || decodeText(key) !== KEYS.outbox) return;
    outbox = value && (decodeValue(value) as StoredOutbox);
  });
  return outbox;
}

/** Returns a batch that replaces the outbox, or deletes it if it has no batches. */
export function encodeOutbox(outbox: StoredOutbox, baseOffset: number, timestamp: number): Uint8Array {
  const value = outbox.batches.length === 0 ? null : encodeValue(outbox);
  return encodeBatch({ baseOffset, records: [{ key: encodeKey(KEYS.outbox), value, timestamp }] });
}

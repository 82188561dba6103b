import type { DecodedRecord, StoredHeader, StoredRecord } from "../types.ts";

type Bytes = Uint8Array | null;

/** A record as it is stored in a batch. */
export interface RawRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Bytes;
  readonly value: Bytes;
  readonly headers: readonly { readonly key: string; readonly value: Bytes }[];
}

/** Returns a plain object. The raw fields are not enumerable, so they are left out when it is printed or compared. */
export function storedRecord(partition: number, { offset, timestamp, key, value, headers }: RawRecord): StoredRecord {
  const headerList = headers.map(
    (header): StoredHeader => withHidden({ key: header.key, value: text(header.value) }, { valueBytes: header.value }),
  );
  const byName = Object.fromEntries(headerList.map((header) => [header.key, header.value]));
  return withHidden(
    { partition, offset, timestamp, key: text(key), value: text(value), headers: byName },
    { keyBytes: key, valueBytes: value, headerList },
  );
}

/** Returns a copy with a decoded key and value. */
export function withContents(
  record: StoredRecord,
  { key, value }: Pick<DecodedRecord, "key" | "value">,
): DecodedRecord {
  const { keyBytes, valueBytes, headerList } = record;
  return withHidden({ ...record, key, value }, { keyBytes, valueBytes, headerList });
}

function withHidden<Shown extends object, Hidden extends object>(shown: Shown, hidden: Hidden): Shown & Hidden {
  for (const [name, value] of Object.entries(hidden)) Object.defineProperty(shown, name, { value, configurable: true });
  return shown as Shown & Hidden;
}

function text(bytes: Bytes): string | null {
  return bytes === null ? null : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString();
}

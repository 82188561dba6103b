import { arrayOf, type Check, checkBytes, checkString, integer, members, nullable } from "../checks.ts";
import type { SchemaLogPosition, SchemaRecord } from "./types.ts";

export const checkOffset: Check = integer(0);
/** The metadata stores it in 32 bits. */
export const checkSchemaId: Check = integer(0, 0xffff_ffff);
export const checkPosition: Check = members<SchemaLogPosition>({ logId: checkString, offset: checkOffset });

const checkRecords = arrayOf(members<SchemaRecord>({ key: nullable(checkBytes), value: nullable(checkBytes) }));

/** Returns a copy, because each attempt of an append encodes the records again, after the call has returned. */
export function copyRecords(records: readonly SchemaRecord[]): SchemaRecord[] {
  checkRecords(records, "records");
  if (records.length === 0) throw new RangeError("an append needs at least one record");
  return records.map(({ key, value }) => ({ key: key && new Uint8Array(key), value: value && new Uint8Array(value) }));
}

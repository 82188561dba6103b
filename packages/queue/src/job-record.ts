/** Converts a job that is being added to a record. */
import type { RecordPosition, SentRecord } from "@chronik/client";
import type { AddedJob, JobOptions } from "./types.ts";

export function toAddedJob({ partition, offset }: RecordPosition): AddedJob {
  return { id: `${partition}:${offset}`, partition, offset };
}

/** @throws TypeError */
export function toRecord(value: string | Uint8Array, { key, headers = {} }: JobOptions): SentRecord {
  return {
    key: key === undefined ? null : toBytes("the key", key),
    value: toBytes("the serialized data", value),
    headers: Object.entries(headers).map(([name, text]) => ({ key: name, value: toBytes(`header ${name}`, text) })),
  };
}

/** Copies bytes, so that the caller can reuse them while the job waits to be sent. */
function toBytes(what: string, value: string | Uint8Array): Uint8Array {
  if (typeof value === "string" || ArrayBuffer.isView(value)) return Buffer.from(value);
  throw new TypeError(`${what} must be a string or a Uint8Array, but is ${value === null ? "null" : typeof value}`);
}

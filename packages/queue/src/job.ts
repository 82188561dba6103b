/** Converts between jobs and records. */
import type { Delivery, RecordPosition, SentRecord } from "@chronik/client";
import type { AddedJob, Job, JobOptions } from "./types.ts";

export function toAddedJob({ partition, offset }: RecordPosition): AddedJob {
  return { id: `${partition}:${offset}`, partition, offset };
}

/** Returns the job of a delivery, before its data is parsed. */
export function toJob({ record, deliveryCount }: Delivery, signal: AbortSignal): Job<undefined> {
  const { topic, key, value, headers, timestamp } = record;
  return {
    ...toAddedJob(record),
    topic,
    data: undefined,
    // A copy, because a view would keep the whole response in memory.
    value: value && Buffer.from(value),
    key: toText(key),
    headers: Object.fromEntries(headers.map((header) => [header.key, toText(header.value) ?? ""])),
    timestamp,
    deliveryCount,
    signal,
  };
}

/** @throws TypeError */
export function toRecord(value: string | Uint8Array, { key, headers = {} }: JobOptions): SentRecord {
  return {
    key: key === undefined ? null : toBytes("the key", key),
    value: toBytes("the serialized data", value),
    headers: Object.entries(headers).map(([name, text]) => ({ key: name, value: toBytes(`header ${name}`, text) })),
  };
}

function toText(bytes: Uint8Array | null): string | null {
  return bytes && Buffer.from(bytes).toString();
}

/** Copies bytes, so that the caller can reuse them while the job waits to be sent. */
function toBytes(what: string, value: string | Uint8Array): Uint8Array {
  if (typeof value === "string" || ArrayBuffer.isView(value)) return Buffer.from(value);
  throw new TypeError(`${what} must be a string or a Uint8Array, but is ${value === null ? "null" : typeof value}`);
}

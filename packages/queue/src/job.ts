/** Converts a delivered record to a job. */
import type { Delivery } from "@chronik/client";
import type { Job } from "./worker-types.ts";

/** Returns the job of a delivery, before its data is parsed. */
export function toJob({ record, deliveryCount }: Delivery, signal: AbortSignal): Job<undefined> {
  const { topic, partition, offset, key, value, headers, timestamp } = record;
  return {
    id: `${partition}:${offset}`,
    topic,
    partition,
    offset,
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

function toText(bytes: Uint8Array | null): string | null {
  return bytes && Buffer.from(bytes).toString();
}

import { QUEUE_HEADERS } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";

export { QUEUE_HEADERS };

/** The headers that callers neither see nor set. The stack trace is for the workers of a dead-letter topic. */
export const RESERVED_HEADERS: ReadonlySet<string> = new Set(
  [...Object.values(QUEUE_HEADERS), ...Object.values(SCHEDULE_HEADERS)].filter(
    (name) => name !== QUEUE_HEADERS.errorStack,
  ),
);

export function header(key: string, value: string | number): RecordHeader {
  return { key, value: Buffer.from(String(value)) };
}

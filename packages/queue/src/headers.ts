import { QUEUE_HEADERS } from "@chronik/client";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";

export { QUEUE_HEADERS };

/** The headers that callers neither see nor set. The stack trace is for the workers of a dead-letter topic. */
export const RESERVED_HEADERS: ReadonlySet<string> = new Set(
  [...Object.values(QUEUE_HEADERS), ...Object.values(SCHEDULE_HEADERS)].filter(
    (name) => name !== QUEUE_HEADERS.errorStack,
  ),
);

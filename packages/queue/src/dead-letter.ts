/** Converts the client's dead letters to the public type. */
import type { DeadLetter as StoredDeadLetter } from "@chronik/client";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import { QUEUE_HEADERS } from "./headers.ts";
import type { DeadLetter } from "./inspection-types.ts";

export function toDeadLetter<Data>(letter: StoredDeadLetter, parse: (value: Buffer) => Data): DeadLetter<Data> {
  const { id, error, stack, attempts, time: timestamp } = letter;
  const headers = Object.fromEntries(letter.headers.map(({ key, value }) => [key, toText(value) ?? ""]));
  const value = letter.value && Buffer.from(letter.value);
  return {
    id,
    jobId: headers[QUEUE_HEADERS.originalId] ?? headers[SCHEDULE_HEADERS.jobId] ?? null,
    name: headers[QUEUE_HEADERS.name] ?? null,
    data: value === null ? undefined : parseIfValid(value, parse),
    value,
    key: toText(letter.key),
    headers,
    error,
    stack,
    attempts,
    timestamp,
  };
}

/** A job that cannot be parsed is a dead letter for that reason, and must not hide the others. */
function parseIfValid<Data>(value: Buffer, parse: (value: Buffer) => Data): Data | undefined {
  try {
    return parse(value);
  } catch {
    return undefined;
  }
}

function toText(bytes: Uint8Array | null): string | null {
  return bytes && Buffer.from(bytes).toString();
}

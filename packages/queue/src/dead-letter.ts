/** Converts the client's dead letters to the public type. */
import type { DeadLetter as StoredDeadLetter } from "@chronik/client";
import { QUEUE_HEADERS, RESERVED_HEADERS } from "./headers.ts";
import type { DeadLetter } from "./inspection-types.ts";
import { toText } from "./job.ts";

type Parse<Data> = (value: Buffer) => Data | Promise<Data>;

export async function toDeadLetter<Data>(letter: StoredDeadLetter, parse: Parse<Data>): Promise<DeadLetter<Data>> {
  const { id, jobId, error, stack, attempts, time: timestamp } = letter;
  const headers = letter.headers.map(({ key, value }) => [key, toText(value) ?? ""] as const);
  const value = letter.value && Buffer.from(letter.value);
  return {
    id,
    jobId,
    name: headers.findLast(([key]) => key === QUEUE_HEADERS.name)?.[1] ?? null,
    data: value === null ? undefined : await parseIfValid(value, parse),
    value,
    key: toText(letter.key),
    headers: Object.fromEntries(headers.filter(([key]) => !RESERVED_HEADERS.has(key))),
    error,
    stack,
    attempts,
    timestamp,
  };
}

/** A job that cannot be parsed is a dead letter for that reason, and must not hide the others. */
async function parseIfValid<Data>(value: Buffer, parse: Parse<Data>): Promise<Data | undefined> {
  try {
    return await parse(value);
  } catch {
    return undefined;
  }
}

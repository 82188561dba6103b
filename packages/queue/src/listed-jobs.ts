/** Converts the client's jobs and dead letters to the public types. */
import type { JobEntry, DeadLetter as StoredDeadLetter } from "@chronik/client";
import { QUEUE_HEADERS, RESERVED_HEADERS } from "./headers.ts";
import type { DeadLetter, JobInfo } from "./inspection-types.ts";
import { toText } from "./job.ts";

export type Parse<Data> = (value: Buffer) => Data | Promise<Data>;

export async function toJobInfo<Data>(job: JobEntry, parse: Parse<Data>): Promise<JobInfo<Data>> {
  const { id, state, name, attemptsMade, heldReason, deadLetterId, error, stack } = job;
  const value = job.value && Buffer.from(job.value);
  return {
    id,
    state,
    name,
    data: value === null ? undefined : await parseIfValid(value, parse),
    value,
    key: toText(job.key),
    headers: Object.fromEntries(job.headers.map(({ key, value }) => [key, toText(value) ?? ""])),
    timestamp: job.time,
    attemptsMade,
    runAt: job.dueAtMs,
    heldReason,
    deadLetterId,
    error,
    stack,
  };
}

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

/** A job that cannot be parsed must not hide the others. */
async function parseIfValid<Data>(value: Buffer, parse: Parse<Data>): Promise<Data | undefined> {
  try {
    return await parse(value);
  } catch {
    return undefined;
  }
}

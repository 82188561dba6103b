/** Converts jobs to their JSON form, whose size is bounded. */
import type { JobEntry, JobOutcome } from "@chronik/client";
import type { JobView, OutcomeView } from "../../api.ts";
import { clip, contentOf } from "./records/content.ts";
import { headerListOf } from "./records/headers.ts";

/** A list of jobs ends early at this size, after decompression. */
export const LIST_BYTES_MAX = 16 * 1024 * 1024;

type Payload = "key" | "value" | "headers";

export function jobViewOf(job: JobEntry): JobView {
  const { state, id, name, time, attemptsMade, dueAtMs, principal, heldReason, deadLetterId, error, stack } = job;
  return {
    state,
    id: clip(id),
    name: clip(name),
    timeMs: time,
    attemptsMade,
    dueAtMs,
    principal: clip(principal),
    heldReason: clip(heldReason),
    deadLetterId,
    error: clip(error),
    stack: clip(stack),
    ...payloadOf(job),
  };
}

export function outcomeViewOf(outcome: JobOutcome): OutcomeView {
  const { state, id, name, finishedAtMs, attemptsMade, result, resultError, error, stack } = outcome;
  return {
    state,
    id: clip(id),
    name: clip(name),
    timeMs: finishedAtMs,
    attemptsMade,
    result: contentOf(result),
    resultError: clip(resultError),
    error: clip(error),
    stack: clip(stack),
  };
}

export function payloadOf({ key, value, headers }: Pick<JobEntry, Payload>): Pick<JobView, Payload | "headerCount"> {
  return { key: contentOf(key), value: contentOf(value), ...headerListOf(headers) };
}

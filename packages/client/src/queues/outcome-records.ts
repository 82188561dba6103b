/**
 * The records of a queue's outcome topic. The key is the JSON array `[group, job id]`, the value is the result, and a
 * header holds the other fields as JSON.
 *
 * A record whose group is null is a claim. It shows that a job id was used again, and hides the earlier outcomes of
 * that id, also if the new job ends without one.
 */
import type { DecodedRecord } from "@chronik/kafka-protocol";
import type { SentRecord } from "../records/record-sender.ts";
import { textOf } from "./dead-letter-headers.ts";

export const OUTCOME_STATES = ["completed", "failed"] as const;
export type OutcomeState = (typeof OUTCOME_STATES)[number];

/** How a job has ended. */
export interface JobOutcome {
  readonly id: string;
  readonly name: string | null;
  readonly state: OutcomeState;
  /** What the handler returned, as JSON. Null if it returned nothing or failed, or if there is a `resultError`. */
  readonly result: Uint8Array | null;
  /** Why the result of a completed job was not stored. */
  readonly resultError: string | null;
  /** Only for a failed job, like `stack`. */
  readonly error: string | null;
  readonly stack: string | null;
  /** Includes the last attempt. */
  readonly attemptsMade: number;
  /** By the worker's clock. */
  readonly finishedAtMs: number;
}

/** The job and the record of the queue's topic that an outcome belongs to. */
export interface OutcomeSource {
  readonly runId: string;
  /** Job ids are used again if the queue's topic is recreated. */
  readonly topicId: string;
  readonly partition: number;
  readonly offset: number;
  /** Tells the outcome of a redrive from a repetition of an earlier one. Null before the first redrive. */
  readonly redriveId?: string | null;
}

export type ParsedOutcomeRecord =
  | { readonly group: null; readonly id: string; readonly runId: string }
  | { readonly group: string; readonly id: string; readonly outcome: JobOutcome; readonly source: OutcomeSource };

const FIELDS_HEADER = "chronik-outcome";

export function outcomeRecord(
  group: string,
  { id, result, ...fields }: Omit<JobOutcome, "finishedAtMs">,
  source: OutcomeSource,
): SentRecord {
  return toRecord([group, id], { ...fields, ...source }, result);
}

export function claimRecord(id: string, runId: string): SentRecord {
  return toRecord([null, id], { runId }, null);
}

/** Returns null for a record in another format. The result is a view of the record's value. */
export function parseOutcomeRecord({ key, value, headers, timestamp }: DecodedRecord): ParsedOutcomeRecord | null {
  const names = parseJson(key && Buffer.from(key).toString());
  const fields = parseJson(textOf(headers, FIELDS_HEADER)) as Record<string, unknown> | null;
  if (!Array.isArray(names) || typeof names[1] !== "string" || typeof fields?.runId !== "string") return null;
  const [group, id] = names as [unknown, string];
  const { runId, topicId, partition, offset, attemptsMade } = fields;
  if (group === null) return { group, id, runId };
  const state = OUTCOME_STATES.find((each) => each === fields.state);
  if (typeof group !== "string" || state === undefined || typeof topicId !== "string") return null;
  if (typeof partition !== "number" || typeof offset !== "number" || typeof attemptsMade !== "number") return null;
  const text = (field: unknown) => (typeof field === "string" ? field : null);
  const outcome = {
    id,
    name: text(fields.name),
    state,
    result: value?.length ? value : null,
    resultError: text(fields.resultError),
    error: text(fields.error),
    stack: text(fields.stack),
    attemptsMade,
    finishedAtMs: timestamp,
  };
  return { group, id, outcome, source: { runId, topicId, partition, offset, redriveId: text(fields.redriveId) } };
}

/** The value is never null, which would make the record a tombstone. */
function toRecord(key: readonly (string | null)[], fields: object, value: Uint8Array | null): SentRecord {
  const json = JSON.stringify(fields, (_, field) => field ?? undefined);
  const headers = [{ key: FIELDS_HEADER, value: Buffer.from(json) }];
  return { key: Buffer.from(JSON.stringify(key)), value: value ?? new Uint8Array(0), headers };
}

function parseJson(text: string | null): unknown {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}

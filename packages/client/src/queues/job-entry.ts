/** A job as lists and lookups show it, whatever its state. */
import type { DecodedRecord, RecordHeader } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS, SCHEDULE_LIMITS } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { textOf } from "./dead-letter-headers.ts";
import { QUEUE_HEADERS } from "./names.ts";

export const JOB_STATES = ["waiting", "active", "delayed", "dead"] as const;
export type JobState = (typeof JOB_STATES)[number];

export interface JobEntry {
  readonly state: JobState;
  /** The id that `add()` returned and that workers see, also for a retry or a dead letter. */
  readonly id: string;
  readonly name: string | null;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  /** The job's own headers, without those of the queue and the scheduler. */
  readonly headers: readonly RecordHeader[];
  /** When its record was written, in milliseconds since the Unix epoch. */
  readonly time: number;
  /** Number of attempts that have ended. */
  readonly attemptsMade: number;
  /** Only for a delayed job. */
  readonly dueAtMs: number | null;
  /** Only for a delayed job: the principal that scheduled it. */
  readonly principal: string | null;
  /** Only for a delayed job: why it is not delivered although it is due. */
  readonly heldReason: string | null;
  /** Only for a dead job, like `error` and `stack`. */
  readonly deadLetterId: string | null;
  readonly error: string | null;
  readonly stack: string | null;
}

type JobFields = Pick<JobEntry, "state" | "id" | "time" | "attemptsMade"> & Partial<JobEntry>;

const RESERVED_HEADERS: ReadonlySet<string> = new Set([
  ...Object.values(QUEUE_HEADERS),
  ...Object.values(SCHEDULE_HEADERS),
]);

/** Copies the bytes, because a view would keep the whole response in memory. */
export function toJobEntry(
  { key, value, headers }: Pick<DecodedRecord, "key" | "value" | "headers">,
  { state, id, ...fields }: JobFields,
): JobEntry {
  const own = headers.filter((header) => !RESERVED_HEADERS.has(header.key));
  return {
    state,
    id,
    name: textOf(headers, QUEUE_HEADERS.name),
    key: copyOf(headers.findLast((header) => header.key === QUEUE_HEADERS.originalKey)?.value ?? key),
    value: copyOf(value),
    headers: own.map((header) => ({ key: header.key, value: copyOf(header.value) })),
    dueAtMs: null,
    principal: null,
    heldReason: null,
    deadLetterId: null,
    error: null,
    stack: null,
    ...fields,
  };
}

/** @throws ClientError if no job can have this id. */
export function checkJobId(id: string): void {
  const { idBytesMax } = SCHEDULE_LIMITS;
  // A lone surrogate would be sent as U+FFFD, and could select another job.
  const isText = typeof id === "string" && id !== "" && Buffer.from(id).toString() === id;
  // The id of an occurrence is that of its schedule, followed by a time.
  if (isText && Buffer.byteLength(id.replace(/[:@]\d{1,16}$/, "")) <= idBytesMax) return;
  const shown = typeof id === "string" ? JSON.stringify(id.slice(0, idBytesMax)) : `of type ${typeof id}`;
  throw new ClientError("REFUSED", `the id of a job must be text of 1 to ${idBytesMax} bytes, but is ${shown}`);
}

function copyOf(bytes: Uint8Array | null): Uint8Array | null {
  return bytes && Buffer.from(bytes);
}

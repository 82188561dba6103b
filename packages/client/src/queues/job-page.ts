/** Collects one page of jobs within its limits, and encodes where the next one starts. */
import { nodeClock } from "@chronik/common";
import { ClientError } from "../client-error.ts";
import type { JobEntry, JobState } from "./job-entry.ts";
import { type MissingPartition, PartialRead } from "./partial-read.ts";
import { memoryOf } from "./record-pages.ts";

/** A page can have fewer jobs than its limit, or none, without being the last. */
export interface JobPage {
  readonly jobs: JobEntry[];
  /** Continues the list. Null on the last page. */
  readonly cursor: string | null;
  /** The unavailable partitions that this page has skipped. Absent if there are none. */
  readonly missingPartitions?: readonly MissingPartition[];
}

/** The partition and offset at which a page starts, or the due time and version after which it starts. */
export type PagePosition = readonly [number, number];

/** Bounds a search through the records of other groups and queues. */
const SEARCH_MS_MAX = 2000;

export class PageBuilder {
  readonly jobs: JobEntry[] = [];
  readonly partitions: PartialRead = new PartialRead();
  readonly #limit: number;
  readonly #deadlineMs = nodeClock.monotonicMs() + SEARCH_MS_MAX;
  #bytesLeft: number;

  constructor(limit: number, bytesMax: number) {
    this.#limit = limit;
    this.#bytesLeft = bytesMax;
  }

  get jobsLeft(): number {
    return this.#limit - this.jobs.length;
  }

  /** A page ends with the job that takes it to its size. */
  get isFull(): boolean {
    return this.jobsLeft <= 0 || this.#bytesLeft <= 0;
  }

  /** Callers check this only after they have advanced, so that paging ends even if the cluster is slow. */
  get isOverdue(): boolean {
    return nodeClock.monotonicMs() >= this.#deadlineMs;
  }

  add(job: JobEntry): void {
    this.jobs.push(job);
    this.#bytesLeft -= memoryOf(job);
    for (const text of [job.id, job.name, job.error, job.stack]) this.#bytesLeft -= text?.length ?? 0;
  }
}

export function formatCursor(state: JobState, position: PagePosition): string {
  return [state, ...position].join(".");
}

/** @throws ClientError if the cursor does not come from a page of jobs in this state. */
export function parseCursor(state: JobState, cursor: string): PagePosition {
  const match = typeof cursor === "string" ? /^([a-z]+)\.(\d{1,15})\.(\d{1,15})$/.exec(cursor) : null;
  if (match?.[1] === state) return [Number(match[2]), Number(match[3])];
  const problem = `${JSON.stringify(String(cursor).slice(0, 100))} is not the cursor of a page of ${state} jobs`;
  throw new ClientError("REFUSED", `${problem}; pass the cursor of the previous page, or none for the first page`);
}

import { decodeRecords, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import {
  DELAYED_JOBS_PER_PAGE_MAX,
  type listDelayedJobs,
  RETRY_HEADERS,
  SCHEDULE_HEADERS,
} from "@chronik/kafka-protocol/internal";
import type { ElementOf } from "../requests/index.ts";
import type { IndexEntry, Position } from "./due-index.ts";
import type { Delivery } from "./outbox-sender.ts";
import type { DueRecord, ScheduleLog } from "./schedule-log.ts";
import type { ScheduleState } from "./schedule-state.ts";
import {
  decodeText,
  encodeKey,
  headerText,
  jobIdIn,
  KEYS,
  type Payload,
  type StoredJob,
  TYPES,
} from "./stored-records.ts";

type Query = RequestOf<typeof listDelayedJobs>;
export type DelayedPage = ResponseInputOf<typeof listDelayedJobs>;
type ListedJob = ElementOf<DelayedPage["jobs"]>;

export interface Listing {
  readonly query: Query;
  /** Whether the client has disconnected. */
  isAbandoned(): boolean;
  done(page: DelayedPage): void;
}

export interface DelayedListerOptions {
  readonly state: ScheduleState;
  readonly log: ScheduleLog;
  readonly pending: () => readonly Delivery[];
}

/** A job that is in the outbox, and no longer in the index. */
interface SentJob extends Position {
  readonly payload: Payload;
  readonly fields: ListedJob;
}

const CORRUPT = "its record is corrupt; run chronik status";
const WAITING_MAX = 100;
/** The jobs in the outbox have no offset of their own, and get versions from here on. */
const SENT_VERSION_MIN = 5e14;
const SENT_VERSIONS_PER_PARTITION = 1e6;

/** Lists the jobs of a loaded schedule topic, one request at a time, so that listings cannot crowd out other work. */
export class DelayedLister {
  readonly #options: DelayedListerOptions;
  /** The first one is in flight. */
  readonly #listings: Listing[] = [];

  constructor(options: DelayedListerOptions) {
    this.#options = options;
  }

  add(listing: Listing): void {
    if (this.#listings.length >= WAITING_MAX) {
      listing.done({ errorCode: errorCodes.REQUEST_TIMED_OUT, errorMessage: "too many listings are waiting" });
    } else if (this.#listings.push(listing) === 1) this.#next();
  }

  /** Responds to all listings, because the log calls no callback after the leadership has ended. */
  close(): void {
    for (const { done } of this.#listings.splice(0)) done({ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER });
  }

  #next(): void {
    const [listing] = this.#listings;
    const finish = (page: DelayedPage): void => {
      this.#listings.shift();
      this.#next();
      listing!.done(page);
    };
    if (listing?.isAbandoned()) finish({ errorCode: errorCodes.REQUEST_TIMED_OUT });
    else if (listing !== undefined) this.#list(listing.query, finish);
  }

  #list(query: Query, done: (page: DelayedPage) => void): void {
    const { state, log } = this.#options;
    const limit = Math.min(Math.max(1, query.limit), DELAYED_JOBS_PER_PAGE_MAX);
    const after = { dueMs: query.afterDueMs, offset: query.afterVersion };
    const found = [...this.#findEntries(query, after, limit + 1), ...this.#findSent(query)]
      .filter((job) => compare(job, after) > 0)
      .sort(compare);
    const wanted = found.slice(0, limit);
    const corrupt = new Set<IndexEntry>();
    const onRead = (read: DueRecord[] | string): void => {
      if (typeof read === "string") return done({ errorCode: errorCodes.KAFKA_STORAGE_ERROR, errorMessage: read });
      const records = new Map(read.map(({ entry, record }) => [entry, record]));
      // The read is bounded in bytes, so the page ends before the first entry that it has not reached.
      const unread = wanted.findIndex((job) => "words" in job && !records.has(job) && !corrupt.has(job));
      const page = unread < 0 ? wanted : wanted.slice(0, unread);
      const jobs = page.flatMap((job): ListedJob | [] => {
        if ("payload" in job) return toJob(job, job.payload, job.fields, query) ?? [];
        if (corrupt.has(job)) return { storedId: null, version: job.offset, dueMs: job.dueMs, heldReason: CORRUPT };
        const record = records.get(job)!;
        if (record === null) return [];
        const { payload, author, dueMs, dedupMs } = record.stored as StoredJob;
        const fields = { storedId: jobIdIn(decodeText(record.key)), dueMs, dedupMs, writtenAtMs: record.timestampMs };
        const details = { heldReason: state.held.blockerOf(job)?.reason ?? null, principal: author?.principal ?? null };
        return toJob(job, payload, { ...fields, ...details }, query) ?? [];
      });
      const last = page.length < found.length ? page.at(-1)! : null;
      done({ jobs, nextDueMs: last?.dueMs ?? -1, nextVersion: last?.offset ?? -1 });
    };
    log.readEntries(
      wanted.filter((job) => "words" in job),
      (entry) => corrupt.add(entry),
      onRead,
    );
  }

  #findEntries({ jobId }: Query, after: Position, countMax: number): IndexEntry[] {
    const { state } = this.#options;
    if (jobId === null) return state.index.page(TYPES.job, after, countMax);
    const own = state.find(encodeKey(KEYS.job(jobId)));
    const others = state.findRetries(jobId).filter(({ offset }) => offset !== own?.offset);
    return own?.type === TYPES.job ? [own, ...others] : others;
  }

  /** Most batches are in the outbox only for a moment, so a page omits them unless their partition has failed. */
  #findSent(query: Query): SentJob[] {
    const counts = new Map<number, number>();
    return this.#options.pending().flatMap(({ batch: { partition, bytes }, failure }) => {
      return (failure === null && query.jobId === null ? [] : decodeRecords(bytes, 0, { lossless: true })).flatMap(
        ({ key, value, headers }) => {
          const payload = { key, value, headers: headers.map((each) => ({ keyBytes: encodeKey(each.key), ...each })) };
          const dueMs = Number(headerText(payload, SCHEDULE_HEADERS.dueAt));
          const storedId = headerText(payload, SCHEDULE_HEADERS.jobId);
          counts.set(partition, (counts.get(partition) ?? 0) + 1);
          const offset = SENT_VERSION_MIN + partition * SENT_VERSIONS_PER_PARTITION + counts.get(partition)!;
          const fields = { storedId, dueMs, writtenAtMs: dueMs, heldReason: failure?.problem ?? null, isSent: true };
          return matches(storedId, payload, query) ? { dueMs, offset, payload, fields } : [];
        },
      );
    });
  }
}

function compare(one: Position, other: Position): number {
  return one.dueMs - other.dueMs || one.offset - other.offset;
}

function matches(storedId: string | null | undefined, payload: Payload, { jobId }: Query): boolean {
  return jobId === null || jobId === storedId || jobId === headerText(payload, RETRY_HEADERS.originalId);
}

/** Returns null if the job only shares the hash of the wanted id. */
function toJob({ offset: version }: Position, payload: Payload, fields: ListedJob, query: Query): ListedJob | null {
  if (!matches(fields.storedId, payload, query)) return null;
  const job = { ...fields, version, group: headerText(payload, RETRY_HEADERS.group) };
  if (!query.includesRecords) return { ...job, heldReason: job.isSent ? job.heldReason : null, principal: null };
  const headers = payload.headers.map(({ keyBytes, value }) => ({ name: keyBytes!, value }));
  return { ...job, key: payload.key, value: payload.value, headers };
}

/** Lists the jobs that wait in a schedule topic. */
import { errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { DELAYED_JOBS_PER_PAGE_MAX, type listDelayedJobs, RETRY_HEADERS } from "@chronik/kafka-protocol/internal";
import type { ElementOf } from "../requests/index.ts";
import type { IndexEntry } from "./due-index.ts";
import type { DueRecord, ScheduleLog } from "./schedule-log.ts";
import type { ScheduleState } from "./schedule-state.ts";
import { decodeText, encodeKey, headerText, jobIdIn, KEYS, type StoredJob, TYPES } from "./stored-records.ts";

export type DelayedQuery = RequestOf<typeof listDelayedJobs>;
export type DelayedPage = ResponseInputOf<typeof listDelayedJobs>;
type ListedJob = ElementOf<DelayedPage["jobs"]>;

/** The log must be loaded. `done` is not called if the leadership ends. */
export function listDelayed(
  { state, log }: { readonly state: ScheduleState; readonly log: ScheduleLog },
  query: DelayedQuery,
  done: (page: DelayedPage) => void,
): void {
  const limit = Math.min(Math.max(1, query.limit), DELAYED_JOBS_PER_PAGE_MAX);
  const found = findEntries(state, query, limit + 1);
  const entries = found.slice(0, limit);
  const corrupt = new Set<IndexEntry>();
  const onRead = (read: DueRecord[] | string): void => {
    if (typeof read === "string") return done({ errorCode: errorCodes.KAFKA_STORAGE_ERROR, errorMessage: read });
    const records = new Map(read.map(({ entry, record }) => [entry, record]));
    // The read is bounded in bytes, so the page ends before the first entry that it has not reached.
    const unread = entries.findIndex((entry) => !records.has(entry) && !corrupt.has(entry));
    const page = unread < 0 ? entries : entries.slice(0, unread);
    const jobs = page.flatMap((entry) => {
      if (corrupt.has(entry)) return toCorruptJob(entry);
      const record = records.get(entry)!;
      return record === null ? [] : (toJob(state, entry, record, query) ?? []);
    });
    const last = page.length < found.length ? page.at(-1)! : null;
    done({ jobs, nextDueMs: last?.dueMs ?? -1, nextVersion: last?.offset ?? -1 });
  };
  log.readEntries(entries, (entry) => corrupt.add(entry), onRead);
}

function findEntries(state: ScheduleState, query: DelayedQuery, countMax: number): IndexEntry[] {
  const { jobId, afterDueMs, afterVersion } = query;
  if (jobId === null) return state.index.page(TYPES.job, { dueMs: afterDueMs, offset: afterVersion }, countMax);
  const own = state.find(encodeKey(KEYS.job(jobId)));
  const others = state.findRetries(jobId).filter(({ offset }) => offset !== own?.offset);
  return [...(own?.type === TYPES.job ? [own] : []), ...others]
    .filter(({ dueMs, offset }) => dueMs > afterDueMs || (dueMs === afterDueMs && offset > afterVersion))
    .sort((a, b) => a.dueMs - b.dueMs || a.offset - b.offset)
    .slice(0, countMax);
}

/** Returns null if the job only shares the hash of the wanted id. */
function toJob(
  state: ScheduleState,
  entry: IndexEntry,
  { key, stored, timestampMs }: NonNullable<DueRecord["record"]>,
  { jobId, includesRecords }: DelayedQuery,
): ListedJob | null {
  const { payload, author, dueMs, dedupMs } = stored as StoredJob;
  const storedId = jobIdIn(decodeText(key));
  if (jobId !== null && jobId !== storedId && jobId !== headerText(payload, RETRY_HEADERS.originalId)) return null;
  const job = {
    storedId,
    version: entry.offset,
    dueMs,
    dedupMs,
    writtenAtMs: timestampMs,
    group: headerText(payload, RETRY_HEADERS.group),
  };
  if (!includesRecords) return job;
  return {
    ...job,
    heldReason: state.held.blockerOf(entry)?.reason ?? null,
    principal: author?.principal ?? null,
    key: payload.key,
    value: payload.value,
    headers: payload.headers.map(({ keyBytes, value }) => ({ name: keyBytes!, value })),
  };
}

function toCorruptJob({ offset, dueMs }: IndexEntry): ListedJob {
  return { storedId: null, version: offset, dueMs, heldReason: "its record is corrupt; run chronik status" };
}

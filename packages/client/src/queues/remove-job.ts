/** Removes one job, wherever it waits: in the schedule topic, or in the queue. */
import { UNFINISHED_STATES } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withDeadline } from "../cluster.ts";
import { checkUnambiguous, hasChosenId } from "./ambiguous-ids.ts";
import { cancelRecord, writeChanges } from "./delayed-job-changes.ts";
import { headersOf, readStoredJobs, type StoredJob } from "./delayed-jobs.ts";
import { checkJobId } from "./job-entry.ts";
import type { QueueName } from "./names.ts";
import { PartialRead } from "./partial-read.ts";
import { freeIds, type JobWithId, mayFreeIds, readAllUnfinished, removeOffsets, requireMayFreeIds } from "./removal.ts";
import { SharedScan } from "./shared-scan.ts";
import { findSources, POSITION, type Range, rangeFrom, type Source } from "./unfinished-jobs.ts";
import { findMatches, type JobQuery, type Match, type Matches } from "./unfinished-search.ts";

export interface RemoveJobOptions {
  /** How long to retry. Default 60 s. */
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A record of the job. */
interface Part extends JobWithId {
  /** Set if it is in the schedule topic. */
  readonly storedId?: string | null;
}

/** A record of the job in the queue's topic. */
interface Copy extends Part {
  readonly source: Source;
  readonly offset: number;
  readonly range: Range;
}

const TIMEOUT_MS = 60_000;
const scans = new SharedScan<JobQuery, Matches>();

/**
 * Removes a job that is waiting, delayed or waits for a retry, and frees its `jobId` or deduplication id.
 *
 * - True: no worker of the group holds the job, and none will start it. A delayed job is removed for all groups.
 * - False: the job is active, finished or unknown. The `jobId` of a finished job is freed too.
 *
 * After a change of leader or a worker's lost connection, it waits until the locks from before have expired. It reads
 * all waiting and active jobs, or only the new ones for the position of a job that was never delivered. It needs Read
 * on the topic and on the group, and for a delayed job or an id, Write on the topic and on the schedule topic.
 *
 * @throws ClientError, also if the id names several jobs. If it is retriable, the job may have been removed.
 */
export async function removeJob(
  cluster: Cluster,
  queue: QueueName,
  id: string,
  { timeoutMs = TIMEOUT_MS, signal }: RemoveJobOptions = {},
): Promise<boolean> {
  checkJobId(id);
  const ended = new AbortController();
  const removal = new JobRemoval(cluster, queue, id, AbortSignal.any([ended.signal, ...(signal ? [signal] : [])]));
  try {
    const isRemoved = await withDeadline(timeoutMs, () => removal.attempt());
    if (isRemoved !== null) return isRemoved;
    const cause = "a node failed during the request, and the job no longer waits";
    throw new ClientError("NOT_NOW", `cannot tell whether job ${id} was removed or has run: ${cause}`);
  } finally {
    ended.abort();
  }
}

class JobRemoval {
  readonly #cluster: Cluster;
  readonly #queue: QueueName;
  readonly #id: string;
  /** Aborted once the caller has stopped waiting. */
  readonly #signal: AbortSignal;
  /** The records that earlier attempts have removed, and those that they may have removed. */
  readonly #removed: Part[] = [];
  readonly #unknown: Part[] = [];

  constructor(cluster: Cluster, queue: QueueName, id: string, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#queue = queue;
    this.#id = id;
    this.#signal = signal;
  }

  /**
   * Returns null if the result is unknown. It looks in the order in which a job moves, so it misses only one that was
   * active meanwhile.
   */
  async attempt(): Promise<boolean | null> {
    (await checkUnambiguous(this.#cluster, this.#queue, this.#id)).requireComplete(this.#id);
    const stored = await this.#findStored();
    const copies = await this.#findCopies(stored.length === 0);
    // A job that awaits its dead letter has run too.
    if (copies.some(({ range }) => range.state !== UNFINISHED_STATES.waiting)) return this.#tooLate();
    const needsWrite = stored.length > 0 || copies.some(holdsId);
    if (needsWrite) await requireMayFreeIds(this.#cluster, this.#queue);
    for (const copy of copies) if (!(await this.#removeCopy(copy))) return this.#tooLate();
    for (const job of stored) await this.#cancel(job);
    const ended = this.#jobsToFree();
    // The id of a finished or unknown job is freed only if the client may write.
    if (ended.length > 0 && (needsWrite || (await mayFreeIds(this.#cluster, this.#queue))))
      await freeIds(this.#cluster, this.#queue, ended);
    if (this.#removed.length > 0) return true;
    return this.#unknown.length > 0 ? null : false;
  }

  #tooLate(): false {
    if (this.#removed.length === 0) return false;
    const cause = "several jobs or retries had that id, and another one has started";
    throw new ClientError("REFUSED", `a job with the id ${this.#id} was removed, but ${cause}`);
  }

  #jobsToFree(): JobWithId[] {
    const id = this.#id;
    const ended = [...this.#removed, ...this.#unknown];
    // A generated position is never taken, and the broker frees the id of a job that is canceled before its delivery.
    if (ended.length > 0) return ended.filter((part) => part.storedId !== id && holdsId(part));
    // The job may be in a deleted topic. A release that frees its id is stored like the expiry of that id, so a second
    // one follows. That finds nothing, which the schedule topic records so that a restore leaves the job out.
    const unknown = { id, headers: [] };
    return POSITION.test(id) ? [] : [unknown, unknown];
  }

  async #findStored(): Promise<StoredJob[]> {
    const jobs: StoredJob[] = [];
    for await (const job of readStoredJobs(this.#cluster, this.#queue, this.#id, true)) {
      if (job.isSent) throw this.#onItsWay(job.heldReason);
      if (job.storedId === null) {
        const cause = job.heldReason ?? "it was scheduled without an id";
        throw new ClientError("REFUSED", `job ${this.#id} cannot be removed, because ${cause}`);
      }
      jobs.push(job);
    }
    return jobs;
  }

  /** A job has several records if its worker crashed after it wrote a retry, or if its `jobId` was used again. */
  async #findCopies(mayBeAtHome: boolean): Promise<Copy[]> {
    const cluster = this.#cluster;
    const query = { id: this.#id, signal: this.#signal, wantsAll: true };
    const sources = await findSources(cluster, this.#queue);
    const position = mayBeAtHome ? POSITION.exec(this.#id) : null;
    const home = position && sources[Number(position[1])];
    if (home) {
      const offset = Number(position[2]);
      const { ranges, inheritedEndOffset } = await readAllUnfinished(cluster, home);
      const range = offset < inheritedEndOffset ? undefined : rangeFrom(ranges, offset);
      // A job that was never delivered has no retry.
      const isNew = range !== undefined && range.firstOffset <= offset && range.deliveryCount === 0;
      const own = isNew ? [{ ...range, firstOffset: offset, lastOffset: offset }] : [];
      const copies = this.#copiesIn(home, (await findMatches(cluster, home, own, [query])).get(query)!);
      if (copies.length > 0) return copies;
    }
    const partitions = new PartialRead();
    await partitions.findOnline(cluster, sources);
    const scan = async (source: Source) => {
      const matches = await scans.join(cluster, source, query, async (queries) =>
        findMatches(cluster, source, (await readAllUnfinished(cluster, source)).ranges, queries),
      );
      return this.#copiesIn(source, matches.get(query)!);
    };
    const found = await Promise.all(sources.map((source) => partitions.read(source, () => scan(source))));
    partitions.requireComplete(this.#id);
    return found.flatMap((copies) => copies!);
  }

  #copiesIn(source: Source, matches: readonly Match[]): Copy[] {
    this.#signal.throwIfAborted();
    return matches.map(({ record: { offset, headers }, range }) => ({ id: this.#id, source, range, offset, headers }));
  }

  async #removeCopy(copy: Copy): Promise<boolean> {
    this.#signal.throwIfAborted();
    const ranges = [{ firstOffset: copy.offset, lastOffset: copy.offset }];
    const removed = await removeOffsets(this.#cluster, copy.source, ranges, () => this.#unknown.push(copy));
    if (removed.length > 0) this.#removed.push(copy);
    return removed.length > 0;
  }

  async #cancel(stored: StoredJob): Promise<void> {
    this.#signal.throwIfAborted();
    const job = { id: this.#id, headers: headersOf(stored), storedId: stored.storedId };
    this.#unknown.push(job);
    const [isCanceled] = await writeChanges(this.#cluster, this.#queue, [cancelRecord(stored.storedId!)]);
    this.#unknown.pop();
    if (!isCanceled) throw this.#onItsWay(null);
    this.#removed.push(job);
  }

  #onItsWay(reason: string | null): ClientError {
    return new ClientError("NOT_NOW", `job ${this.#id} is on its way to the queue${reason ? `: ${reason}` : ""}`);
  }
}

/** The producer may have chosen the id even if it has the form of a position. */
function holdsId(job: JobWithId): boolean {
  return !POSITION.test(job.id) || hasChosenId(job);
}

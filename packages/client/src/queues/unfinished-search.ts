/** Finds waiting and active jobs by id. */
import type { DecodedRecord } from "@chronik/kafka-protocol";
import type { Cluster } from "../cluster.ts";
import type { JobEntry } from "./job-entry.ts";
import type { QueueName } from "./names.ts";
import { PartialRead } from "./partial-read.ts";
import { SharedScan } from "./shared-scan.ts";
import {
  findSources,
  idOf,
  POSITION,
  type Range,
  rangeFrom,
  readJobs,
  readRanges,
  type Source,
  toEntry,
} from "./unfinished-jobs.ts";

export interface UnfinishedSearch {
  /** The `time` that the job must have. It distinguishes jobs with the same id. */
  readonly timeMs?: number | undefined;
  /** Stops a long search, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export interface JobQuery extends UnfinishedSearch {
  readonly id: string;
  /** Whether to find every record with the id, instead of only the first. */
  readonly wantsAll?: boolean;
}

export interface Match {
  readonly record: DecodedRecord;
  readonly range: Range;
}

export type Matches = ReadonlyMap<JobQuery, readonly Match[]>;

const scans = new SharedScan<JobQuery, Matches>();

/**
 * Returns the waiting or active job with this id. Unless the job is at the position that its id names, this reads the
 * unfinished jobs, one page at a time.
 *
 * @throws ClientError, also if the job was not found and a partition is unavailable.
 */
export async function findUnfinishedJob(
  cluster: Cluster,
  queue: QueueName,
  id: string,
  { timeMs, signal }: UnfinishedSearch,
): Promise<JobEntry | null> {
  const query = { id, timeMs, signal };
  const entryOf = (source: Source, matches: Matches): JobEntry | null => {
    signal?.throwIfAborted();
    const [match] = matches.get(query)!;
    return match === undefined ? null : toEntry(source, match.record, match.range);
  };
  const sources = await findSources(cluster, queue);
  const partitions = new PartialRead();
  await partitions.findOnline(cluster, sources);
  const position = POSITION.exec(id);
  const home = position && sources[Number(position[1])];
  if (home) {
    const offset = Number(position[2]);
    const job = await partitions.read(home, async () => {
      const range = rangeFrom(await readRanges(cluster, home), offset);
      if (range === undefined || range.firstOffset > offset) return null;
      const ranges = [{ ...range, firstOffset: offset, lastOffset: offset }];
      return entryOf(home, await findMatches(cluster, home, ranges, [query]));
    });
    if (job !== null) return job;
  }
  // A retry or a redriven job keeps its id at another position, which may be in another partition.
  for (const source of sources) {
    const scan = async (queries: readonly JobQuery[]) =>
      findMatches(cluster, source, await readRanges(cluster, source), queries);
    const job = await partitions.read(source, async () =>
      entryOf(source, await scans.join(cluster, source, query, scan)),
    );
    if (job !== null) return job;
  }
  partitions.requireComplete(id);
  return null;
}

/**
 * Finds the records that match each query, and stops once no query needs more. An aborted query may miss some.
 *
 * @throws ClientError
 */
export async function findMatches(
  cluster: Cluster,
  source: Source,
  ranges: readonly Range[],
  queries: readonly JobQuery[],
): Promise<Matches> {
  const matches = new Map(queries.map((query) => [query, [] as Match[]]));
  const isOpen = (query: JobQuery) => !query.signal?.aborted && (query.wantsAll || matches.get(query)!.length === 0);
  const byId = Map.groupBy(queries, ({ id }) => id);
  for await (const { jobs } of readJobs(cluster, source, ranges, 0)) {
    for (const job of jobs) {
      const { timestamp } = job.record;
      for (const query of byId.get(idOf(source, job.record)) ?? []) {
        if (isOpen(query) && timestamp === (query.timeMs ?? timestamp)) matches.get(query)!.push(job);
      }
    }
    if (!queries.some(isOpen)) break;
  }
  return matches;
}

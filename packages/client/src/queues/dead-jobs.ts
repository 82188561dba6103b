/** Lists and finds dead letters as jobs. */
import type { Cluster } from "../cluster.ts";
import { findPartitions } from "../topics/partitions.ts";
import { failureIn, jobHeadersIn, jobKeyOf } from "./dead-letter-headers.ts";
import { idOf, openDeadLetterLogs, readPages } from "./dead-letter-log.ts";
import { type FoundLetter, searchLogs } from "./dead-letters.ts";
import { type JobEntry, toJobEntry } from "./job-entry.ts";
import type { PageBuilder, PagePosition } from "./job-page.ts";
import type { QueueName } from "./names.ts";

/**
 * Fills a page, partition by partition. Returns the position of the next page, or null.
 *
 * @throws ClientError
 */
export async function fillWithDeadJobs(
  cluster: Cluster,
  queue: QueueName,
  page: PageBuilder,
  [firstPartition, firstOffset]: PagePosition = [0, 0],
): Promise<PagePosition | null> {
  await findPartitions(cluster, queue.topic);
  for (const log of ((await openDeadLetterLogs(cluster, queue)) ?? []).slice(firstPartition)) {
    const { partition } = log;
    for await (const { letters, nextOffset } of readPages(
      cluster,
      log,
      partition === firstPartition ? firstOffset : 0,
    )) {
      for (const record of letters) {
        if (page.isFull) return [partition, record.offset];
        page.add(toEntry({ log, record }));
      }
      if (page.isOverdue) return [partition, nextOffset];
    }
  }
  return null;
}

/** @throws ClientError */
export async function findDeadJob(cluster: Cluster, queue: QueueName, id: string): Promise<JobEntry | null> {
  const found = await searchLogs(cluster, (await openDeadLetterLogs(cluster, queue)) ?? [], id);
  return found && toEntry(found);
}

function toEntry({ log, record }: FoundLetter): JobEntry {
  const { jobId, attempts, error, stack } = failureIn(record.headers);
  const deadLetterId = idOf(log, record);
  return toJobEntry(
    { key: jobKeyOf(record), value: record.value, headers: jobHeadersIn(record.headers) },
    {
      state: "dead",
      id: jobId ?? deadLetterId,
      time: record.timestamp,
      attemptsMade: attempts ?? 0,
      deadLetterId,
      error,
      stack,
    },
  );
}

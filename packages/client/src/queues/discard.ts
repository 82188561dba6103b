/** Discards dead letters. Like a redrive, it deletes no records, because other queues may share their topic. */
import { ClientError } from "../client-error.ts";
import { type Cluster, RETRY_TIMEOUT_MS } from "../cluster.ts";
import { findPartitions } from "../topics/partitions.ts";
import { checkLimit, type DeadLetterLog, openDeadLetterLogs, readPages } from "./dead-letter-log.ts";
import { checkTime, rangesToRemove, removeInTurn } from "./dead-letter-removal.ts";
import { searchLogs } from "./dead-letters.ts";
import { freeIdsOfDeadJobs } from "./delayed-job-changes.ts";
import { checkJobId } from "./job-entry.ts";
import type { QueueName } from "./names.ts";
import { PartialRead, type PartialResult } from "./partial-read.ts";
import { addProgress } from "./redrive-progress.ts";

export type DiscardSelection =
  | {
      /** The id of a dead letter, or that of a job, which selects its newest dead letter. */
      readonly id: string;
      /** The `time` that the dead letter must have. Ids are reused if their topic is recreated or loses records. */
      readonly timeMs?: number | undefined;
      readonly all?: undefined;
    }
  | {
      readonly all: true;
      /** Maximum number of dead letters, oldest first in each partition. */
      readonly limit?: number | undefined;
      readonly id?: undefined;
    };

export interface DiscardResult extends PartialResult {
  readonly discarded: number;
}

/**
 * Removes dead letters from the queue's counts and lists, without running them. An unknown id discards none.
 * Discarding one by its id also frees the deduplication id of its job. Discarding all skips unavailable partitions.
 *
 * @throws ClientError
 */
export async function discardDeadLetters(
  cluster: Cluster,
  queue: QueueName,
  selection: DiscardSelection,
): Promise<DiscardResult> {
  if ((selection.all === true) === (selection.id !== undefined)) {
    throw new ClientError("REFUSED", "select the dead letters to discard with either id or all: true");
  }
  if (selection.all !== true) checkJobId(selection.id);
  else if (selection.limit !== 0) checkLimit(selection.limit ?? Number.POSITIVE_INFINITY);
  await findPartitions(cluster, queue.topic);
  const partitions = new PartialRead();
  const discarded = await removeInTurn(queue, async () => {
    const logs = (await openDeadLetterLogs(cluster, queue, partitions, RETRY_TIMEOUT_MS)) ?? [];
    return selection.all === true
      ? discardAll(cluster, logs, partitions, selection.limit ?? Number.POSITIVE_INFINITY)
      : discardOne(cluster, logs, partitions, selection.id, selection.timeMs);
  });
  return { discarded, ...(selection.all === true && partitions.report) };
}

async function discardOne(
  cluster: Cluster,
  logs: readonly DeadLetterLog[],
  partitions: PartialRead,
  id: string,
  timeMs: number | undefined,
): Promise<number> {
  const found = await searchLogs(cluster, logs, id, partitions);
  if (found === null) return 0;
  checkTime(found, timeMs);
  const ranges = await rangesToRemove(cluster, found.log, found.record.offset);
  // First, so that the call can be repeated if this fails.
  await freeIdsOfDeadJobs(cluster, found.log.queue, [found.record], true);
  await addProgress(cluster, found.log, ranges);
  return 1;
}

async function discardAll(
  cluster: Cluster,
  logs: readonly DeadLetterLog[],
  partitions: PartialRead,
  limit: number,
): Promise<number> {
  let discarded = 0;
  for (const log of logs) {
    for await (const { letters, nextOffset } of partitions.pages(log, readPages(cluster, log))) {
      // A page without letters is passed too, because retention waits for every queue that shares the topic.
      const count = Math.min(letters.length, limit - discarded);
      await freeIdsOfDeadJobs(cluster, log.queue, letters.slice(0, count), false);
      await addProgress(cluster, log, [[0, letters[count]?.offset ?? nextOffset]]);
      discarded += count;
      if (count < letters.length) return discarded;
    }
  }
  return discarded;
}

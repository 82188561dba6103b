/** Merges the jobs that were waiting or active in a deleted queue. */
import {
  findQueues,
  idOfJob,
  keyOf,
  POSITION,
  QUEUE_HEADERS,
  REQUEST_HEADERS,
  rangeFrom,
  readRanges,
  textOf,
  trimPartitions,
} from "@chronik/client";
import type { DecodedRecord } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import { type Copy, type Merge, readTopic, withHeaders, withRestoredId, writerOf } from "./copies.ts";
import { type JobWithId, WaitingJobIds } from "./waiting-job-ids.ts";

type Ranges = Awaited<ReturnType<typeof readRanges>>;

/** Returns the number of jobs. */
export async function mergeWaitingJobs(merge: Merge, copy: Copy, hasScheduleTopic: boolean): Promise<number> {
  const { cluster } = merge;
  const queues = await findQueues(cluster);
  const groups = queues.filter(({ topic }) => topic === copy.topic).map(({ group }) => group);
  // If the deleted queue never had a group, its copy is listed with one of its own name, which has finished no job. Any
  // other group would start at the end of the copy, so that all jobs would be left out.
  const unreadGroup = queues.find(({ topic, group }) => topic === copy.name && group === copy.name)?.group;
  const write = writerOf(cluster, copy.topic);
  const ids = hasScheduleTopic ? await WaitingJobIds.read(merge, copy) : null;
  const rangesByPartition = new Map<string, Ranges[]>();
  let count = 0;
  for await (const { records, nextOffset, ...key } of readTopic(cluster, copy.name)) {
    const ranges =
      rangesByPartition.get(keyOf(key)) ??
      (await Promise.all(groups.map((group) => readRanges(cluster, { ...key, group: unreadGroup ?? group }))));
    rangesByPartition.set(keyOf(key), ranges);
    const jobs: DecodedRecord[] = [];
    const holders: JobWithId[] = [];
    for (const record of records) {
      const { offset, headers } = record;
      const ownGroup = textOf(headers, QUEUE_HEADERS.group);
      const waiting = groups.filter((group, at) => (ownGroup ?? group) === group && contains(ranges[at]!, offset));
      const id = idOfJob({ ...key, topic: copy.topic }, record);
      if (waiting.length === 0 || ids?.isSuperseded({ id, job: record })) continue;
      count++;
      const own = headers.filter(({ key: name }) => !REQUEST_HEADERS.has(name));
      const job = { ...record, headers: withRestoredId(merge, withoutDedupId(merge, own), id) };
      if (waiting.length < groups.length) {
        for (const group of waiting)
          jobs.push({ ...job, headers: withHeaders(job.headers, { [QUEUE_HEADERS.group]: group }) });
      } else if (ids && !POSITION.test(id) && textOf(headers, QUEUE_HEADERS.idVersion) !== null) {
        // Only the schedule topic can take the job's id again.
        holders.push({ id, job });
      } else jobs.push(job);
    }
    await write(jobs);
    if (ids) await write(await ids.schedule(holders));
    // If the merge is interrupted, the next one continues here.
    await trimPartitions(cluster, [{ ...key, offset: nextOffset }]);
  }
  return count;
}

function contains(ranges: Ranges, offset: number): boolean {
  return (rangeFrom(ranges, offset)?.firstOffset ?? Number.POSITIVE_INFINITY) <= offset;
}

/** In a re-created schedule topic, the job does not hold its deduplication id, so its worker must not free that. */
function withoutDedupId({ schedule }: Merge, headers: DecodedRecord["headers"]): DecodedRecord["headers"] {
  return schedule === undefined ? headers : withHeaders(headers, { [SCHEDULE_HEADERS.dedupId]: null });
}

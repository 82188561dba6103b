/**
 * Decides which ids of waiting jobs were used after the deletion of their queue, and lets the other jobs take theirs
 * again. The schedule topic can be older than that deletion, and then has the records of these jobs themselves.
 */
import { canceledKeyIn, decodeScheduledValue, SCHEDULE_KEYS, SCHEDULE_TYPES } from "@chronik/broker/internal";
import { holdingRecord, jobIdRelease, POSITION, scheduleTopicOf, writeChanges } from "@chronik/client";
import type { DecodedRecord } from "@chronik/kafka-protocol";
import { type Copy, type Merge, readTopic } from "./copies.ts";
import { keyTextOf } from "./scheduled-jobs.ts";

/** Keeps the unacknowledged records within the sender's buffer. */
const JOBS_PER_WRITE = 1000;

export interface JobWithId {
  readonly id: string;
  readonly job: DecodedRecord;
}

export class WaitingJobIds {
  readonly #merge: Merge;
  /** By key, when a client last added or canceled it after the deletion. */
  readonly #usedAtMs = new Map<string, number>();
  /** By key, the offset of the record that has taken it. */
  readonly #versions = new Map<string, number>();

  private constructor(merge: Merge) {
    this.#merge = merge;
  }

  /** Reads the queue's current schedule topic. */
  static async read(merge: Merge, { deletedAtMs }: Copy): Promise<WaitingJobIds> {
    const ids = new WaitingJobIds(merge);
    // Such a topic has no records of the deleted jobs, so any record counts, even if compaction has left only the last.
    const isNewer = merge.schedule !== undefined && merge.schedule.deletedAtMs >= deletedAtMs;
    for await (const { records } of readTopic(merge.cluster, scheduleTopicOf(merge.queue))) {
      for (const record of records) {
        const key = keyTextOf(record);
        if (record.value === null) ids.#versions.delete(key);
        else ids.#versions.set(key, record.offset);
        if (record.timestamp > deletedAtMs && (isNewer || isAddOrCancel(record)))
          ids.#usedAtMs.set(canceledKeyIn(key) ?? key, record.timestamp);
      }
    }
    return ids;
  }

  /** Whether the id was added or canceled after the deletion. A position then meant a job of the re-created queue. */
  isSuperseded({ id, job }: JobWithId): boolean {
    const key = SCHEDULE_KEYS.job(id);
    const usedAtMs = this.#usedAtMs.get(key);
    // If the schedule topic's leader has a fast clock, the record that added this job can seem to follow the deletion.
    // It still does not follow the job's delivery, which has its timestamp from the same clock.
    if (POSITION.test(id) || usedAtMs === undefined || usedAtMs <= job.timestamp) return false;
    this.#merge.superseded.add(key);
    return true;
  }

  /**
   * Sends jobs through the schedule topic, where they take their ids. An id that is still taken from before is freed
   * first. Returns the jobs for which that has failed, and which the caller must write to the queue's topic.
   */
  async schedule(jobs: readonly JobWithId[]): Promise<DecodedRecord[]> {
    const { cluster, queue } = this.#merge;
    const send = async ({ id, job }: JobWithId): Promise<DecodedRecord[]> => {
      const version = this.#versions.get(SCHEDULE_KEYS.job(id));
      const records = [...(version === undefined ? [] : [jobIdRelease(id, version, 0)]), holdingRecord(id, job)];
      const isAdded = (await writeChanges(cluster, { topic: queue }, records)).at(-1);
      // If the id was free, a client has just added it again, and that job takes precedence.
      return isAdded || version === undefined ? [] : [job];
    };
    const ignored: DecodedRecord[] = [];
    for (let start = 0; start < jobs.length; start += JOBS_PER_WRITE)
      ignored.push(...(await Promise.all(jobs.slice(start, start + JOBS_PER_WRITE).map(send))).flat());
    return ignored;
  }
}

/** Other records prove no call: the broker frees the ids of a deleted topic's jobs, as if these had finished. */
function isAddOrCancel(record: DecodedRecord): boolean {
  if (record.value === null) return canceledKeyIn(keyTextOf(record)) !== null;
  return decodeScheduledValue(record.value).type === SCHEDULE_TYPES.job;
}

/** Merges the dead letters that had not been sent back or discarded, of all queues that shared the topic. */
import {
  ERROR_HEADER_PREFIX,
  isRemaining,
  jobIdIn,
  openLogs,
  QUEUE_HEADERS,
  textOf,
  trimPartitions,
} from "@chronik/client";
import type { DecodedRecord } from "@chronik/kafka-protocol";
import type { RedriveProgress } from "@chronik/kafka-protocol/internal";
import { type Copy, type Merge, readTopic, withHeaders, withRestoredId, writerOf } from "./copies.ts";

/** Returns the number of dead letters. */
export async function mergeDeadLetters(merge: Merge, copy: Copy): Promise<number> {
  const { cluster } = merge;
  const write = writerOf(cluster, copy.topic);
  const progresses = new Map<string, RedriveProgress>();
  let count = 0;
  for await (const { records, nextOffset, ...key } of readTopic(cluster, copy.name)) {
    const letters: DecodedRecord[] = [];
    for (const record of records) {
      const { headers, offset } = record;
      const topic = textOf(headers, `${ERROR_HEADER_PREFIX}topic`);
      const group = textOf(headers, `${ERROR_HEADER_PREFIX}group`);
      if (topic !== null && group !== null) {
        const name = JSON.stringify([key.partition, topic, group]);
        if (!progresses.has(name))
          progresses.set(name, (await openLogs(cluster, { topic, group }, [key]))[0]!.progress);
        if (!isRemaining(progresses.get(name)!, offset)) continue;
      }
      const id = topic === merge.queue ? jobIdIn(headers) : null;
      // The version is an offset of the deleted schedule topic.
      const own = id !== null && merge.schedule ? withHeaders(headers, { [QUEUE_HEADERS.idVersion]: null }) : headers;
      letters.push({ ...record, headers: id === null ? own : withRestoredId(merge, own, id) });
    }
    await write(letters);
    count += letters.length;
    // If the merge is interrupted, the next one continues here.
    await trimPartitions(cluster, [{ ...key, offset: nextOffset }]);
  }
  return count;
}
